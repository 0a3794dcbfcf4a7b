package io.gramme.request.coordination.write;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LaterWrite;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One write (Dynamo §4.5, §4.6, §5), from the choice of its coordinator until each primary has the
 * version, a hint on some node, or a recorded range repair.
 *
 * <pre>
 *             ┌─failure, timeout: next candidate
 *             ▼  │
 *  begin ──► Coordinating ──created here──► Replicating ──quorum──► Completing ──stored──► Finished
 *                │                             └─out of reach, deadline─┘                    ▲
 *                └──created elsewhere, no candidate left, deadline───────────────────────────┘
 * </pre>
 *
 * <p>The replication of a synced write begins while its coordinator syncs, so that the client waits
 * for one sync and not for two. The coordinator counts only after its sync, and is replaced like
 * any other replica if that fails or is late. If no other node syncs the write, {@link
 * SyncingAlone} precedes {@link Replicating}.
 *
 * <p>One node creates the version, because its dot contains that node's writer id: a primary or, if
 * none can, a fallback for the first primary. The candidates are tried in order. If one rejects the
 * write, is lost or does not respond in time, the next one is tried. All receive the same {@link
 * WriteIdentity}, so their versions count as one. An increment goes to another candidate only if
 * the first one has rejected it, so {@link Probing} first finds one that responds. A candidate that
 * knows a later ring than the plan ends the round: a fallback must not create what the primary
 * rejects.
 */
public sealed interface WriteRound {

  /**
   * This node created the version, which waits for its sync. {@link #onVersionCreated} or {@link
   * #onVersionRefused} follows, or has come before.
   */
  Step<WriteRound, WriteEffect> onVersionQueued(Siblings siblings, Reach reach);

  /**
   * This node created and stored the version, in its replica or as a hint.
   *
   * @param siblings all versions that are stored there
   * @param reach nodes that this write may ask
   */
  Step<WriteRound, WriteEffect> onVersionCreated(Siblings siblings, Reach reach);

  /** This node has not created the version, or has failed to store it. */
  Step<WriteRound, WriteEffect> onVersionRefused(Reason why);

  /**
   * This node has not created the version, because it stores a later one.
   *
   * @param required time that is late enough
   */
  Step<WriteRound, WriteEffect> onLaterVersion(HybridTime required);

  /** A replica or a hint buffer stored the version. */
  Step<WriteRound, WriteEffect> onStored(NodeId from);

  /** A replica has merged the version, and keeps another write in its place. */
  default Step<WriteRound, WriteEffect> onStored(NodeId from, LaterWrite later) {
    return Step.to(this);
  }

  /** Another replica, or a hint buffer, rejected the copy that this node has sent it. */
  Step<WriteRound, WriteEffect> onRefused(NodeId from, Reason why);

  /** A node is down. */
  Step<WriteRound, WriteEffect> onLost(NodeId node);

  /** A node has become unreachable, perhaps for a moment. */
  Step<WriteRound, WriteEffect> onSuspected(NodeId node);

  /** The node to which the write was forwarded returned the outcome. */
  Step<WriteRound, WriteEffect> onForwardAnswered(NodeId from, WriteOutcome outcome);

  /** A candidate has responded to a {@link WriteEffect.Probe}. */
  default Step<WriteRound, WriteEffect> onProbed(NodeId from) {
    return Step.to(this);
  }

  /**
   * The candidate that the round waits for, if a timeout would lead to a prompt primary. Such a
   * timeout can come early, because it causes no hint.
   */
  default Optional<NodeId> replaceable(Reach reach) {
    return Optional.empty();
  }

  /** The timeout that {@link WriteEffect.StartTimeout} started has passed. */
  Step<WriteRound, WriteEffect> onTimeout();

  /**
   * The deadline has passed, or too many answered requests wait: the client receives its response,
   * and no other node is asked.
   */
  Step<WriteRound, WriteEffect> onDeadline();

  /**
   * Selects a coordinator.
   *
   * @param self this node
   * @param rules limits of the local replicas, for refusals
   * @param candidates nodes that may coordinate, in the order of preference
   */
  static Step<WriteRound, WriteEffect> begin(
      WritePlan plan, NodeId self, RecordRules rules, List<NodeId> candidates) {
    return begin(new Constants(plan, self, rules, false), candidates);
  }

