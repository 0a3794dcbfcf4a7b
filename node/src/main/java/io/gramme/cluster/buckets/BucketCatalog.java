package io.gramme.cluster.buckets;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.gramme.cluster.catalog.Catalog;
import io.gramme.cluster.catalog.Totals;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.index.Declarations;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.PersistentMap;
import io.gramme.documents.RestoreMark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties that clients have set for buckets and bucket types. Nodes exchange entries, and
 * the latest value of each property wins. Immutable and thread-safe.
 */
public final class BucketCatalog implements Catalog<BucketCatalog, PlacedEntry> {

  /** The highest number of types, and of buckets with their own properties. */
  public static final int MAX_ENTRIES = 10_000;

  /** The highest number of bytes in memory, about, that all properties take. */
  public static final int MAX_BYTES = 16 * 1024 * 1024;

  private static final long BYTES_PER_ENTRY = 100;

  /** The highest number of effective properties that stay in memory. */
  private static final int MAX_KEPT = 1_000;

  /** A built-in type that keeps siblings, for example for shopping carts. */
  public static final String SIBLINGS_TYPE = "siblings";

  private static final String REPLICAS = "n_val";

  /** The default type stores the {@link RestoreMark}. Clients can neither read nor set it. */
  static final String RESTORE_MARK = "gramme_restore";

  static final Scope OF_RESTORE_MARK = Scope.ofType(Bucket.DEFAULT_TYPE);

  public static final BucketCatalog EMPTY = new BucketCatalog(EntryTable.EMPTY);

  private static final Comparator<Map.Entry<Scope, Entry>> TYPES_FIRST =
      Comparator.<Map.Entry<Scope, Entry>, Boolean>comparing(each -> !each.getKey().isType())
          .thenComparing(each -> each.getValue().time(), Comparator.reverseOrder());

  /**
   * The subject of an entry: a bucket type or a bucket.
   *
   * @param bucket empty for the type itself
   */
  public record Scope(String type, Blob bucket) {

    public static Scope of(Bucket bucket) {
      return new Scope(bucket.type(), bucket.name());
    }

    public static Scope ofType(String type) {
      return new Scope(type, Blob.EMPTY);
    }

    /** Whether the entry applies to a type, not to one of its buckets. */
    public boolean isType() {
      return bucket.size() == 0;
    }

    /** The name in a sentence for operators. */
    public String label() {
      return isType() ? "type " + type : type + "/" + new Excerpt(bucket.text());
    }
  }

  /**
   * The properties that were set for one scope.
   *
   * @param time of the change, by the clock of its author
   * @param author the node that received the change; breaks ties
   * @param values the differences from the type or from the defaults. A reset leaves at most the
   *     tag of {@link ChangeFeeds}
   * @param times empty if a version up to 0.2.0 has stored the entry; it then wins or loses as a
   *     whole
   * @param bytes the memory that the values take, about
   */
  public record Entry(
      HybridTime time,
      String author,
      Map<String, Object> values,
      Optional<PropertyTimes> times,
      int bytes) {

    public Entry(HybridTime time, String author, Map<String, Object> values) {
      this(time, author, values, Optional.empty());
    }

    Entry(
        HybridTime time, String author, Map<String, Object> values, Optional<PropertyTimes> times) {
      this(time, author, Map.copyOf(values), times, PropertyValues.bytesOf(values));
    }

    /**
     * Whether this entry wins over another. Two nodes can create one name at the same time. A
     * consistent type then wins at any time, because its clients already depend on its promise.
     */
    boolean isLaterThan(Entry other) {
      boolean isConsistent = BucketProperties.isConsistent(values);
      if (isConsistent != BucketProperties.isConsistent(other.values)) return isConsistent;
      int byTime = time.compareTo(other.time);
      return byTime != 0 ? byTime > 0 : author.compareTo(other.author) > 0;
    }
  }

  private final EntryTable table;
  private final Map<Scope, Entry> entries;

  /** Each request needs the effective properties, and their computation takes microseconds. */
  private final Map<Scope, BucketProperties> effective = new ConcurrentHashMap<>();

