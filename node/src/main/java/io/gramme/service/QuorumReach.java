package io.gramme.service;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.ReplicaAvailability;
import io.gramme.core.ring.Ring;
import io.gramme.documents.overview.Installation;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The partitions for which a node reaches a quorum, which is more than half of the N primaries. N
 * is that of the ring, so that one strict bucket does not change the readiness of all nodes.
 *
 * @param self the node
 */
public record QuorumReach(Ring ring, Peers peers, NodeId self) {

  /** The reach of a node in its current ring; empty without a ring. */
  public static Optional<QuorumReach> of(NodeView view, NodeId self) {
    return view.ring().map(ring -> new QuorumReach(ring, view.peers(), self));
  }

  /** The number of partitions without a reachable quorum. */
  public int partitionsWithout() {
    if (unreachable().isEmpty()) return 0;
    int replicas = ring.version().replicas();
    return ReplicaAvailability.of(ring, replicas, this::isReachable).withoutQuorum();
  }

  private List<NodeId> unreachable() {
    return new TreeSet<>(ring.participants()).stream().filter(id -> !isReachable(id)).toList();
  }

  private boolean isReachable(NodeId id) {
    return id.equals(self) || peers.isReachable(id);
  }

  /**
   * A warning for operators; empty if every partition has a reachable quorum.
   *
   * @param http HTTP address of the node
   */
  public Optional<String> warning(String http) {
    int without = partitionsWithout();
    if (without == 0) return Optional.empty();
    return Optional.of(
        "This node reaches no quorum for "
            + without
            + " of "
            + ring.partitions()
            + " partitions: it does not reach "
            + String.join(", ", unreachable().stream().map(NodeId::value).toList())
            + ". The quorums of each bucket decide which requests fail. Start these nodes. If they"
            + " have new addresses, set gramme.seeds, or run: "
            + Installation.PROGRAM
            + " --node "
            + http
            + " join HOST:PORT");
  }
}
