package io.gramme.request.coordination.running;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.Lateness.Work;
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
 */
record ReplicaRouter(
    CoordinationSettings settings,
    Reach reach,
    Transport transport,
    PeerByteBudget budget,
    NodeStats stats,
    Lateness lateness,
    HedgeBudget hedges) {

  /** The router after a change of the peers. */
  ReplicaRouter with(Reach otherReach, Transport otherTransport) {
    return new ReplicaRouter(settings, otherReach, otherTransport, budget, stats, lateness, hedges);
  }

  /** The reach with the nodes that are late now. */
  Reach reachFor(Work work) {
    return reach.withLate(lateness.late(work));
  }

  /** Sends a command whose response time shows whether the node is late. */
  void sendTimed(NodeId to, Work work, VnodeProtocol.Command command) {
    lateness.onSent(to, work, command.request());
    transport.sendToVnode(to, command);
  }

  /** Whether a request may ask a second node before its replica timeout. It must then do so. */
  boolean takeHedge() {
    if (!hedges.take()) return false;
    stats.count(Metric.REQUESTS_HEDGED);
    return true;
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
