package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.core.model.Deadline;
import io.gramme.core.model.JournalError;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.platform.wire.ControlMessage;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The messages that a {@link RingKeeper} accepts from services, from other actors of its node, and
 * from other nodes. Every command with a {@code replyTo} has a reply.
 */
public interface RingProtocol {

  /** A message to {@code /user/ring} of a node. */
  interface Command {}

  /** A command that could undo a later one. The keeper rejects it after its deadline. */
  sealed interface Order extends Command {
    Deadline deadline();

    ActorRef<Outcome> replyTo();
  }

  /**
   * Creates a ring of these nodes, with this one among them. Rejected if this node has a ring.
   *
   * @param descriptors nodes without a ring
   * @param partitions Q, a power of two
   * @param replicas N
   */
  record CreateRing(
      List<NodeDescriptor> descriptors, int partitions, int replicas, ActorRef<Outcome> replyTo)
      implements Command {}

  /**
   * Adopts a ring that contains this node. Rejected if this node has another ring, or if the ring
   * does not contain it.
   *
   * @param snapshot the bytes of a {@link RingSnapshot}
   */
  record Adopt(byte[] snapshot, ActorRef<Outcome> replyTo) implements Command {}

  /**
   * Checks a node that may be a member of this ring with a new address. The reply is {@link
   * RingAdopted} if it is a member; its address is then stored. The command is rejected if the node
   * belongs to another ring, or if a process with its id still answers at the earlier address.
   *
   * @param member the node's description of itself
   * @param snapshot the bytes of its {@link RingSnapshot}
   */
  record MeetMember(NodeDescriptor member, byte[] snapshot, ActorRef<Outcome> replyTo)
      implements Command {}

  /** Returns the {@link RingSnapshot} of the current ring. Rejected if there is none. */
  record GetRingSnapshot(ActorRef<Outcome> replyTo) implements Command {}

  /**
   * Stages a change and replaces an earlier one of the same node. The reply has all staged changes.
   */
  record Stage(Change change, Deadline deadline, ActorRef<Outcome> replyTo) implements Order {}

  /**
   * Stages a {@link Change.Join} or a {@link Change.Replace}. The reply is that of {@link Stage}.
   * Rejected if another node with the same id still answers.
   *
   * @param support the features of the newcomer, if known. A forced commit can precede its first
   *     probe
   */
  record StageNewcomer(
      Change change,
      NodeDescriptor newcomer,
      MemberSupport support,
      Deadline deadline,
      ActorRef<Outcome> replyTo)
      implements Order {}

  /** Removes all staged changes. The reply is that of {@link Stage}. */
  record Clear(Deadline deadline, ActorRef<Outcome> replyTo) implements Order {}

  /** Computes the plan of the staged changes from the reports of all nodes. */
  record GetPlan(ActorRef<Outcome> replyTo) implements Command {}

  /**
   * Commits the staged changes, unless their plan has changed.
   *
   * @param plan the id of the plan that the operator has checked
   * @param force whether to override the problems that allow it
   */
  record Commit(RingId plan, boolean force, Deadline deadline, ActorRef<Outcome> replyTo)
      implements Order {}

  /** Sets the transfer progress of this node for a partition that it gains. */
  record PublishProgress(RingId of, int partition, TransferProgress reached) implements Command {}

  /** The result of a command. */
  sealed interface Outcome {}

  /** The current ring after the command. */
  record RingAdopted(RingId ring, long epoch) implements Outcome {}

  /** The bytes of the {@link RingSnapshot}. */
  record SnapshotRead(byte[] snapshot) implements Outcome {}

  /** All staged changes after the command. */
  record ChangesStaged(StagedChanges staged) implements Outcome {}

  /** The plan of the staged changes. A {@link Commit} contains its {@link MembershipPlan#id}. */
  record Planned(MembershipPlan plan) implements Outcome {}

  /** The command was rejected, for these reasons. */
  record Refused(List<String> reasons) implements Outcome {

    /** A rejection with one reason. */
    static Refused because(String reason) {
      return new Refused(List.of(reason));
    }

    public Refused {
      reasons = List.copyOf(reasons);
    }
  }

  /** The journal of this node did not store the change. */
  record NotStored(JournalError reason) implements Outcome {}

  /** The arbiter has not responded to a commit, and may have stored it. */
  record Unconfirmed(String arbiter) implements Outcome {}

  /**
   * A node asks the {@link Arbiter} to store the next version of the ring.
   *
   * @param page has exactly that version
   * @param deadlineMillis milliseconds since 1970
   */
  record ProposeVersion(
      NodeDescriptor from,
      EncodedRingDelta page,
      long deadlineMillis,
      ActorRef<VersionDecided> replyTo)
      implements Command, ControlMessage {}

  /**
   * The reply to {@link ProposeVersion}.
   *
   * @param objection empty if the arbiter has stored the version
   */
  record VersionDecided(String objection) implements ControlMessage {}

  /** A node sends its address and asks whether the receiver accepts it. */
  record Introduce(NodeDescriptor candidate, ActorRef<IntroductionReply> replyTo)
      implements Command, ControlMessage {}

  /**
   * The reply to {@link Introduce}.
   *
   * @param objection the reason why the peer rejects the node; empty if it accepts it
   * @param earlierStart the latest other start of the node that the peer has seen, 0 if there is
   *     none
   * @param syncMark the highest one of the node's directory that the peer stores; 0 likewise
   */
  record IntroductionReply(NodeId from, String objection, long earlierStart, long syncMark)
      implements ControlMessage {

    /** The reply of a peer that knows no other start. */
    public IntroductionReply(NodeId from, String objection) {
      this(from, objection, 0, 0);
    }
  }
}
