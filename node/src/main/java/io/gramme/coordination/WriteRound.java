package io.gramme.coordination;

import io.gramme.causality.Context;
import io.gramme.causality.HybridTime;
import io.gramme.causality.Siblings;
import io.gramme.causality.WriteIdentity;
import io.gramme.machine.Step;
import io.gramme.model.Durability;
import io.gramme.model.NodeId;
import io.gramme.vnode.RecordRules;
import io.gramme.vnode.VnodeProtocol.Reason;
import java.util.ArrayList;
import java.util.List;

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
 * <p>One node creates the version, because its dot contains that node's writer id: a primary or, if
 * none can, a fallback for the first primary. The candidates are tried in order. If one rejects the
 * write, is lost or does not respond in time, the next one is tried. All receive the same {@link
 * WriteIdentity}, so their versions count as one. An increment goes to another candidate only if
 * the first one has rejected it. A candidate that knows a later ring than the plan ends the round:
 * a fallback must not create what the primary rejects.
 */
public sealed interface WriteRound {

  /**
   * This node created and stored the version, in its replica or as a hint.
   *
   * @param siblings all versions that are stored there
   * @param reach nodes that this write may ask
   */
  Step<WriteRound, WriteEffect> onVersionCreated(Siblings siblings, Reach reach);

  /**
   * This node has not created the version, because it stores a later one.
   *
   * @param required time that is late enough
   */
  Step<WriteRound, WriteEffect> onLaterVersion(HybridTime required);

  /** A replica or a hint buffer stored the version. */
  Step<WriteRound, WriteEffect> onStored(NodeId from);

  /** A replica or a hint buffer rejected the version. */
  Step<WriteRound, WriteEffect> onRefused(NodeId from, Reason why);

  /** A node is down. */
  Step<WriteRound, WriteEffect> onLost(NodeId node);

  /** A node has become unreachable, perhaps for a moment. */
  Step<WriteRound, WriteEffect> onSuspected(NodeId node);

