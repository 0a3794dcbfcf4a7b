package io.gramme.cluster.access;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import io.gramme.cluster.catalog.Catalog;
import io.gramme.cluster.catalog.Horizon;
import io.gramme.cluster.catalog.Totals;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Pasts;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Payload;
import io.gramme.core.model.PersistentMap;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The stored versions of all users, grants and levels. Concurrent changes of an entry stay as
 * siblings, and only what all of them allow is allowed. The next change replaces the versions that
 * its node has seen. A removed entry stays as a tombstone until a {@link Horizon} replaces it, so
 * that older data cannot bring it back.
 *
 * <p>Versions are not merged into one with a joined vector. Nodes that merge in different orders
 * would store different permissions under equal vectors.
 *
 * @param byName the entries of each name; the levels and the horizon have the empty one
 * @param users those that exist, with their grants
 * @param horizons the concurrent ones, which keep versions by their dots. All apply: a user that
 *     was added again after one does not supersede the tombstone that another may keep
 */
public record AccessEntries(
    PersistentMap<String, UserEntries> byName,
    PersistentMap<String, User> users,
    List<Horizon> horizons,
    Totals totals)
    implements Catalog<AccessEntries, AccessEntry> {

  public static final AccessEntries EMPTY =
      new AccessEntries(PersistentMap.empty(), PersistentMap.empty(), List.of(), Totals.NONE);

  /** The highest number of users, and of grants that apply to them. */
  public static final int MAX_ENTRIES = 10_000;

  /** The highest number of bytes in memory, about, that these take. */
  static final long MAX_BYTES = 16 * 1024 * 1024;

  /** Starts of nodes that a vector remembers. A shorter one may leave an old version as sibling. */
  private static final int MAX_VECTOR_ENTRIES = Pasts.MAX_ENTRIES;

  /** The latest changes of an entry whose copies have no effect. */
  static final int MAX_CHANGE_IDS = 32;

  private static final long BYTES_PER_ENTRY = 150;
  private static final long BYTES_PER_VERSION = 100;
  private static final long BYTES_PER_VECTOR_ENTRY = 40;

  /** The versions of an entry; none if it never existed. */
  Siblings at(AccessKey key) {
    return entriesOf(key).at(key);
  }

  private UserEntries entriesOf(AccessKey key) {
    return byName.getOrDefault(key.user(), UserEntries.NONE);
  }

  private Stream<Map.Entry<AccessKey, Siblings>> entries() {
    return byName.values().stream().flatMap(each -> each.entries().entrySet().stream());
  }

  /** Whether an entry has one version with this content. */
  boolean isOnly(AccessKey key, Payload payload) {
    List<Version> versions = at(key).versions();
    return versions.size() == 1 && versions.get(0).payload().equals(payload);
  }

  /**
   * All entries. A node must know the users before the horizon removes their former versions, and
   * before the levels reject others.
   */
  @Override
  public List<AccessEntry> encoded() {
    return Lists.transform(
        entries().sorted(Map.Entry.<AccessKey, Siblings>comparingByKey().reversed()).toList(),
        each -> AccessEntry.of(each.getKey(), each.getValue()));
  }

  /**
   * The versions of an entry after a change, which replaces all versions that this node stores.
   *
   * @param dot a dot that no other change has
   */
  Siblings changed(AccessKey key, Payload payload, Dot dot, ChangeId id, HybridTime now) {
    Siblings before = at(key);
    HybridTime time = now.atLeastAfter(before.latestTime()).atLeastAfter(horizonTime());
    VersionVector past = id.dot().map(it -> before.seen().with(it, time)).orElse(before.seen());
    return Siblings.of(new Version(dot, time, pruned(past), payload));
  }

  /** Ids have a limit of their own, so that many changes displace no writer. */
  private static VersionVector pruned(VersionVector past) {
    VersionVector ids = new VersionVector(past.entries().stream().filter(ChangeId::isId).toList());
    return past.beyond(ids).pruned(MAX_VECTOR_ENTRIES).join(ids.pruned(MAX_CHANGE_IDS));
  }

  /** Whether a copy of a change has taken effect, at any node. */
  boolean hasSeen(AccessKey key, ChangeId id) {
    return id.dot().filter(at(key).seen()::covers).isPresent();
  }

  @Override
  public List<AccessEntry> wanted(List<AccessEntry> others) {
    return AccessEntry.read(others).entrySet().stream()
        .filter(each -> wants(each.getKey(), each.getValue()))
        .map(each -> AccessEntry.of(each.getKey(), each.getValue()))
        .toList();
  }

  /** Whether an entry of another node has a version that this node lacks. */
  private boolean wants(AccessKey key, Siblings others) {
    Siblings mine = at(key);
    return !mine.merge(rest(key, others)).hasSameVersionsAs(mine);
  }

  /** The versions that the horizons leave. */
  private Siblings rest(AccessKey key, Siblings siblings) {
    if (key.user().isEmpty()) return siblings;
    return new Siblings(siblings.versions().stream().filter(this::remains).toList());
  }

  private boolean remains(Version version) {
    return horizons.stream().noneMatch(it -> it.removes(hashOf(version), version.time()));
  }

  private HybridTime horizonTime() {
    return horizons.stream().map(Horizon::time).reduce(HybridTime.ZERO, HybridTime::latest);
  }

  private static long hashOf(Version version) {
    return Hashing.farmHashFingerprint64()
        .newHasher()
        .putLong(version.dot().writerId())
        .putLong(version.dot().counter())
        .hash()
        .asLong();
  }

  /** The content of a horizon, unless it would free too little. */
  Optional<Payload> horizonAt(HybridTime time, long minBytes) {
    if (totals.removedBytes() < minBytes || time.compareTo(horizonTime()) <= 0)
      return Optional.empty();
    Set<Long> kept = new HashSet<>();
    long freed = 0;
    for (Map.Entry<AccessKey, Siblings> each : entries().toList()) {
      AccessKey key = each.getKey();
      if (key.user().isEmpty()) continue;
      if (entriesOf(key).isObsolete(key, it -> it.latestTime().compareTo(time) < 0))
        freed += bytesOf(key, each.getValue());
      else
        for (Version version : each.getValue().versions())
          if (version.time().compareTo(time) < 0) kept.add(hashOf(version));
    }
    return freed < minBytes
        ? Optional.empty()
        : Optional.of(EntryValue.of(new Horizon(time, kept)));
  }

  @Override
  public AccessEntries with(List<AccessEntry> others) {
    return merge(AccessEntry.read(others));
  }

  /** The entries of both. The order in which changes arrive does not matter. */
  AccessEntries merge(Map<AccessKey, Siblings> others) {
    AccessEntries all = this;
    if (others.containsKey(AccessKey.HORIZON)) all = beyond(others.get(AccessKey.HORIZON));
    for (Map.Entry<AccessKey, Siblings> each : others.entrySet())
      all = all.merge(each.getKey(), each.getValue());
    return all;
  }

  /** What remains after the own horizons and these. */
  private AccessEntries beyond(Siblings others) {
    List<Horizon> now =
        at(AccessKey.HORIZON)
            .merge(others)
            .values()
            .map(version -> EntryValue.horizon((Value) version.payload()))
            .toList();
    if (now.equals(horizons)) return this;
    AccessEntries all = new AccessEntries(EMPTY.byName, EMPTY.users, now, Totals.NONE);
    for (Map.Entry<AccessKey, Siblings> each : entries().toList())
      all = all.merge(each.getKey(), each.getValue());
    return all;
  }

  private AccessEntries merge(AccessKey key, Siblings others) {
    Siblings rest = rest(key, others);
    if (rest.isEmpty()) return this;
    UserEntries before = entriesOf(key);
    UserEntries now = before.with(key, at(key).merge(rest));
    return new AccessEntries(
        byName.with(key.user(), now),
        now.user().map(it -> users.with(key.user(), it)).orElseGet(() -> users.without(key.user())),
        horizons,
        totals.minus(before.totals()).plus(now.totals()));
  }

  /** Whether the entries in use exceed a limit. */
  boolean isFull() {
    return totals.count() > MAX_ENTRIES || totals.bytes() > MAX_BYTES;
  }

  /** The names of the users that exist. */
  public SortedSet<String> userNames() {
    return new TreeSet<>(users.keySet());
  }

  /** Whether recent removals leave room for an entry. One that exists takes hardly more room. */
  boolean hasRoomFor(AccessKey key) {
    return !at(key).isEmpty() || !totals.hasTooManyRemovals();
  }

  /** The memory that an entry takes, about. */
  static long bytesOf(AccessKey key, Siblings siblings) {
    long bytes = BYTES_PER_ENTRY + key.user().length() + key.scope().length();
    for (Version version : siblings.versions()) {
      bytes += BYTES_PER_VERSION + BYTES_PER_VECTOR_ENTRY * version.past().size();
      if (version.payload() instanceof Value value)
        for (Attribute each : value.attributes())
          bytes += each.name().length() + each.text().length();
    }
    return bytes;
  }

  /** A hash that is equal for equal versions, on every JVM and in any order. */
  @Override
  public long digest() {
    return totals.digest();
  }

  /** What the entries allow. It takes constant time. */
  public AccessCatalog catalog() {
    Siblings levels = at(AccessKey.LEVELS);
    return new AccessCatalog(
        merged(levels, EntryValue::levels, SecurityLevels::stricter).orElse(SecurityLevels.NONE),
        levels.latestTime().packed(),
        users);
  }

  /** A user with its grants; empty if a version removes it. */
  Optional<User> user(String name) {
    return Optional.ofNullable(users.get(name));
  }

  /** The permissions that were granted on exactly this scope and still apply. */
  Set<Permission> permissions(String user, GrantScope on) {
    return user(user).map(it -> it.grants().get(on)).orElse(Set.of());
  }

  /** What all versions allow; empty if one of them is a tombstone. */
  static <T> Optional<T> merged(
      Siblings siblings, Function<Value, T> read, BinaryOperator<T> both) {
    List<Version> versions = siblings.versions();
    if (versions.stream().anyMatch(Version::isTombstone)) return Optional.empty();
    Stream<Value> values = versions.stream().map(version -> (Value) version.payload());
    return values.map(read).reduce(both);
  }
}
