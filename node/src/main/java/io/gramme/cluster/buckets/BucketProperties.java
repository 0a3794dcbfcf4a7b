package io.gramme.cluster.buckets;

import com.google.common.collect.Lists;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.datatypes.HyperLogLog;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Lifetime;
import io.gramme.core.quorum.Quorum;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The properties of a bucket or of a bucket type, with Riak's names.
 *
 * <p>Each property that affects the store has a method here. Other properties are stored and
 * returned unchanged, for tools that expect them.
 */
public final class BucketProperties {

  /** When a replica acknowledges a write. Riak has no such property. */
  public static final String DURABILITY = "gramme_durability";

  /** Whether only primaries may serve requests. Riak has no such property. */
  public static final String STRICT_QUORUM = "gramme_strict_quorum";

  /** The number of seconds until values expire; 0 means never. Riak has no such property. */
  public static final String EXPIRES_IN = "gramme_expires_in";

  /**
   * Whether a bucket has a change feed. Riak has no such property. It has no default, so that
   * earlier versions accept the document of a bucket that does not set it.
   */
  public static final String CHANGES = "gramme_changes";

  /** The indexes on fields of JSON values. Like {@link #CHANGES}, it has no default. */
  public static final String INDEXES = "gramme_indexes";

  /** The convergent data type that a client requests for a new type, as in Riak. */
  public static final String DATA_TYPE = "datatype";

  /**
   * The convergent data type in effect. Earlier versions store any {@link #DATA_TYPE} without an
   * effect, so that name alone does not make a type convergent.
   */
  public static final String EFFECTIVE_DATA_TYPE = "gramme_datatype";

  /** Whether a client requests linearizable keys for a new type. */
  public static final String CONSISTENT = "gramme_consistent";

  /** Riak's name for {@link #CONSISTENT}. */
  public static final String RIAK_CONSISTENT = "consistent";

  /**
   * The protocol of a consistent type. Earlier versions store both names of {@link #CONSISTENT}
   * without an effect, so these alone do not make a type consistent.
   */
  public static final String CONSENSUS = "gramme_consensus";

  /** The flag of a consistent type that {@linkplain #putsOnce puts once}. It has no default. */
  public static final String PUT_ONCE = "gramme_put_once";

  private static final String PAXOS = "paxos";

  /** The stored values that make a type consistent. */
  public static final Map<String, Object> CONSISTENT_FLAGS =
      Map.of(CONSISTENT, true, CONSENSUS, PAXOS);

  /** The precision of HyperLogLogs, as in Riak. */
  public static final String PRECISION = "hll_precision";

  static final int DEFAULT_PRECISION = 14;

  static final List<String> OWN =
      List.of(CHANGES, CONSISTENT, DURABILITY, EXPIRES_IN, INDEXES, STRICT_QUORUM);

  /** The properties whose values are quorums. */
  public static final List<String> QUORUMS =
      List.of("r", "w", "rw", "dw", "pr", "pw", "node_confirms");

  static final List<String> FLAGS =
      List.of(
          "allow_mult", "last_write_wins", "basic_quorum", "notfound_ok", STRICT_QUORUM, CHANGES);

  /** The properties of a bucket of type {@code default}, if none are set. */
  public static final BucketProperties DEFAULT_TYPE = new BucketProperties(defaults(false));

  /** The properties of a bucket type that a client creates, if none are set. It keeps siblings. */
  public static final BucketProperties NEW_TYPE = new BucketProperties(defaults(true));

  /**
   * The properties before the request that creates a bucket type with a convergent data type. The
   * precision can only decrease later, so they have the highest one.
   */
  public static BucketProperties newType(DataType type) {
    BucketProperties properties = NEW_TYPE.with(ownOf(type));
    return type == DataType.HLL
        ? properties.with(Map.of(PRECISION, HyperLogLog.MAX_PRECISION))
        : properties;
  }

  /** The properties that only types with a convergent data type have. */
  public static Map<String, Object> ownOf(DataType type) {
    Map<String, Object> own = new HashMap<>();
    own.put(DATA_TYPE, type.text());
    own.put(EFFECTIVE_DATA_TYPE, type.text());
    if (type == DataType.HLL) own.put(PRECISION, DEFAULT_PRECISION);
    return own;
  }

  /** The convergent data type that a client requests for a new type. */
  public static Optional<DataType> requestedDataType(Map<String, Object> change) {
    return dataType(change.get(DATA_TYPE));
  }

  /**
   * The properties before the request that creates a consistent type.
   *
   * @param replicas the N of the ring
   */
  public static BucketProperties newConsistentType(int replicas) {
    return NEW_TYPE.with(ownOfConsistent(replicas));
  }