  /** The same, on a node whose disk may have a fault. */
  static Step<WriteRound, WriteEffect> begin(Constants constants, List<NodeId> candidates) {
    return Coordinating.begin(constants, candidates);
  }

  /**
   * The values that all states share.
   *
   * @param hasFailingDisk whether writes to the disk of this node fail or hang
   */
  record Constants(WritePlan plan, NodeId self, RecordRules rules, boolean hasFailingDisk) {

    Constants with(WriteIdentity identity) {
      return new Constants(plan.with(identity), self, rules, hasFailingDisk);
    }

    /** After an attempt on a failing disk, no other node could repeat an increment. */
    boolean avoidsOwnDisk() {
      return hasFailingDisk && !plan.isRepeatable();
    }

    boolean isPromptPrimary(NodeId node, Reach reach) {
      return reach.isPrompt(node) && plan.primaries().contains(node);
    }

    /** Whether a candidate must respond before it receives the write, if there is another one. */
    boolean needsProbe(NodeId node) {
      return !plan.isRepeatable() && !node.equals(self) && plan.primaries().contains(node);
    }

    WriteEffect createVersion() {
      Durability durability = plan.durabilityOfCoordinator();
      return plan.primaries().contains(self)
          ? new WriteEffect.CreateVersion(durability)
          : new WriteEffect.CreateHintedVersion(plan.primaries().get(0), durability);
    }
  }

  /**
   * This node has the version and sends it to the other replicas or their fallbacks. The client
   * waits.
   */
  record Replicating(Constants constants, ReplicationProgress progress) implements Replication {

    @Override
    public Step<WriteRound, WriteEffect> with(ReplicationProgress next) {
      return new Replicating(constants, next).evaluate();
    }

    /**
     * An earlier candidate responds late: its version counts, unless it has lost by its time. It
     * may have lost against a reader of this copy, which only a repeat takes into account.
     */
    @Override
    public Step<WriteRound, WriteEffect> onForwardAnswered(NodeId from, WriteOutcome outcome) {
      return outcome instanceof WriteOutcome.Written it && it.raiseTo().isEmpty()
          ? answer(outcome)
          : Step.to(this);
    }

    @Override
    public Step<WriteRound, WriteEffect> onDeadline() {
      Step<WriteRound, WriteEffect> completed = new Completing(constants, progress, 0).onDeadline();
      Optional<Tally.Shortfall> shortfall = progress.tally().shortfall();
      return completed.after(
          new WriteEffect.Reply(
              shortfall.isEmpty()
                  ? progress.written()
                  : new WriteOutcome.Refused(progress.refusal(shortfall))));
    }

    Step<WriteRound, WriteEffect> evaluate() {
      return switch (progress.tally().status()) {
        case PENDING -> Step.to(this);
        case REACHED -> progress.awaitsPrimaries() ? Step.to(this) : answer(progress.written());
        case OUT_OF_REACH -> outOfReach();
      };
    }

    private Step<WriteRound, WriteEffect> outOfReach() {
      Step<ReplicationProgress, WriteEffect> further = progress.sendToSuspected();
      return further.effects().isEmpty()
          ? answer(new WriteOutcome.Refused(progress.refusal(progress.tally().outOfReach())))
          : Step.to(new Replicating(constants, further.next()), List.copyOf(further.effects()));
    }

    private Step<WriteRound, WriteEffect> answer(WriteOutcome outcome) {
      return Completing.with(constants, progress).after(new WriteEffect.Reply(outcome));
    }
  }

  /**
   * The client has its response, and some primary has neither the version nor a hint. A slow
   * primary gets more time here, because early hints would slow all nodes down.
   *
   * @param timeoutsLeft number of timeouts after which this node stores the hints
   */
  record Completing(Constants constants, ReplicationProgress progress, int timeoutsLeft)
      implements Replication {

    private static final int MAX_TIMEOUTS = 10;

    static Step<WriteRound, WriteEffect> with(Constants constants, ReplicationProgress progress) {
      return new Completing(constants, progress, MAX_TIMEOUTS).with(progress);
    }

    @Override
    public Step<WriteRound, WriteEffect> with(ReplicationProgress next) {
      return Step.to(
          next.isFinished() ? new Finished() : new Completing(constants, next, timeoutsLeft));
    }

    @Override
    public Step<WriteRound, WriteEffect> onTimeout() {
      return timeoutsLeft > 0
          ? Step.to(
              new Completing(constants, progress, timeoutsLeft - 1), new WriteEffect.StartTimeout())
          : apply(progress.onOverdue());
    }

    @Override
    public Step<WriteRound, WriteEffect> onDeadline() {
      return apply(progress.onDeadline());
    }
  }

