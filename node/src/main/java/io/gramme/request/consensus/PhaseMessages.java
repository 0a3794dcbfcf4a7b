package io.gramme.request.consensus;

import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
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

  /** The primaries that have not stored the last proposal of a conditional write. */
  private final List<NodeId> missing = new ArrayList<>(0);

  private List<NodeId> voters = List.of();
  private List<NodeId> primaries = List.of();
  private long horizon = VoteProtocol.Prepare.CONSISTENT;
  private int phase;
  private long reservedBytes;

  PhaseMessages(NodeId self, RequestHost host, RequestScope request, ConsensusPlan plan) {
    this.self = self;
    this.host = host;
    this.request = request;
    this.plan = plan;
  }

  /**
   * An attempt begins. Its further primaries, beyond the ring's N, have no vote: they return their
   * record, and merge the proposal.
   */
  void begin(ReplicaSet voting, ConsensusRound.Attempt attempt) {
    voters = voting.primaries();
    primaries = attempt.replicas().primaries();
    if (plan.isConditional()) horizon = attempt.terms().horizon().packed();
  }

  /** The number of the last phase. */
  int phase() {
    return phase;
  }

  /**
   * A read or a change first asks one replica for a value of any size. A write needs the old value
   * only to propose it again. If the round then lacks the value, it asks all replicas. A
   * conditional write in an ordinary bucket needs no value.
   *
   * @return the refusal if the node has no memory for the responses
   */
  Optional<Refusal> send(ConsensusEffect.Prepare prepare) {
    phase = prepare.phase();
    // The value may grow before the replicas receive the message.
    long wantedBytes = prepare.valueBytes() + prepare.valueBytes() / 4;
    if (!reserve(wantedBytes * prepare.to().size(), false))
      return Optional.of(request.bytesLimitReached());
    boolean needsValue = !(plan.operation() instanceof KeyOperation.Write) && !plan.isConditional();
    boolean hasSource = wantedBytes == 0 && needsValue && reserve(request.maxValueBytes(), true);
    Reach reach = request.reach();
    NodeId source = reach.sourceAmong(prepare.to(), self).orElse(prepare.to().get(0));
    silent.clear();
    for (NodeId to : prepare.to()) {
      if (prepare.ballot() > 0 && reach.contains(to)) silent.add(to);
      long omitAboveBytes =
          hasSource && to.equals(source)
              ? request.maxValueBytes()
              : plan.isConditional() ? 0 : Math.max(wantedBytes, RequestScope.LARGE_BYTES);
      var command =
          new VoteProtocol.Prepare(
              request.numberOf(phase),
              plan.partition(),
              prepare.stamp(),
              plan.key(),
              voters.contains(to) ? prepare.ballot() : 0,
              omitAboveBytes,
              horizon,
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
    if (plan.isConditional()) awaitAll(accept.to());
    for (NodeId to : accept.to()) {
      if (!request.hasRoomFor(to, number, bytes)) {
        host.enqueue(
            new RequestEvent.Replied(new VnodeProtocol.Refused(number, to, Reason.OVERLOADED)));
        continue;
      }
      request.sendTimed(
          to, Work.WRITE, voters.contains(to) ? vote(accept, number) : merge(accept, number));
    }
  }

  private void awaitAll(List<NodeId> asked) {
    missing.clear();
    missing.addAll(primaries);
    silent.clear();
    for (NodeId to : asked) if (request.reach().contains(to)) silent.add(to);
  }

  private VnodeProtocol.Command vote(ConsensusEffect.Accept accept, long number) {
    return new VoteProtocol.Accept(
        number,
        plan.partition(),
        accept.stamp(),
        plan.key(),
        accept.proposal(),
        plan.policy(),
        request.deadlineMillis(),
        request.replies());
  }

  private VnodeProtocol.Command merge(ConsensusEffect.Accept accept, long number) {
    return new VnodeProtocol.Merge(
        number,
        plan.partition(),
        accept.stamp(),
        plan.key(),
        Siblings.of(accept.proposal()),
        plan.policy(),
        VnodeProtocol.MergeCause.WRITE,
        Durability.SYNC,
        request.deadlineMillis(),
        request.replies());
  }

  /** Has anti-entropy bring the proposal to the primaries that may lack it. */
  void repairMissing() {
    for (NodeId primary : missing) request.requireRepair(primary, plan.partition());
  }

  /** What a response means to the round. */
  Vote onReplied(VnodeProtocol.Reply reply) {
    boolean isCurrent = RequestScope.phaseOf(reply.request()) == phase;
    if (isCurrent || missing.isEmpty()) silent.remove(reply.from());
    if (isCurrent && reply instanceof VnodeProtocol.Stored) missing.remove(reply.from());
    if (reply instanceof VoteProtocol.Promised it)
      return new Vote.Promised(it.siblings(), it.isVoted(), it.omittedBytes());
    if (reply instanceof VnodeProtocol.Stored) return new Vote.Accepted();
    if (reply instanceof VoteProtocol.Outbid) return Vote.Denied.OUTBID;
    return reply instanceof VnodeProtocol.Refused it ? Vote.Denied.of(it.why()) : Vote.Denied.OTHER;
  }

  /**
   * Whether a response is worth waiting for after the outcome. A distant replica with a higher
   * floor would otherwise reject all proposals of this node, and no round would learn that floor. A
   * replica that stores a conditional write needs no repair.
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
