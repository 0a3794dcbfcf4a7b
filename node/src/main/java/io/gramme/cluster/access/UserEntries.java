package io.gramme.cluster.access;

import com.google.common.hash.Hashing;
import io.gramme.cluster.catalog.Totals;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.PersistentMap;
import io.gramme.core.model.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The entries of one name: its user and its grants. A change of a grant reads no other grant.
 *
 * @param user with its grants; empty if it is removed, or has not arrived
 */
record UserEntries(PersistentMap<AccessKey, Siblings> entries, Optional<User> user, Totals totals) {

  static final UserEntries NONE =
      new UserEntries(PersistentMap.empty(), Optional.empty(), Totals.NONE);

  Siblings at(AccessKey key) {
    return entries.getOrDefault(key, Siblings.NONE);
  }

  /** These entries with other versions of one. */
  UserEntries with(AccessKey key, Siblings versions) {
    if (!key.isUser()) return with(key, versions, withGrant(key, versions));
    Optional<User> next =
        AccessEntries.merged(versions, value -> EntryValue.user(key.user(), value), User::both);
    if (next.map(User::id).equals(user.map(User::id)))
      return with(key, versions, next.map(it -> it.withGrants(user.orElseThrow().grants())));
    // Grants belong to an id, so each of them may begin or end.
    UserEntries all = NONE.with(key, versions, next);
    for (Map.Entry<AccessKey, Siblings> each : entries.entrySet())
      if (!each.getKey().isUser()) all = all.with(each.getKey(), each.getValue());
    return all;
  }

  private UserEntries with(AccessKey key, Siblings versions, Optional<User> next) {
    return new UserEntries(
        entries.with(key, versions),
        next,
        totals.minus(totalsOf(key, at(key), user)).plus(totalsOf(key, versions, next)));
  }

  private Optional<User> withGrant(AccessKey key, Siblings versions) {
    return user.map(it ->
        GrantScope.parse(key.scope())
            .map(scope -> it.withGrant(scope, permissions(versions, it)))
            .orElse(it));
  }

  /** The permissions of a grant, if they belong to this user and not to a former one. */
  private static Set<Permission> permissions(Siblings versions, User user) {
    return AccessEntries.merged(versions, EntryValue::grant, Grant::both)
        .filter(grant -> grant.userId() == user.id())
        .map(Grant::permissions)
        .orElse(Set.of());
  }

  /**
   * Whether an entry allows nothing, and no later one can change that. A removed user must outlast
   * its grants, because a new one with its login would otherwise get its id.
   *
   * @param isOld whether the versions of an entry are old enough
   */
  boolean isObsolete(AccessKey key, Predicate<Siblings> isOld) {
    if (key.isUser()) return user.isEmpty() && entries.values().stream().allMatch(isOld);
    if (!isOld.test(at(key))) return false;
    if (at(key).versions().stream().anyMatch(Version::isTombstone)) return true;
    if (user.isEmpty()) return entries.containsKey(AccessKey.ofUser(key.user()));
    return !user.get().isConflicting()
        && at(key)
            .values()
            .allMatch(it -> EntryValue.grant((Value) it.payload()).userId() != user.get().id());
  }

  /** The grants of a removed user are not in use, because no command can remove them. */
  private static Totals totalsOf(AccessKey key, Siblings versions, Optional<User> user) {
    if (versions.isEmpty()) return Totals.NONE;
    boolean isInUse =
        user.filter(it -> key.isUser() || !permissions(versions, it).isEmpty()).isPresent();
    ByteWriter out = ByteWriter.growing(64).writeText(key.user()).writeText(key.scope());
    for (Version version : versions.versions())
      out.writeLong(version.dot().writerId()).writeLong(version.dot().counter());
    return Totals.of(
        isInUse,
        AccessEntries.bytesOf(key, versions),
        Hashing.farmHashFingerprint64().hashBytes(out.toByteArray()).asLong());
  }
}
