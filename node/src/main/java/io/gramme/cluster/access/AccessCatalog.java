package io.gramme.cluster.access;

import io.gramme.core.model.PersistentMap;
import java.util.Map;
import java.util.Optional;

/**
 * The security levels, users and grants that apply at this node.
 *
 * @param levels of the ring
 * @param levelsVersion grows with each change of the levels; 0 if they were never set
 * @param users by name
 */
public record AccessCatalog(SecurityLevels levels, long levelsVersion, Map<String, User> users) {

  /** The catalog of a ring without protection. */
  public static final AccessCatalog EMPTY = new AccessCatalog(SecurityLevels.NONE, Map.of());

  /** The catalog of a closed node before it has that of a ring. Each change has a later version. */
  public static final AccessCatalog INITIAL = new AccessCatalog(SecurityLevels.STRICT, 1, Map.of());

  public AccessCatalog {
    users = PersistentMap.copyOf(users);
  }

  public AccessCatalog(SecurityLevels levels, Map<String, User> users) {
    this(levels, 0, users);
  }

  /** The user with a name; empty if there is none. */
  public Optional<User> user(String name) {
    return Optional.ofNullable(users.get(name));
  }

  boolean hasPasswords() {
    return users.values().stream().anyMatch(user -> user.password().isSet());
  }

  /**
   * Whether a user has a permission.
   *
   * @param on what the request concerns: a bucket, a type, or {@link GrantScope#ANY} for requests
   *     without one
   */
  public boolean allows(User user, Permission permission, GrantScope on) {
    return user.may(permission, on);
  }
}