  /**
   * The properties that a consistent type stores from its creation. No request changes them.
   *
   * @param replicas the N of the ring
   */
  public static Map<String, Object> ownOfConsistent(int replicas) {
    Map<String, Object> own = new HashMap<>(CONSISTENT_FLAGS);
    own.put(RIAK_CONSISTENT, true);
    own.put("n_val", replicas);
    own.put("allow_mult", false);
    own.put("last_write_wins", false);
    return own;
  }

  /** Whether a client requests a consistent type, by either name. */
  public static boolean requestsConsistent(Map<String, Object> change) {
    return Boolean.TRUE.equals(change.get(CONSISTENT))
        || Boolean.TRUE.equals(change.get(RIAK_CONSISTENT));
  }

  /**
   * Whether the request for a consistent type asks that it {@linkplain #putsOnce puts once}. Riak's
   * name does, except in the stored values of another type, which always have both names.
   */
  public static boolean requestsPutOnce(Map<String, Object> change) {
    return Boolean.TRUE.equals(change.get(PUT_ONCE))
        || Boolean.TRUE.equals(change.get(RIAK_CONSISTENT)) && !isConsistent(change);
  }

  /** Whether these stored values are those of a consistent type. */
  public static boolean isConsistent(Map<String, Object> stored) {
    return PAXOS.equals(stored.get(CONSENSUS)) && Boolean.TRUE.equals(stored.get(CONSISTENT));
  }

  private final SortedMap<String, Object> values;

  /** Parsed once, because each request reads several. */
  private final Map<String, Quorum> quorums = new HashMap<>();

  private final Durability durability;
  private final Lifetime lifetime;
  private final Optional<DataType> dataType;
  private final boolean isConsistent;
  private final FieldIndexes indexes;

  private BucketProperties(SortedMap<String, Object> values) {
    this.values = values;
    isConsistent = isConsistent(values);
    for (String name : QUORUMS) {
      quorum(inEffect(name)).ifPresent(quorum -> quorums.put(name, atMostAll(quorum)));
    }
    durability = durability(inEffect(DURABILITY)).orElse(Durability.SYNC);
    lifetime = lifetime(values.get(EXPIRES_IN)).orElse(Lifetime.ENDLESS);
    dataType = dataType(values.get(EFFECTIVE_DATA_TYPE));
    indexes = FieldIndexes.of(values.getOrDefault(INDEXES, Map.of()));
  }

  /** The value of a property that consistent types ignore, also in their queries. */
  private Object inEffect(String name) {
    return (isConsistent ? NEW_TYPE.values : values).get(name);
  }

  /** These properties with some replaced. */
  public BucketProperties with(Map<String, Object> change) {
    if (change.isEmpty()) return this;
    SortedMap<String, Object> changed = new TreeMap<>(values);
    changed.putAll(change);
    return new BucketProperties(changed);
  }

  /** N: the number of replicas of a key. */
  public int replicas() {
    return (Integer) values.get("n_val");
  }

  /** Whether concurrent writes stay as siblings. If not, the latest wins. */
  public boolean keepsSiblings() {
    return Boolean.TRUE.equals(values.get("allow_mult"))
        && !Boolean.TRUE.equals(values.get("last_write_wins"));
  }

  /** The rule by which a read resolves concurrent versions. */
  public Reconciliation reconciliation() {
    if (isConsistent()) return Reconciliation.HIGHEST_BALLOT;
    return keepsSiblings() ? Reconciliation.KEEP_SIBLINGS : Reconciliation.LAST_WRITE_WINS;
  }

  /** Whether the bucket has values, and the latest write wins. */
  public boolean isLastWriteWins() {
    return !keepsSiblings() && !isConsistent() && dataType().isEmpty();
  }

  /**
   * A number above N means all replicas. New properties must not have one. An earlier version may
   * have stored one, or the type's N may be lower now.
   */
  private Quorum atMostAll(Quorum quorum) {
    return quorum.among(replicas()) > replicas() ? Quorum.ALL : quorum;
  }

  /**
   * The quorum of one of {@code r w rw dw pr pw node_confirms}. It is a majority if a peer of
   * another version has set a value that this version cannot parse.
   */
  public Quorum quorum(String name) {
    return quorums.getOrDefault(name, Quorum.QUORUM);
  }

  /**
   * The R of a request that reports on many keys: at least a quorum, each count of the bucket's
   * reads, and the request's own.
   */
  public Quorum atLeastQuorum(Quorum own) {
    return highest(quorum("r"), quorum("pr"), own.or(Quorum.QUORUM));
  }

  /**
   * The primaries that must store each record of an import: at least a quorum, and each count of
   * the bucket's writes. Its {@code dw} never exceeds its {@code w}.
   */
  public Quorum atLeastQuorumOfWrites() {
    return highest(quorum("w"), quorum("pw"));
  }

