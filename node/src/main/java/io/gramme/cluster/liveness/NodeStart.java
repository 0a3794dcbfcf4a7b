package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One start of a node. The roles of a member of the Pekko cluster identify it.
 *
 * @param startCount increases with each start
 */
public record NodeStart(NodeId id, long startCount) {

  /** The {@link #idOf id} of a start of 0.6.0, which has no path of its own. */
  public static final int NO_ID = 0;

  private static final String NODE_ROLE = "node-";
  private static final String START_ROLE = "inc-";
  private static final String HAS_ID_ROLE = "start_id";

  /**
   * The roles that the last release checks before a start has answered its probe. Without them, it
   * sends messages that this version cannot read.
   */
  private static final List<String> CHECKED_BY_LAST_RELEASE =
      List.of("identities", "ring_identity", "any_coordinator");

  /** The cluster roles that identify this start, in each version. */
  List<String> roles() {
    return List.of(NODE_ROLE + id, roleOf(startCount));
  }

  /** The cluster roles of this start in this version. */
  public List<String> ownRoles() {
    return Stream.of(roles(), CHECKED_BY_LAST_RELEASE, List.of(HAS_ID_ROLE))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * The random id of a member's start, for its {@link RingPaths}. The count does not suffice: with
   * a clock that is far behind, a snapshot repeats that of the start which has followed it.
   *
   * @param uid the unique id of the member's actor system
   */
  static int idOf(Set<String> roles, long uid) {
    // An odd number is never NO_ID.
    return roles.contains(HAS_ID_ROLE) ? (int) uid | 1 : NO_ID;
  }

  /** The cluster role that names a start. */
  static String roleOf(long startCount) {
    return START_ROLE + startCount;
  }

  /** Reads the roles of a cluster member; empty if it is not a node. */
  static Optional<NodeStart> of(Set<String> roles) {
    long start = suffix(roles, START_ROLE).map(Long::parseLong).orElse(0L);
    return suffix(roles, NODE_ROLE).map(id -> new NodeStart(new NodeId(id), start));
  }

  private static Optional<String> suffix(Set<String> roles, String prefix) {
    return roles.stream()
        .filter(role -> role.startsWith(prefix))
        .map(role -> role.substring(prefix.length()))
        .findFirst();
  }

  /** Whether {@code other} is a later start of the same node. */
  boolean isBefore(NodeStart other) {
    return id.equals(other.id) && startCount < other.startCount;
  }
}