  private final boolean hasConsistentTypes;
  private final ChangeFeeds feeds;
  private final Declarations declarations;

  /** Each type with an entry, and each bucket with an {@code n_val}, with what decides its N. */
  private final PersistentMap<Scope, OwnReplicas> ownReplicas;

  private final RestoreMark restoreMark;

  private record OwnReplicas(Optional<Object> stored, boolean isConsistent) {}

  /** The catalog of a table without entries. */
  private BucketCatalog(EntryTable table) {
    this.table = table;
    entries = table.entries();
    hasConsistentTypes = false;
    feeds = ChangeFeeds.NONE;
    declarations = Declarations.NONE;
    ownReplicas = PersistentMap.empty();
    restoreMark = RestoreMark.NONE;
  }

  /** A catalog with one other entry. It shares all else with the former one. */
  private BucketCatalog(BucketCatalog before, Scope scope, Entry entry) {
    table = before.table.with(scope, entry);
    entries = table.entries();
    Map<String, Object> values = entry.values();
    boolean isConsistent = scope.isType() && BucketProperties.isConsistent(values);
    hasConsistentTypes = before.hasConsistentTypes || isConsistent;
    feeds = before.feeds.with(scope, values);
    declarations = declarationsAfter(before, scope);
    ownReplicas =
        scope.isType() || values.containsKey(REPLICAS)
            ? before.ownReplicas.with(
                scope, new OwnReplicas(Optional.ofNullable(values.get(REPLICAS)), isConsistent))
            : before.ownReplicas.without(scope);
    restoreMark =
        valuesAt(OF_RESTORE_MARK).get(RESTORE_MARK) instanceof String text
            ? RestoreMark.parse(text).orElse(RestoreMark.NONE)
            : RestoreMark.NONE;
  }

  private Declarations declarationsAfter(BucketCatalog before, Scope changed) {
    Declarations all = before.declarations;
    if (indexesAt(changed).saysSameAs(before.indexesAt(changed))) return all;
    List<Scope> scopes = new ArrayList<>(List.of(changed));
    if (changed.isType())
      for (Declarations.Owner owner : all.byOwner().keySet())
        if (owner.type().equals(changed.type()))
          scopes.add(new Scope(owner.type(), owner.bucket()));
    for (Scope scope : scopes) {
      Declarations.Owner owner = new Declarations.Owner(scope.type(), scope.bucket());
      all =
          indexesAt(scope).hasAny()
              ? all.with(owner, indexesAt(scope).above(indexesBelow(scope)))
              : all.without(owner);
    }
    return all;
  }

  /** How far a restore into the ring is. It takes constant time. */
  public RestoreMark restoreMark() {
    return restoreMark;
  }

  /** The entries by the bucket or type that they apply to. */
  public Map<Scope, Entry> entries() {
    return entries;
  }

  /** The effective properties of a bucket, or empty if its type does not exist. */
  public Optional<BucketProperties> of(Bucket bucket) {
    return ofType(bucket.type()).map(type -> effective(Scope.of(bucket), type));
  }

  /** The effective properties of a type, or empty if it does not exist. */
  public Optional<BucketProperties> ofType(String type) {
    return base(type).map(defaults -> effective(Scope.ofType(type), defaults));
  }

  private BucketProperties effective(Scope scope, BucketProperties defaults) {
    if (valuesAt(scope).isEmpty()) return defaults;
    BucketProperties known = effective.get(scope);
    if (known != null) return known;
    BucketProperties properties = defaults.with(ownProperties(scope));
    if (effective.size() < MAX_KEPT) effective.put(scope, properties);
    return properties;
  }

  /** The properties that are set for a type or bucket itself, as clients read them. */
  public Map<String, Object> ownProperties(Scope scope) {
    return Maps.filterEntries(
        ChangeFeeds.inEffect(indexesAt(scope).shownAbove(indexesBelow(scope))),
        it ->
            !IneffectiveProperty.EMPTY.equals(it.getValue()) && !it.getKey().equals(RESTORE_MARK));
  }

