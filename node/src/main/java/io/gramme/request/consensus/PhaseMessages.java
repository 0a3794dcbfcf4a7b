package io.gramme.request.consensus;

import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.running.RequestEvent;
import io.gramme.request.coordination.running.RequestHost;
import io.gramme.request.coordination.running.RequestScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The messages between one request and the replicas, within the node's limits for memory. A replica
 * omits a large value unless the request has reserved room for it. Not thread-safe.
 */
final class PhaseMessages {

  private final NodeId self;
  private final RequestHost host;
  private final RequestScope request;
  private final ConsensusPlan plan;

  /** The reachable replicas that have received a ballot, and have not responded since. */
  private final List<NodeId> silent = new ArrayList<>(0);

  private int phase;
  private long reservedBytes;

  PhaseMessages(NodeId self, RequestHost host, RequestScope request, ConsensusPlan plan) {
    this.self = self;
    this.host = host;
    this.request = request;
    this.plan = plan;
  }

  /** The number of the last phase. */
  int phase() {
    return phase;
  }

  /**
   * A read or a change first asks one replica for a value of any size. A write needs the old value
   * only to propose it again. If the round then lacks the value, it asks all replicas.
   *
   * @return the refusal if the node has no memory for the responses
   */
  Optional<Refusal> send(ConsensusEffect.Prepare prepare) {
    phase = prepare.phase();
    // The value may grow before the replicas receive the message.
    long wantedBytes = prepare.valueBytes() + prepare.valueBytes() / 4;
    if (!reserve(wantedBytes * prepare.to().size(), false))
      return Optional.of(request.bytesLimitReached());
    boolean needsValue = !(plan.operation() instanceof KeyOperation.Write);
    boolean hasSource = wantedBytes == 0 && needsValue && reserve(request.maxValueBytes(), true);
    Reach reach = request.reach();
    NodeId source = reach.sourceAmong(prepare.to(), self).orElse(prepare.to().get(0));
    silent.clear();
    for (NodeId to : prepare.to()) {
      if (prepare.ballot() > 0 && reach.contains(to)) silent.add(to);
      long omitAboveBytes =
          hasSource && to.equals(source)
              ? request.maxValueBytes()
              : Math.max(wantedBytes, RequestScope.LARGE_BYTES);
      var command =
          new VoteProtocol.Prepare(
              request.numberOf(phase),
              plan.partition(),
              prepare.stamp(),
              plan.key(),
              prepare.ballot(),
              omitAboveBytes,
              request.deadlineMillis(),
              request.replies());
      // A promise can wait for the disk, and mostly does not.
      if (prepare.ballot() > 0) request.send(to, command);
      else request.sendTimed(to, Work.READ, command);
    }
    return Optional.empty();
  }

  /** A peer with too many unacknowledged bytes counts as one that rejects the proposal. */
  void send(ConsensusEffect.Accept accept) {
    phase = accept.phase();
    long number = request.numberOf(phase);
    long bytes = accept.proposal().payload().memoryBytes();
    for (NodeId to : accept.to()) {
      if (!request.hasRoomFor(to, number, bytes)) {
        host.enqueue(
            new RequestEvent.Replied(new VnodeProtocol.Refused(number, to, Reason.OVERLOADED)));
        continue;
      }
      request.sendTimed(
          to,
          Work.WRITE,
          new VoteProtocol.Accept(
              number,
              plan.partition(),
              accept.stamp(),
              plan.key(),
              accept.proposal(),
              plan.replicas(),
              request.deadlineMillis(),
              request.replies()));
    }
  }

  /** What a response means to the round. */
  Vote onReplied(VnodeProtocol.Reply reply) {
    silent.remove(reply.from());
    if (reply instanceof VoteProtocol.Promised it)
      return new Vote.Promised(it.siblings(), it.isVoted(), it.omittedBytes());
    if (reply instanceof VnodeProtocol.Stored) return new Vote.Accepted();
    if (reply instanceof VoteProtocol.Outbid) return Vote.Denied.OUTBID;
    return reply instanceof VnodeProtocol.Refused it ? Vote.Denied.of(it.why()) : Vote.Denied.OTHER;
  }

  /**
   * Whether a response is worth waiting for after the outcome. A distant replica with a higher
   * floor would otherwise reject all proposals of this node, and no round would learn that floor.
   */
  boolean isListening() {
    return !silent.isEmpty();
  }

  void stopListening() {
    silent.clear();
  }

  /** Raises the reservation of the request to this size. */
  private boolean reserve(long bytes, boolean isOptional) {
    if (bytes <= reservedBytes) return true;
    if (!request.reserve(bytes - reservedBytes, isOptional)) return false;
    reservedBytes = bytes;
    return true;
  }
}