  private Quorum highest(Quorum... counts) {
    int replicas = replicas();
    Quorum highest = Quorum.QUORUM;
    for (Quorum each : Lists.asList(quorum("node_confirms"), counts))
      if (each.among(replicas) > highest.among(replicas)) highest = each;
    return highest;
  }

  public boolean basicQuorum() {
    return Boolean.TRUE.equals(inEffect("basic_quorum"));
  }

  public boolean notfoundOk() {
    return Boolean.TRUE.equals(inEffect("notfound_ok"));
  }

  public Durability durability() {
    return durability;
  }

  /** The convergent data type of all keys; empty for ordinary values. */
  public Optional<DataType> dataType() {
    return dataType;
  }

  /** Whether the keys are linearizable: each request for one is a consensus round. */
  public boolean isConsistent() {
    return isConsistent;
  }

  /** Whether a put over Protocol Buffers without a context only creates a key, as in Riak. */
  public boolean putsOnce() {
    return isConsistent && Boolean.TRUE.equals(values.get(PUT_ONCE));
  }

  /** The declared indexes. */
  public FieldIndexes indexes() {
    return indexes;
  }

  /** Whether consumers can follow the changes of the keys. */
  public boolean hasFeed() {
    return Boolean.TRUE.equals(values.get(CHANGES));
  }

  /** The binary logarithm of the number of registers of a HyperLogLog. */
  public int precision() {
    return values.get(PRECISION) instanceof Integer precision ? precision : DEFAULT_PRECISION;
  }

  /** The lifetime of values whose write does not set one. */
  public Lifetime lifetime() {
    return lifetime;
  }

  /**
   * Whether a request fails if it needs fallbacks. The coordinating primary still stores hints,
   * which count toward no quorum.
   */
  public boolean strictQuorum() {
    return Boolean.TRUE.equals(inEffect(STRICT_QUORUM));
  }

  /** {@code default}, {@code backend}, {@code one} or {@code all}; see the write options. */
  public String syncOnWrite() {
    return String.valueOf(inEffect("sync_on_write"));
  }

  /** All properties as JSON values: texts, numbers, booleans, lists and maps. */
  public SortedMap<String, Object> asMap() {
    return new TreeMap<>(values);
  }

  /** The quorum that a JSON value states; empty if it states none. */
  public static Optional<Quorum> quorum(Object value) {
    if (value instanceof Integer number && number >= 0) return Optional.of(Quorum.of(number));
    if (value instanceof String word && !word.equals("default") && !word.matches("[0-9]+"))
      return Quorum.parse(word);
    return Optional.empty();
  }

  static Optional<Durability> durability(Object value) {
    for (Durability durability : Durability.values()) {
      if (durability.name().toLowerCase(Locale.ROOT).equals(value)) {
        return Optional.of(durability);
      }
    }
    return Optional.empty();
  }

  static Optional<DataType> dataType(Object value) {
    return value instanceof String text
        ? DataType.parse(text).filter(DataType::isForKeys)
        : Optional.empty();
  }

  static Optional<Lifetime> lifetime(Object value) {
    boolean isWhole = value instanceof Integer || value instanceof Long;
    return isWhole ? Lifetime.of(((Number) value).longValue()) : Optional.empty();
  }

  private static SortedMap<String, Object> defaults(boolean keepSiblings) {
    SortedMap<String, Object> all = new TreeMap<>();
    all.put("allow_mult", keepSiblings);
    all.put("basic_quorum", false);
    all.put("big_vclock", 50);
    all.put("chash_keyfun", function("riak_core_util", "chash_std_keyfun"));
    all.put("dvv_enabled", keepSiblings);
    all.put("dw", "quorum");
    all.put(DURABILITY, "sync");
    all.put(EXPIRES_IN, 0);
    all.put(STRICT_QUORUM, false);
    all.put("last_write_wins", false);
    all.put("linkfun", function("riak_kv_wm_link_walker", "mapreduce_linkfun"));
    all.put("n_val", 3);
    all.put("node_confirms", 0);
    all.put("notfound_ok", true);
    all.put("old_vclock", 86400);
    all.put("postcommit", new ArrayList<>());
    all.put("pr", 0);
    all.put("precommit", new ArrayList<>());
    all.put("pw", 0);
    all.put("r", "quorum");
    all.put("rw", "quorum");
    all.put("small_vclock", 50);
    all.put("sync_on_write", "backend");
    all.put("w", "quorum");
    all.put("write_once", false);
    all.put("young_vclock", 20);
    return all;
  }

  private static Map<String, Object> function(String module, String name) {
    Map<String, Object> named = new LinkedHashMap<>();
    named.put("mod", module);
    named.put("fun", name);
    return named;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BucketProperties properties && values.equals(properties.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  @Override
  public String toString() {
    return values.toString();
  }
}