  StoredIndexes indexesAt(Scope scope) {
    return new StoredIndexes(valuesAt(scope));
  }

  private StoredIndexes indexesBelow(Scope scope) {
    return scope.isType() ? StoredIndexes.NONE : indexesAt(Scope.ofType(scope.type()));
  }

  /** Whether any bucket type is consistent. It takes constant time, and never becomes false. */
  public boolean hasConsistentTypes() {
    return hasConsistentTypes;
  }

  /** Whether a type exists and is consistent. */
  public boolean isConsistent(String type) {
    return BucketProperties.isConsistent(valuesAt(Scope.ofType(type)));
  }

  /** The names of the consistent types, sorted. */
  public List<String> consistentTypes() {
    return types().stream().filter(this::isConsistent).toList();
  }

  /** Whether any type or bucket has a change feed. It takes constant time. */
  public boolean hasFeeds() {
    return feeds.hasAny();
  }

  /** Whether any type or bucket has a change feed, or has had one. */
  public boolean hasHadFeeds() {
    return feeds.hasTags();
  }

  /** Whether no feed has changed between an earlier catalog and this one. It may err with no. */
  public boolean hasSameFeedsAs(BucketCatalog before) {
    return feeds == before.feeds;
  }

  /** Whether the replicas of a bucket log its changes. */
  public boolean hasFeed(Bucket bucket) {
    return hasFeeds() && feedOf(bucket).isPresent();
  }

  /** The id of a bucket's feed, which is new each time the feed begins; empty without a feed. */
  public OptionalLong feedOf(Bucket bucket) {
    return feeds.idOf(Scope.of(bucket));
  }

  /** The types and buckets with a feed and an entry of their own, each with its replicas. */
  public Map<Scope, Integer> replicasOfFeeds() {
    return entries.keySet().stream()
        .filter(scope -> feeds.idOf(scope).isPresent())
        .collect(Collectors.toMap(scope -> scope, this::replicas));
  }

  /** The indexes on fields of all types and buckets. */
  public Declarations declarations() {
    return declarations;
  }

  /** The number of replicas of a bucket's keys, or 1 if its type does not exist. */
  public int replicasOf(Bucket bucket) {
    return replicas(Scope.of(bucket));
  }

  /** The highest number of replicas of any bucket. */
  public int maxReplicas() {
    int max = replicas(Scope.ofType(Bucket.DEFAULT_TYPE));
    for (Scope scope : scopesWithReplicas()) max = Math.max(max, replicas(scope));
    return max;
  }

  /** Whether any bucket has more replicas in this catalog than in an earlier one. */
  public boolean asksForMoreReplicasThan(BucketCatalog before) {
    return raisedSince(before).findAny().isPresent();
  }

  /** Whether the types, and the replicas of all buckets, are those of another catalog. */
  public boolean hasSameReplicasAs(BucketCatalog other) {
    return ownReplicas.equals(other.ownReplicas);
  }

  /** The types with an entry, and the buckets whose replicas can differ from their type. */
  Set<Scope> scopesWithReplicas() {
    return ownReplicas.keySet();
  }

  /** The scopes whose changed entry has more replicas than they had in an earlier catalog. */
  Stream<Scope> raisedSince(BucketCatalog before) {
    if (hasSameReplicasAs(before)) return Stream.empty();
    return Sets.union(scopesWithReplicas(), before.scopesWithReplicas()).stream()
        .filter(scope -> !Objects.equals(ownReplicas.get(scope), before.ownReplicas.get(scope)))
        .filter(scope -> replicas(scope) > before.replicas(scope));
  }

  /**
   * Whether a scope may once have had fewer replicas. A reset removes the {@code n_val} of a
   * bucket, so any entry of a bucket can hide one. A type has no reset.
   */
  public boolean mayHaveRisen(Scope scope) {
    if (isConsistent(scope.type())) return false;
    return scope.isType() ? valuesAt(scope).containsKey(REPLICAS) : entries.containsKey(scope);
  }