  /** The node to which the write was forwarded returned the outcome. */
  Step<WriteRound, WriteEffect> onForwardAnswered(NodeId from, WriteOutcome outcome);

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
    return new Coordinating(
            new Constants(plan, self, rules, false), List.of(), candidates, false, false)
        .askNext(new Refusal.NotReady(NO_COORDINATOR));
  }

  /** Clients recognize this reason by its first words. */
  String NO_COORDINATOR = "no node that may coordinate writes of this key can be reached";

  /**
   * The values that all states share.
   *
   * @param hasSilentCandidate whether the round has passed over a node that may create the version
   */
  record Constants(WritePlan plan, NodeId self, RecordRules rules, boolean hasSilentCandidate) {

    Constants with(WriteIdentity identity) {
      return new Constants(plan.with(identity), self, rules, hasSilentCandidate);
    }

    Constants withSilentCandidate() {
      return new Constants(plan, self, rules, true);
    }

    WriteEffect createVersion() {
      Durability durability = plan.durabilityOf(0);
      return plan.primaries().contains(self)
          ? new WriteEffect.CreateVersion(durability)
          : new WriteEffect.CreateHintedVersion(plan.primaries().get(0), durability);
    }

    /** A client begins anew after an overload, so that must mean that nothing was written. */
    WriteEffect.Reply refusal(Refusal why) {
      boolean isUncertain = hasSilentCandidate && why.isTransient();
      return new WriteEffect.Reply(
          new WriteOutcome.Refused(isUncertain ? new Refusal.NotReady(NO_COORDINATOR) : why));
    }
  }

  /**
   * No node has reported that it created the version.
   *
   * @param asked nodes that may still report it, the latest last; includes this node if it was
   *     asked
   * @param candidates nodes that were not asked yet, in the order of preference
   * @param isAnswered whether the client has its response
   * @param hasTimedOut whether the timeout has passed since the last request
   */
  record Coordinating(
      Constants constants,
      List<NodeId> asked,
      List<NodeId> candidates,
      boolean isAnswered,
      boolean hasTimedOut)
      implements IgnoresInput {

    @Override
    public Step<WriteRound, WriteEffect> onVersionCreated(Siblings siblings, Reach reach) {
      if (!asked.contains(constants.self())) return Step.to(this);
      var progress = ReplicationProgress.begin(constants.plan(), constants.self(), siblings, reach);
      List<WriteEffect> effects = new ArrayList<>(progress.effects());
      if (hasTimedOut) effects.add(new WriteEffect.StartTimeout());
      Step<WriteRound, WriteEffect> next =
          isAnswered
              ? Completing.with(constants, progress.next())
              : new Replicating(constants, progress.next()).evaluate();
      effects.addAll(next.effects());
      return Step.to(next.next(), effects);
    }

    @Override
    public Step<WriteRound, WriteEffect> onRefused(NodeId from, Reason why) {
      if (!from.equals(constants.self())) return Step.to(this);
      // The log of the store may contain the version although the write failed.
      if (why == Reason.STORE_FAILED && !constants.plan().isRepeatable())
        return finish(new Refusal.OutcomeUnknown());
      Refusal refusal = Refusal.of(why, constants.rules());
      return mayTryElsewhere(refusal) ? failed(from, refusal) : finish(refusal);
    }

    @Override
    public Step<WriteRound, WriteEffect> onLaterVersion(HybridTime required) {
      return wrongTime(constants.self(), new Refusal.WrongTime(required));
    }

    @Override
    public Step<WriteRound, WriteEffect> onLost(NodeId node) {
      if (node.equals(constants.self()) || !asked.contains(node)) return Step.to(this);
      return constants.plan().isRepeatable()
          ? with(constants.withSilentCandidate()).failed(node, new Refusal.NotReady(NO_COORDINATOR))
          : finish(new Refusal.OutcomeUnknown());
    }

    /**
     * The round waits if there is no other candidate, or if none may repeat the update: the node
     * may still coordinate the write.
     */
    @Override
    public Step<WriteRound, WriteEffect> onSuspected(NodeId node) {
      return candidates.isEmpty() || !constants.plan().isRepeatable()
          ? Step.to(this)
          : onLost(node);
    }

    @Override
    public Step<WriteRound, WriteEffect> onForwardAnswered(NodeId from, WriteOutcome outcome) {
      if (isAnswered || !asked.contains(from)) return Step.to(this);
      if (outcome instanceof WriteOutcome.Refused refused) {
        if (refused.why() instanceof Refusal.WrongTime wrong) return wrongTime(from, wrong);
        boolean isNewest = asked.get(asked.size() - 1).equals(from);
        if (!isNewest || mayTryElsewhere(refused.why())) return failed(from, refused.why());
      }
      return answer(new WriteEffect.Reply(outcome));
    }

    @Override
    public Step<WriteRound, WriteEffect> onTimeout() {
      if (isAnswered) return Step.to(new Finished());
      if (candidates.isEmpty() || !constants.plan().isRepeatable())
        return Step.to(new Coordinating(constants, asked, candidates, false, true));
      return with(constants.withSilentCandidate()).tryNext(new Refusal.NotReady(NO_COORDINATOR));
    }

    @Override
    public Step<WriteRound, WriteEffect> onDeadline() {
      return isAnswered ? Step.to(this) : answer(constants.refusal(new Refusal.TimedOut()));
    }

    /**
     * Asks the node again with the later time, or lets the origin of the write do so. Once there is
     * a second copy, the time is final, and the node counts as one that has rejected the write.
     */
    private Step<WriteRound, WriteEffect> wrongTime(NodeId node, Refusal.WrongTime wrong) {
      WriteIdentity identity = constants.plan().identity();
      if (isAnswered || !asked.contains(node) || identity.isRepeat())
        return failed(node, new Refusal.NotReady(NO_COORDINATOR));
      return switch (identity.attempt()) {
        case FIRST -> {
          WriteIdentity later = identity.correctedTo(wrong.required());
          List<NodeId> again = new ArrayList<>(candidates);
          again.add(0, node);
          yield new Coordinating(constants.with(later), List.of(), again, false, false)
              .askNext(wrong)
              .after(new WriteEffect.ChangeIdentity(later));
        }
        case RELAYED -> finish(wrong);
        case CORRECTED, REPEAT -> Step.to(this);
      };
    }

    private Coordinating with(Constants others) {
      return new Coordinating(others, asked, candidates, isAnswered, hasTimedOut);
    }

    private Step<WriteRound, WriteEffect> finish(Refusal why) {
      return isAnswered ? Step.to(new Finished()) : Step.to(new Finished(), constants.refusal(why));
    }

    /** Ends the round, unless this node was asked to create the version too: it may still do so. */
    private Step<WriteRound, WriteEffect> answer(WriteEffect.Reply reply) {
      if (!asked.contains(constants.self())) return Step.to(new Finished(), reply);
      return Step.to(
          new Coordinating(constants, List.of(constants.self()), List.of(), true, true),
          reply,
          new WriteEffect.StartTimeout());
    }

    /**
     * If a replica cannot tell whether another copy has run, no further candidate is asked: one
     * that knows less would create a second version.
     */
    private Step<WriteRound, WriteEffect> failed(NodeId node, Refusal why) {
      if (!asked.contains(node)) return Step.to(this);
      boolean isNewest = asked.get(asked.size() - 1).equals(node);
      List<NodeId> others = asked.stream().filter(it -> !it.equals(node)).toList();
      if (isAnswered) return Step.to(new Finished());
      List<NodeId> rest = why instanceof Refusal.OutcomeUnknown ? List.of() : candidates;
      Coordinating without = new Coordinating(constants, others, rest, false, hasTimedOut);
      return isNewest ? without.tryNext(why) : Step.to(without);
    }

    /** Even a node that has rejected the write may have it in the log of its store. */
    private Step<WriteRound, WriteEffect> tryNext(Refusal ifNone) {
      WriteIdentity identity = constants.plan().identity();
      WriteIdentity repeat = identity.repeated();
      if (candidates.isEmpty() || !constants.plan().isRepeatable() || repeat.equals(identity))
        return askNext(ifNone);
      return with(constants.with(repeat))
          .askNext(ifNone)
          .after(new WriteEffect.ChangeIdentity(repeat));
    }

    private Step<WriteRound, WriteEffect> askNext(Refusal ifNone) {
      if (candidates.isEmpty()) {
        return asked.isEmpty()
            ? Step.to(new Finished(), constants.refusal(ifNone))
            : Step.to(new Coordinating(constants, asked, candidates, false, true));
      }
      NodeId next = candidates.get(0);
      List<NodeId> allAsked = new ArrayList<>(asked);
      allAsked.add(next);
      WriteEffect effect =
          next.equals(constants.self()) ? constants.createVersion() : new WriteEffect.Forward(next);
      List<NodeId> rest = candidates.subList(1, candidates.size());
      return Step.to(
          new Coordinating(constants, List.copyOf(allAsked), rest, false, false),
          effect,
          new WriteEffect.StartTimeout());
    }

    /** Another replica may store more, or an earlier candidate may still respond. */
    private boolean mayTryElsewhere(Refusal why) {
      return why.isTransient()
          || why instanceof Refusal.ContextOutdated
          || why instanceof Refusal.OutcomeUnknown && constants.plan().isRepeatable();
    }
  }

  /**
   * This node stores the version and sends it to the other replicas or their fallbacks. The client
   * waits.
   */
  record Replicating(Constants constants, ReplicationProgress progress) implements Replication {

    @Override
    public Step<WriteRound, WriteEffect> with(ReplicationProgress next) {
      return new Replicating(constants, next).evaluate();
    }

    /** An earlier candidate responds late: its version counts. */
    @Override
    public Step<WriteRound, WriteEffect> onForwardAnswered(NodeId from, WriteOutcome outcome) {
      return outcome instanceof WriteOutcome.Written ? answer(outcome) : Step.to(this);
    }

    @Override
    public Step<WriteRound, WriteEffect> onDeadline() {
      Step<WriteRound, WriteEffect> completed = new Completing(constants, progress, 0).onDeadline();
      return completed.after(constants.refusal(progress.refusal(progress.tally().shortfall())));
    }

    private Step<WriteRound, WriteEffect> evaluate() {
      return switch (progress.tally().status()) {
        case PENDING -> Step.to(this);
        case REACHED ->
            answer(
                new WriteOutcome.Written(
                    progress.siblings().distinct(),
                    new Context(progress.siblings().context(), constants.self().value())));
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
  sealed interface Replication extends IgnoresInput {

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
    default Step<WriteRound, WriteEffect> onStored(NodeId from) {
      return apply(progress().onStored(from));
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
  sealed interface IgnoresInput extends WriteRound {

    @Override
    default Step<WriteRound, WriteEffect> onVersionCreated(Siblings siblings, Reach reach) {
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
