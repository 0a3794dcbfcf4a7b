package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.Reach;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The ways and limits with which one request reaches the replicas. It is immutable and replaced as
 * a whole when the peers change.
 *
 * @param reach nodes that a request may ask, including this one
 * @param budget limits unacknowledged bytes per peer
 * @param speeds selects the replicas for the reads of batches
 */
record ReplicaRouter(
    CoordinationSettings settings,
    Reach reach,
    Transport transport,
    PeerByteBudget budget,
    NodeStats stats,
    ReplicaSpeeds speeds) {

  /** A router that has measured no node yet. */
  ReplicaRouter(
      CoordinationSettings settings,
      Reach reach,
      Transport transport,
      PeerByteBudget budget,
      NodeStats stats) {
    this(settings, reach, transport, budget, stats, new ReplicaSpeeds(settings.self()));
  }

  NodeId self() {
    return settings.self();
  }

  /**
   * Reserves bytes for a message to a node. Messages within this node and small messages need no
   * reservation.
   *
   * @param request number that the response repeats
   * @param untilMillis deadline of the request, in milliseconds since 1970
   * @return false if the peer's limit is reached
   */
  boolean hasRoomFor(NodeId node, long request, long bytes, long untilMillis) {
    if (bytes <= PeerByteBudget.LARGE_BYTES || node.equals(self())) return true;
    if (budget.reserve(node, request, bytes, untilMillis)) return true;
    stats.count(Metric.PEER_SEND_REJECTED);
    return false;
  }

  /** Receives a response that only releases the reserved bytes of its message, if it has any. */
  ActorRef<VnodeProtocol.Reply> releasing(long bytes) {
    return bytes > PeerByteBudget.LARGE_BYTES ? transport.replies() : transport.ignoredReplies();
  }
}