  /**
   * Whether a client may have set the number of replicas so recently that new replicas may lack
   * keys.
   */
  public boolean mayHaveNewReplicas(Bucket bucket, long nowMillis) {
    long sinceMillis = nowMillis - RaisedReplicas.FILL_MILLIS;
    if (hasConsistentTypes && isConsistent(bucket.type())) return false;
    return isSetSince(Scope.of(bucket), sinceMillis)
        || isSetSince(Scope.ofType(bucket.type()), sinceMillis);
  }

  private boolean isSetSince(Scope scope, long sinceMillis) {
    Map<String, Object> values = valuesAt(scope);
    boolean isReset = entries.containsKey(scope) && ChangeFeeds.isReset(values);
    return (isReset || values.containsKey(REPLICAS)) && timeAt(scope).millis() >= sinceMillis;
  }

  int replicas(Scope scope) {
    if (valuesAt(scope).get(REPLICAS) instanceof Integer own) return own;
    if (valuesAt(Scope.ofType(scope.type())).get(REPLICAS) instanceof Integer ofType) return ofType;
    return base(scope.type()).map(BucketProperties::replicas).orElse(1);
  }

  /** The names of all types that exist. */
  public SortedSet<String> types() {
    SortedSet<String> types = new TreeSet<>(List.of(Bucket.DEFAULT_TYPE, SIBLINGS_TYPE));
    for (Scope scope : scopesWithReplicas()) if (scope.isType()) types.add(scope.type());
    return types;
  }

  /** The horizon, then the types, because their buckets need them, then the latest changes. */
  @Override
  public List<PlacedEntry> encoded() {
    return Lists.transform(
        Stream.concat(
                table.ofHorizon().stream().map(it -> Map.entry(EntryTable.OF_HORIZON, it)),
                entries.entrySet().stream().sorted(TYPES_FIRST))
            .toList(),
        each -> PlacedEntry.of(each.getKey(), each.getValue()));
  }

  /** The entry that results when a client changes some values. */
  public Entry changed(Scope scope, Map<String, Object> change, HybridTime now, String author) {
    HybridTime time = now.atLeastAfter(timeAt(scope)).atLeastAfter(table.horizon().time());
    Map<String, Object> set =
        indexesAt(scope)
            .toStore(
                isConsistent(scope.type()) ? ConsistentRules.changeable(change) : change,
                indexesBelow(scope));
    set.putAll(feeds.tagOfChange(scope, change, time, author));
    Map<String, Object> values = new HashMap<>(valuesAt(scope));
    values.putAll(set);
    return timesAt(scope).with(values.keySet(), set.keySet(), time).entry(time, author, values);
  }

  /** The entry that removes all values of a scope. */
  public Entry reset(Scope scope, HybridTime now, String author) {
    HybridTime time = now.atLeastAfter(timeAt(scope)).atLeastAfter(table.horizon().time());
    Map<String, Object> tag = feeds.tagOfReset(scope, time, author);
    return new Entry(
        time, author, tag, Optional.of(PropertyTimes.replacingAll(tag.keySet(), time)));
  }

  /** The journal stores the results of merges, so that an earlier version reads the same values. */
  @Override
  public List<PlacedEntry> wanted(List<PlacedEntry> others) {
    List<PlacedEntry> wanted = new ArrayList<>();
    for (PlacedEntry other : others)
      table
          .wanted(other.scope(), other.entry())
          .ifPresent(merged -> wanted.add(PlacedEntry.of(other.scope(), merged)));
    return wanted;
  }

  /** This catalog with an entry, merged with its own for the scope. */
  public BucketCatalog with(Scope scope, Entry entry) {
    Optional<Entry> merged = table.wanted(scope, entry);
    if (merged.isEmpty()) return this;
    return scope.equals(EntryTable.OF_HORIZON)
        ? new BucketCatalog(EntryTable.beyond(entry)).with(entries)
        : new BucketCatalog(this, scope, merged.get());
  }

