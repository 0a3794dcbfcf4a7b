package io.gramme.cluster.access;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Network;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.PersistentMap;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A user with the permissions that apply now.
 *
 * @param name 1 to 64 letters, digits, {@code - _ .}
 * @param id not 0. A later user with the same name has another one, and no grants
 * @param from the networks from which the user may send requests; empty for all
 * @param secrets at most {@link #MAX_SECRETS}, the oldest first
 * @param password {@link Password#NONE} if the user has none
 * @param grants the permissions for each scope
 */
public record User(
    String name,
    long id,
    List<Network> from,
    List<Secret> secrets,
    Password password,
    Map<GrantScope, Set<Permission>> grants) {

  /**
   * The number of secrets of a user: an operator replaces one while clients still use the other.
   */
  public static final int MAX_SECRETS = 2;

  /** The user that has the secret in the data directory of the node, and all permissions. */
  public static final User OPERATOR =
      new User(
          "operator",
          0,
          List.of(),
          List.of(),
          Password.NONE,
          Map.of(GrantScope.ANY, Set.of(Permission.values())));

  /** The valid names, for error texts. */
  public static final String NAME_RULE =
      "1 to 64 letters, digits, '-', '_' and '.', and not all, any, on, to, from or operator";

  /** Names that have a meaning in Riak's commands, and the name of {@link #OPERATOR}. */
  private static final Set<String> RESERVED =
      Set.of("all", "any", "on", "to", "from", OPERATOR.name());

  public User {
    from = List.copyOf(from);
    secrets = List.copyOf(secrets);
    grants = PersistentMap.copyOf(grants);
  }

  /**
   * A new user. Its id follows from its login, so equal additions at several nodes merge into one
   * user, and different ones into a {@link #conflicting} one.
   */
  public static User of(String name, List<Network> from, List<Secret> secrets, Password password) {
    Hasher login = Hashing.sha256().newHasher().putUnencodedChars(name + from);
    secrets.forEach(secret -> login.putBytes(secret.hash().bytes()));
    long id = login.putBytes(password.hash().bytes()).hash().asLong() | 1;
    return new User(name, id, from, secrets, password, Map.of());
  }

  /** This new user in the place of removed ones, whose grants must not apply to it. */
  User after(Siblings removed) {
    long next = id;
    for (Version version : removed.versions())
      next ^=
          Hashing.sha256()
                  .newHasher()
                  .putLong(version.dot().writerId())
                  .putLong(version.dot().counter())
                  .hash()
                  .asLong()
              << 1;
    return new User(name, next, from, secrets, password, grants);
  }

  /** Whether a text is valid as the name of a new user. */
  public static boolean isName(String text) {
    return NodeId.isValid(text) && !RESERVED.contains(text);
  }

  /** Whether the user may send requests from an address. */
  public boolean isFrom(InetAddress address) {
    return from.isEmpty() || from.stream().anyMatch(network -> network.contains(address));
  }

  /** Whether the user has this secret. It does not check the password, which takes long. */
  public boolean accepts(String secret) {
    boolean isAccepted = false;
    for (Secret each : secrets) isAccepted |= each.accepts(secret);
    return isAccepted;
  }

  /**
   * The result of two concurrent additions of one name with different logins. No credentials belong
   * to it, so an operator has to remove it and add it again.
   */
  static User conflicting(String name) {
    return new User(name, 0, List.of(), List.of(), Password.NONE, Map.of());
  }

  /** Whether another user has the same secrets, password and networks. */
  boolean hasLoginOf(User other) {
    return (!secrets.isEmpty() || password.isSet())
        && secrets.equals(other.secrets)
        && password.equals(other.password)
        && from.equals(other.from);
  }

  public boolean isConflicting() {
    return id == 0;
  }

  /** What two concurrent versions of this user have in common. */
  User both(User other) {
    if (id != other.id || !from.equals(other.from)) return conflicting(name);
    return new User(
        name,
        id,
        from,
        secrets.stream().filter(other.secrets::contains).toList(),
        password.equals(other.password) ? password : Password.NONE,
        grants);
  }

  User withSecrets(List<Secret> now) {
    return new User(name, id, from, now, password, grants);
  }

  User withGrants(Map<GrantScope, Set<Permission>> now) {
    return new User(name, id, from, secrets, password, now);
  }

  /** This user with exactly these permissions on a scope. */
  User withGrant(GrantScope on, Set<Permission> permissions) {
    PersistentMap<GrantScope, Set<Permission>> all = PersistentMap.copyOf(grants);
    return withGrants(permissions.isEmpty() ? all.without(on) : all.with(on, permissions));
  }

  /** A user with many grants has one for each bucket, so the search begins with the exact scope. */
  boolean may(Permission permission, GrantScope on) {
    if (grants.getOrDefault(on, Set.of()).contains(permission)) return true;
    for (Map.Entry<GrantScope, Set<Permission>> grant : grants.entrySet())
      if (grant.getValue().contains(permission) && grant.getKey().covers(on)) return true;
    return false;
  }
}
