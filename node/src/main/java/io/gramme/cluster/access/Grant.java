package io.gramme.cluster.access;

import java.util.EnumSet;
import java.util.Set;

/**
 * The permissions of a user on one scope, as one change has set them.
 *
 * @param userId the id of the user, because a later user can have the same name
 */
record Grant(long userId, Set<Permission> permissions) {

  Grant {
    permissions = Set.copyOf(permissions);
  }

  /** What both grants allow. */
  Grant both(Grant other) {
    Set<Permission> both = EnumSet.noneOf(Permission.class);
    if (userId == other.userId) both.addAll(permissions);
    both.retainAll(other.permissions);
    return new Grant(userId, both);
  }
}
