package io.gramme.request.coordination.write;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.write.WriteRound.Completing;
import io.gramme.request.coordination.write.WriteRound.Constants;
import io.gramme.request.coordination.write.WriteRound.Finished;
import io.gramme.request.coordination.write.WriteRound.Replicating;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * No node has reported that it created the version.
 *
 * @param asked nodes that may still report it, the latest last; includes this node if it was asked
 * @param candidates nodes that were not asked yet, in the order of preference
 * @param isAnswered whether the client has its response
 * @param hasTimedOut whether the timeout has passed since the last request
 * @param hasSilentCandidate whether the round has passed over a node that may create the version
 */
record Coordinating(
    Constants constants,
    List<NodeId> asked,
    List<NodeId> candidates,
    boolean isAnswered,
    boolean hasTimedOut,
    boolean hasSilentCandidate)
    implements WriteRound.IgnoresInput {

  static Step<WriteRound, WriteEffect> begin(Constants constants, List<NodeId> candidates) {
    return new Coordinating(constants, List.of(), candidates, false, false, false)
        .askNext(new Refusal.NotReady(Refusal.NO_COORDINATOR));
  }

  /** Asks one of the candidates without a probe. */
  static Step<WriteRound, WriteEffect> beginAt(
      NodeId first, Constants constants, List<NodeId> candidates) {
    return new Coordinating(constants, List.of(), candidates, false, false, false)
        .ask(first, candidates.stream().filter(it -> !it.equals(first)).toList());
  }

  @Override
  public Optional<NodeId> replaceable(Reach reach) {
    boolean hasNext = !candidates.isEmpty() && constants.isPromptPrimary(candidates.get(0), reach);
    return hasNext && constants.plan().isRepeatable()
        ? Optional.of(asked.get(asked.size() - 1))
        : Optional.empty();
  }

  /** Once the client has its response, nothing waits for the replication. */
  @Override
  public Step<WriteRound, WriteEffect> onVersionQueued(Siblings siblings, Reach reach) {
    if (isAnswered || !asked.contains(constants.self())) return Step.to(this);
    var begun = ReplicationProgress.begin(constants.plan(), constants.self(), siblings, reach);
    return replicating(
        begun,
        constants.plan().needsSyncOfCoordinator()
            ? Step.to(new SyncingAlone(this, begun.next()))
            : new Replicating(constants, begun.next()).evaluate());
  }

  @Override
  public Step<WriteRound, WriteEffect> onVersionCreated(Siblings siblings, Reach reach) {
    if (!asked.contains(constants.self())) return Step.to(this);
    var begun = ReplicationProgress.begin(constants.plan(), constants.self(), siblings, reach);
    ReplicationProgress stored = begun.next().onOwnWriteStored().next();
    return replicating(
        begun,
        isAnswered
            ? Completing.with(constants, stored)
            : new Replicating(constants, stored).evaluate());
  }

  private Step<WriteRound, WriteEffect> replicating(
      Step<ReplicationProgress, WriteEffect> begun, Step<WriteRound, WriteEffect> next) {
    List<WriteEffect> effects = new ArrayList<>(begun.effects());
    if (hasTimedOut) effects.add(new WriteEffect.StartTimeout());
    effects.addAll(next.effects());
    return Step.to(next.next(), effects);
  }

  @Override
  public Step<WriteRound, WriteEffect> onVersionRefused(Reason why) {
    // The log of the store may contain the version although the write failed.
    if (why == Reason.STORE_FAILED && !constants.plan().isRepeatable())
      return finish(new Refusal.FailedOnDisk());
    Refusal refusal = Refusal.of(why, constants.rules());
    return mayTryElsewhere(refusal) ? failed(constants.self(), refusal) : finish(refusal);
  }

  @Override
  public Step<WriteRound, WriteEffect> onLaterVersion(HybridTime required) {
    return wrongTime(constants.self(), new Refusal.WrongTime(required));
  }

  @Override
  public Step<WriteRound, WriteEffect> onLost(NodeId node) {
    if (node.equals(constants.self()) || !asked.contains(node)) return Step.to(this);
    return constants.plan().isRepeatable()
        ? withSilentCandidate().failed(node, new Refusal.NotReady(Refusal.NO_COORDINATOR))
        : finish(new Refusal.OutcomeUnknown());
  }

  /**
   * The round waits if there is no other candidate, or if none may repeat the update: the node may
   * still coordinate the write.
   */
  @Override
  public Step<WriteRound, WriteEffect> onSuspected(NodeId node) {
    return candidates.isEmpty() || !constants.plan().isRepeatable() ? Step.to(this) : onLost(node);
  }

  @Override
  public Step<WriteRound, WriteEffect> onForwardAnswered(NodeId from, WriteOutcome outcome) {
    if (isAnswered || !asked.contains(from)) return Step.to(this);
    boolean isNewest = asked.get(asked.size() - 1).equals(from);
    // A first copy may have lost against its own twin, which only a repeat takes into account.
    if (!isNewest && outcome instanceof WriteOutcome.Written it && it.raiseTo().isPresent())
      return failed(from, new Refusal.OutcomeUnknown());
    if (outcome instanceof WriteOutcome.Refused refused) {
      if (refused.why() instanceof Refusal.WrongTime wrong) return wrongTime(from, wrong);
      if (!isNewest || mayTryElsewhere(refused.why())) return failed(from, refused.why());
    }
    return answer(new WriteEffect.Reply(outcome));
  }

  @Override
  public Step<WriteRound, WriteEffect> onTimeout() {
    if (isAnswered) return Step.to(new Finished());
    if (candidates.isEmpty() || !constants.plan().isRepeatable()) return Step.to(timedOut());
    return withSilentCandidate().tryNext(new Refusal.NotReady(Refusal.NO_COORDINATOR));
  }

  @Override
  public Step<WriteRound, WriteEffect> onDeadline() {
    return isAnswered ? Step.to(this) : answer(refusal(new Refusal.TimedOut()));
  }

  /**
   * Asks the node again with the later time, or lets the origin of the write do so. Once there is a
   * second copy, the time is final, and the node counts as one that has rejected the write.
   */
  private Step<WriteRound, WriteEffect> wrongTime(NodeId node, Refusal.WrongTime wrong) {
    WriteIdentity identity = constants.plan().identity();
    if (isAnswered || !asked.contains(node) || identity.isRepeat())
      return failed(node, new Refusal.NotReady(Refusal.NO_COORDINATOR));
    if (!identity.isCorrectable()) return Step.to(this);
    if (identity.attempt() == WriteIdentity.Attempt.RELAYED) return finish(wrong);
    WriteIdentity later = identity.correctedTo(wrong.required());
    List<NodeId> again = new ArrayList<>(candidates);
    again.add(0, node);
    return with(later)
        .with(List.of(), again)
        .askNext(wrong)
        .after(new WriteEffect.ChangeIdentity(later));
  }

  private Step<WriteRound, WriteEffect> finish(Refusal why) {
    return isAnswered ? Step.to(new Finished()) : Step.to(new Finished(), refusal(why));
  }

  /** Ends the round, unless this node was asked to create the version too: it may still do so. */
  private Step<WriteRound, WriteEffect> answer(WriteEffect.Reply reply) {
    if (!asked.contains(constants.self())) return Step.to(new Finished(), reply);
    return Step.to(
        new Coordinating(
            constants, List.of(constants.self()), List.of(), true, true, hasSilentCandidate),
        reply,
        new WriteEffect.StartTimeout());
  }

  /**
   * If a replica cannot tell whether another copy has run, no further candidate is asked: one that
   * knows less would create a second version.
   */
  private Step<WriteRound, WriteEffect> failed(NodeId node, Refusal why) {
    if (!asked.contains(node)) return Step.to(this);
    boolean isNewest = asked.get(asked.size() - 1).equals(node);
    List<NodeId> others = asked.stream().filter(it -> !it.equals(node)).toList();
    if (isAnswered) return Step.to(new Finished());
    List<NodeId> rest = why instanceof Refusal.OutcomeUnknown ? List.of() : candidates;
    Coordinating without = with(others, rest);
    return isNewest ? without.tryNext(why) : Step.to(without);
  }

  /** Even a node that has rejected the write may have it in the log of its store. */
  private Step<WriteRound, WriteEffect> tryNext(Refusal ifNone) {
    WriteIdentity identity = constants.plan().identity();
    WriteIdentity repeat = identity.repeated();
    if (candidates.isEmpty() || !constants.plan().isRepeatable() || repeat.equals(identity))
      return askNext(ifNone);
    return with(repeat).askNext(ifNone).after(new WriteEffect.ChangeIdentity(repeat));
  }

  private Step<WriteRound, WriteEffect> askNext(Refusal ifNone) {
    if (candidates.isEmpty()) {
      return asked.isEmpty() ? Step.to(new Finished(), refusal(ifNone)) : Step.to(timedOut());
    }
    NodeId next = candidates.get(0);
    return candidates.size() > 1 && constants.needsProbe(next)
        ? Probing.begin(constants, candidates)
        : ask(next, candidates.subList(1, candidates.size()));
  }

  private Step<WriteRound, WriteEffect> ask(NodeId next, List<NodeId> rest) {
    if (next.equals(constants.self()) && constants.avoidsOwnDisk())
      return with(asked, rest).askNext(new Refusal.DiskError(Refusal.DiskError.Kind.FAILING));
    List<NodeId> allAsked = new ArrayList<>(asked);
    allAsked.add(next);
    WriteEffect effect =
        next.equals(constants.self()) ? constants.createVersion() : new WriteEffect.Forward(next);
    return Step.to(
        new Coordinating(constants, List.copyOf(allAsked), rest, false, false, hasSilentCandidate),
        effect,
        new WriteEffect.StartTimeout());
  }

  /** Another replica may store more, or an earlier candidate may still respond. */
  private boolean mayTryElsewhere(Refusal why) {
    return why.isTransient()
        || why instanceof Refusal.ContextOutdated
        || why instanceof Refusal.OutcomeUnknown && constants.plan().isRepeatable();
  }

  /** A client begins anew after an overload, so that must mean that nothing was written. */
  private WriteEffect.Reply refusal(Refusal why) {
    boolean isUncertain = hasSilentCandidate && why.isTransient();
    return new WriteEffect.Reply(
        new WriteOutcome.Refused(isUncertain ? new Refusal.NotReady(Refusal.NO_COORDINATOR) : why));
  }

  private Coordinating with(WriteIdentity identity) {
    return new Coordinating(
        constants.with(identity), asked, candidates, isAnswered, hasTimedOut, hasSilentCandidate);
  }

  private Coordinating with(List<NodeId> nowAsked, List<NodeId> notAsked) {
    return new Coordinating(
        constants, nowAsked, notAsked, isAnswered, hasTimedOut, hasSilentCandidate);
  }

  private Coordinating withSilentCandidate() {
    return new Coordinating(constants, asked, candidates, isAnswered, hasTimedOut, true);
  }

  private Coordinating timedOut() {
    return new Coordinating(constants, asked, candidates, isAnswered, true, hasSilentCandidate);
  }
}
