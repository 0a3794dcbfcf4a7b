package io.gramme.cluster.access;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import io.gramme.cluster.catalog.Catalog;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Pasts;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The stored versions of all users, grants and levels. Concurrent changes of an entry stay as
 * siblings, and only what all of them allow is allowed. The next change replaces the versions that
 * its node has seen. A removed entry stays as a tombstone, so that older data cannot bring it back.
 *
 * <p>Versions are not merged into one with a joined vector. Nodes that merge in different orders
 * would store different permissions under equal vectors.
 */
public record AccessEntries(Map<AccessKey, Siblings> entries)
    implements Catalog<AccessEntries, AccessEntry> {

  public static final AccessEntries EMPTY = new AccessEntries(Map.of());

  /** The highest number of users, and of grants that apply to them. */
  static final int MAX_ENTRIES = 10_000;

  /** The highest number of bytes in memory, about, that all entries take, also removed ones. */
  static final long MAX_BYTES = 16 * 1024 * 1024;

  /** The part of {@link #MAX_BYTES} for removed entries: some 30,000. */
  static final long MAX_REMOVED_BYTES = MAX_BYTES / 2;

  /** Starts of nodes that a vector remembers. A shorter one may leave an old version as sibling. */
  private static final int MAX_VECTOR_ENTRIES = Pasts.MAX_ENTRIES;

  /** The latest changes of an entry whose copies have no effect. */
  static final int MAX_CHANGE_IDS = 32;

  private static final long BYTES_PER_ENTRY = 150;
  private static final long BYTES_PER_VERSION = 100;
  private static final long BYTES_PER_VECTOR_ENTRY = 40;

  public AccessEntries {
    entries = Map.copyOf(entries);
  }

  /** The versions of an entry; none if it never existed. */
  Siblings at(AccessKey key) {
    return entries.getOrDefault(key, Siblings.NONE);
  }

  /** Whether an entry has one version with this content. */
  boolean isOnly(AccessKey key, Payload payload) {
    List<Version> versions = at(key).versions();
    return versions.size() == 1 && versions.get(0).payload().equals(payload);
  }

  /** All entries, the levels last: a node has to know the users before it rejects others. */
  @Override
  public List<AccessEntry> encoded() {
    return Lists.transform(
        entries.entrySet().stream()
            .sorted(Map.Entry.<AccessKey, Siblings>comparingByKey().reversed())
            .toList(),
        each -> AccessEntry.of(each.getKey(), each.getValue()));
  }

  /**
   * The versions of an entry after a change, which replaces all versions that this node stores.
   *
   * @param dot a dot that no other change has
   */
  Siblings changed(AccessKey key, Payload payload, Dot dot, ChangeId id, HybridTime now) {
    Siblings before = at(key);
    HybridTime time = HybridTime.latest(now, before.latestTime().next());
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
    return !mine.merge(others).hasSameVersionsAs(mine);
  }

  @Override
  public AccessEntries with(List<AccessEntry> others) {
    return merge(AccessEntry.read(others));
  }

  /** The entries of both. The order in which changes arrive does not matter. */
  AccessEntries merge(Map<AccessKey, Siblings> others) {
    Map<AccessKey, Siblings> all = new HashMap<>(entries);
    others.forEach((key, siblings) -> all.merge(key, siblings, Siblings::merge));
    return new AccessEntries(all);
  }

  /** Whether the entries exceed a limit. */
  boolean isFull() {
    return inUse() > MAX_ENTRIES || bytes(key -> true) > MAX_BYTES;
  }

  /** The grants of a removed user do not count, because no command can remove them. */
  private long inUse() {
    return catalog().users().values().stream().mapToLong(user -> 1 + user.grants().size()).sum();
  }

  /** The names of the users that exist. */
  public SortedSet<String> userNames() {
    return new TreeSet<>(catalog().users().keySet());
  }

  /** Whether removed entries leave room for one. An entry that exists takes hardly more room. */
  boolean hasRoomFor(AccessKey key) {
    return !at(key).isEmpty() || bytes(this::isRemoved) <= MAX_REMOVED_BYTES;
  }

  /** Whether an entry allows nothing. This includes the grants of a removed user. */
  private boolean isRemoved(AccessKey key) {
    return key.isUser() ? at(key).isDeleted() : permissions(key).isEmpty();
  }

  /** The name of a removed user, which can be used again; empty if there is none. */
  Optional<String> removedName() {
    return entries.entrySet().stream()
        .filter(each -> each.getKey().isUser() && each.getValue().isDeleted())
        .map(each -> each.getKey().user())
        .min(String::compareTo);
  }

  private long bytes(Predicate<AccessKey> condition) {
    return entries.entrySet().stream()
        .filter(each -> condition.test(each.getKey()))
        .mapToLong(each -> bytesOf(each.getKey(), each.getValue()))
        .sum();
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
    long digest = 0;
    for (Map.Entry<AccessKey, Siblings> each : entries.entrySet()) {
      ByteWriter out = ByteWriter.growing(64);
      out.writeText(each.getKey().user()).writeText(each.getKey().scope());
      for (Version version : each.getValue().versions())
        out.writeLong(version.dot().writerId()).writeLong(version.dot().counter());
      digest ^= Hashing.farmHashFingerprint64().hashBytes(out.toByteArray()).asLong();
    }
    return digest;
  }

  /** What the entries allow. */
  public AccessCatalog catalog() {
    if (entries.isEmpty()) return AccessCatalog.EMPTY;
    Map<String, User> users = new HashMap<>();
    Map<String, Map<GrantScope, Set<Permission>>> grants = new HashMap<>();
    entries.forEach(
        (key, siblings) -> {
          if (key.isUser()) {
            user(key.user()).ifPresent(user -> users.put(user.name(), user));
          } else if (!key.equals(AccessKey.LEVELS)) {
            Set<Permission> permissions = permissions(key);
            GrantScope.parse(key.scope())
                .filter(scope -> !permissions.isEmpty())
                .ifPresent(
                    scope ->
                        grants
                            .computeIfAbsent(key.user(), name -> new HashMap<>())
                            .put(scope, permissions));
          }
        });
    users.replaceAll((name, user) -> user.withGrants(grants.getOrDefault(name, Map.of())));
    Siblings levels = at(AccessKey.LEVELS);
    return new AccessCatalog(
        merged(levels, EntryValue::levels, SecurityLevels::stricter).orElse(SecurityLevels.NONE),
        levels.latestTime().packed(),
        users);
  }

  /** A user without its grants; empty if a version removes it. */
  Optional<User> user(String name) {
    return merged(at(AccessKey.ofUser(name)), value -> EntryValue.user(name, value), User::both);
  }

  /** The permissions of a grant that belong to the current user with its name. */
  private Set<Permission> permissions(AccessKey key) {
    Optional<Grant> grant = merged(at(key), EntryValue::grant, Grant::both);
    boolean isCurrent =
        grant.isPresent()
            && user(key.user()).filter(user -> user.id() == grant.get().userId()).isPresent();
    return isCurrent ? grant.get().permissions() : Set.of();
  }

  /** The permissions that were granted on exactly this scope and still apply. */
  Set<Permission> permissions(String user, GrantScope on) {
    return permissions(AccessKey.ofGrant(user, on));
  }

  private static <T> Optional<T> merged(
      Siblings siblings, Function<Value, T> read, BinaryOperator<T> both) {
    List<Version> versions = siblings.versions();
    if (versions.stream().anyMatch(Version::isTombstone)) return Optional.empty();
    Stream<Value> values = versions.stream().map(version -> (Value) version.payload());
    return values.map(read).reduce(both);
  }
}
