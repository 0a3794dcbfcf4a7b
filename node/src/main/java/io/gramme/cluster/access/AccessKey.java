package io.gramme.cluster.access;

import java.util.Comparator;

/**
 * The subject of a stored entry: the security levels, the horizon, a user, or the permissions of a
 * user on one scope.
 *
 * @param user the name of the user; empty for the levels and the horizon
 * @param scope a {@link GrantScope} as text; empty for the levels and for the user itself
 */
public record AccessKey(String user, String scope) implements Comparable<AccessKey> {

  static final AccessKey LEVELS = new AccessKey("", "");

  static final AccessKey HORIZON = new AccessKey("", "horizon");

  private static final Comparator<AccessKey> ORDER =
      Comparator.comparing(AccessKey::user).thenComparing(AccessKey::scope);

  static AccessKey ofUser(String name) {
    return new AccessKey(name, "");
  }

  static AccessKey ofGrant(String user, GrantScope on) {
    return new AccessKey(user, on.toString());
  }

  boolean isUser() {
    return !user.isEmpty() && scope.isEmpty();
  }

  @Override
  public int compareTo(AccessKey other) {
    return ORDER.compare(this, other);
  }
}
