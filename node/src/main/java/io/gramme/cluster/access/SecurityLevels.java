package io.gramme.cluster.access;

/**
 * The levels of protection of a ring that all nodes store with its users. The level of the
 * connections between nodes is not one of them, because a node needs it before it can read these.
 *
 * @param clients for connections of clients
 * @param access for the permissions of users
 */
public record SecurityLevels(ClientLevel clients, AccessLevel access) {

  /** The levels of a new ring without certificates. */
  public static final SecurityLevels NONE = new SecurityLevels(ClientLevel.ACCEPT, AccessLevel.OFF);

  /** The levels of a closed ring. */
  public static final SecurityLevels STRICT =
      new SecurityLevels(ClientLevel.REQUIRE, AccessLevel.ENFORCE);

  /** Whether only users may send requests, and only over TLS. */
  public boolean isEnforced() {
    return access == AccessLevel.ENFORCE;
  }

  /** The stricter level of each kind. It applies after concurrent changes. */
  public SecurityLevels stricter(SecurityLevels other) {
    return new SecurityLevels(
        Level.stricter(clients, other.clients), Level.stricter(access, other.access));
  }
}