  /** The end of the round. Late responses are ignored. */
  record Finished() implements IgnoresInput {

    @Override
    public Step<WriteRound, WriteEffect> onTimeout() {
      return Step.to(this);
    }

    @Override
    public Step<WriteRound, WriteEffect> onDeadline() {
      return Step.to(this);
    }
  }

  /** The states in which the version is replicated. */
  sealed interface Replication extends IgnoresInput permits SyncingAlone, Replicating, Completing {

    ReplicationProgress progress();

    /** The state after the progress has changed. */
    Step<WriteRound, WriteEffect> with(ReplicationProgress next);

    default Step<WriteRound, WriteEffect> apply(Step<ReplicationProgress, WriteEffect> step) {
      Step<WriteRound, WriteEffect> next = with(step.next());
      if (step.effects().isEmpty()) return next;
      List<WriteEffect> effects = new ArrayList<>(step.effects());
      effects.addAll(next.effects());
      return Step.to(next.next(), effects);
    }

    @Override
    default Step<WriteRound, WriteEffect> onVersionCreated(Siblings siblings, Reach reach) {
      return apply(progress().onOwnWriteStored());
    }

    @Override
    default Step<WriteRound, WriteEffect> onVersionRefused(Reason why) {
      return apply(progress().onOwnWriteFailed());
    }

    @Override
    default Step<WriteRound, WriteEffect> onStored(NodeId from) {
      return apply(progress().onStored(from));
    }

    @Override
    default Step<WriteRound, WriteEffect> onStored(NodeId from, LaterWrite later) {
      return apply(progress().with(from, later).onStored(from));
    }

    @Override
    default Step<WriteRound, WriteEffect> onRefused(NodeId from, Reason why) {
      return apply(progress().onRefused(from, why));
    }

    @Override
    default Step<WriteRound, WriteEffect> onLost(NodeId node) {
      return apply(progress().onLost(node));
    }

    @Override
    default Step<WriteRound, WriteEffect> onSuspected(NodeId node) {
      return apply(progress().onSuspected(node));
    }

    @Override
    default Step<WriteRound, WriteEffect> onTimeout() {
      return apply(progress().onTimeout());
    }
  }

  /**
   * Ignores responses that do not concern a state: they may be repeated, late, or belong to another
   * attempt.
   */
  sealed interface IgnoresInput extends WriteRound
      permits Coordinating, Probing, Replication, Finished {

    @Override
    default Step<WriteRound, WriteEffect> onVersionCreated(Siblings siblings, Reach reach) {
      return Step.to(this);
    }

    @Override
    default Step<WriteRound, WriteEffect> onVersionQueued(Siblings siblings, Reach reach) {
      return Step.to(this);
    }

    @Override
    default Step<WriteRound, WriteEffect> onVersionRefused(Reason why) {
      return Step.to(this);
    }

    @Override
    default Step<WriteRound, WriteEffect> onLaterVersion(HybridTime required) {
      return Step.to(this);
    }

    @Override
    default Step<WriteRound, WriteEffect> onStored(NodeId from) {
      return Step.to(this);
    }

    @Override
    default Step<WriteRound, WriteEffect> onRefused(NodeId from, Reason why) {
      return Step.to(this);
    }

    @Override
    default Step<WriteRound, WriteEffect> onLost(NodeId node) {
      return Step.to(this);
    }

    @Override
    default Step<WriteRound, WriteEffect> onSuspected(NodeId node) {
      return Step.to(this);
    }

    @Override
    default Step<WriteRound, WriteEffect> onForwardAnswered(NodeId from, WriteOutcome outcome) {
      return Step.to(this);
    }
  }
}