  @Override
  public BucketCatalog with(List<PlacedEntry> others) {
    Map<Scope, Entry> latest = new HashMap<>();
    for (PlacedEntry each : others) latest.merge(each.scope(), each.entry(), PropertyTimes::merge);
    return with(latest);
  }

  /** This catalog merged with some entries. Types are first: buckets inherit their indexes. */
  public BucketCatalog with(Map<Scope, Entry> others) {
    BucketCatalog all = this;
    for (boolean isType : List.of(true, false))
      for (Map.Entry<Scope, Entry> each : others.entrySet())
        if (each.getKey().isType() == isType) all = all.with(each.getKey(), each.getValue());
    return all;
  }

  /**
   * The entry of a horizon, unless it would free too little. It keeps the resets on which the id of
   * a feed depends.
   */
  Optional<PlacedEntry> horizonAt(HybridTime time, String author, long minBytes) {
    return table
        .horizonAt(time, author, minBytes, feeds::needsEntryOf)
        .map(entry -> PlacedEntry.of(EntryTable.OF_HORIZON, entry));
  }

  /**
   * Whether an entry would exceed a limit of the properties in use. An entry that shrinks the
   * catalog never does.
   */
  public boolean isFullFor(Scope scope, Entry entry) {
    Totals more = growth(scope, entry);
    Totals next = table.totals().plus(more);
    return more.count() > 0 && next.count() > MAX_ENTRIES
        || more.bytes() > 0 && next.bytes() > MAX_BYTES;
  }

  /** Whether recent removals leave no room for the entry of a bucket without properties. */
  boolean hasTooManyResetsFor(Scope scope, Entry entry) {
    Totals more = growth(scope, entry);
    return table.totals().hasTooManyRemovals()
        && !scope.isType()
        && table.totalsAt(scope).count() == 0
        && more.bytes() + more.removedBytes() > 0;
  }

  private Totals growth(Scope scope, Entry entry) {
    return EntryTable.totalsOf(scope, entry).minus(table.totalsAt(scope));
  }

  /** The memory that an entry and its scope take, about. */
  public static long bytesOf(Scope scope, Entry entry) {
    return BYTES_PER_ENTRY + scope.bucket().size() + entry.bytes();
  }

  /**
   * A hash that is equal for catalogs with equal entries, on every JVM and in any order. It covers
   * the scope, time and author of each entry.
   */
  @Override
  public long digest() {
    return table.totals().digest();
  }

  /** A bucket of a consistent type can have values from an ordinary type that lost the name. */
  private Map<String, Object> valuesAt(Scope scope) {
    Entry entry = entries.get(scope);
    if (entry == null) return Map.of();
    return hasConsistentTypes && !scope.isType() && isConsistent(scope.type())
        ? ConsistentRules.changeable(entry.values())
        : entry.values();
  }

  private PropertyTimes timesAt(Scope scope) {
    Entry entry = entries.get(scope);
    // A later horizon keeps this bucket, so the entry itself must bar the values of former ones.
    if (entry == null)
      return scope.isType()
          ? PropertyTimes.NONE
          : PropertyTimes.replacingAll(Set.of(), table.horizon().time());
    return entry
        .times()
        .orElseGet(() -> PropertyTimes.replacingAll(entry.values().keySet(), entry.time()));
  }

  private HybridTime timeAt(Scope scope) {
    Entry entry = entries.get(scope);
    return entry == null ? HybridTime.ZERO : entry.time();
  }

  /** The defaults of a type. A type exists if it is built in or has an entry. */
  private Optional<BucketProperties> base(String type) {
    return switch (type) {
      case Bucket.DEFAULT_TYPE -> Optional.of(BucketProperties.DEFAULT_TYPE);
      case SIBLINGS_TYPE -> Optional.of(BucketProperties.NEW_TYPE);
      default ->
          entries.containsKey(Scope.ofType(type))
              ? Optional.of(BucketProperties.NEW_TYPE)
              : Optional.empty();
    };
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BucketCatalog catalog && table.equals(catalog.table);
  }

  @Override
  public int hashCode() {
    return entries.hashCode();
  }
}
