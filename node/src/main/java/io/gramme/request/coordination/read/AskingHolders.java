package io.gramme.request.coordination.read;

import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The state of a {@link ReadRound} before it asks the primaries, if its token is old and names
 * fallbacks. It finds out whether they still store hints for the key.
 *
 * <p>A hint is removed only after a primary has synced it. If the holders have none, primaries that
 * are asked afterwards therefore return the version, unless it was reaped. In the other order, the
 * hint could move between both answers.
 *
 * @param awaited holders that have not answered; at least one
 * @param gather begins the read itself
 */
record AskingHolders(
    ReadPlan plan,
    Reach reach,
    List<NodeId> awaited,
    BiFunction<ReadPlan, Reach, Step<ReadRound, ReadEffect>> gather)
    implements ReadRound {

  static Step<ReadRound, ReadEffect> begin(
      ReadPlan plan, Reach reach, BiFunction<ReadPlan, Reach, Step<ReadRound, ReadEffect>> gather) {
    List<NodeId> holders = plan.awaited().holders();
    if (!reach.reachable().containsAll(holders)) return gather.apply(plan, reach);
    return Step.to(
        new AskingHolders(plan, reach, holders, gather),
        holders.stream().<ReadEffect>map(ReadEffect.AskForToken::new).toList());
  }

  @Override
  public Step<ReadRound, ReadEffect> onAnswer(NodeId from, Siblings found, boolean isVerified) {
    if (!found.isEmpty()) return gather.apply(plan, reach);
    List<NodeId> others = awaited.stream().filter(it -> !it.equals(from)).toList();
    if (!others.isEmpty()) return Step.to(new AskingHolders(plan, reach, others, gather));
    return gather.apply(plan.awaiting(plan.awaited().withoutHolders()), reach);
  }

  @Override
  public Step<ReadRound, ReadEffect> onDigest(NodeId from, long digest) {
    return gather.apply(plan, reach);
  }

  @Override
  public Step<ReadRound, ReadEffect> onFailure(NodeId from) {
    return without(from, reach.without(from));
  }

  @Override
  public Step<ReadRound, ReadEffect> onSuspected(NodeId node) {
    return without(node, reach.suspecting(node));
  }

  private Step<ReadRound, ReadEffect> without(NodeId node, Reach smaller) {
    return awaited.contains(node)
        ? gather.apply(plan, smaller)
        : Step.to(new AskingHolders(plan, smaller, awaited, gather));
  }

  @Override
  public Step<ReadRound, ReadEffect> onMemoryLimit(NodeId from, Refusal why) {
    return gather.apply(plan, reach);
  }

  /** Only primaries check the ring stamp. */
  @Override
  public Step<ReadRound, ReadEffect> onRingChanged(NodeId from) {
    return onFailure(from);
  }

  @Override
  public Step<ReadRound, ReadEffect> onTimeout() {
    return gather.apply(plan, reach).and(ReadRound::onTimeout);
  }

  @Override
  public Step<ReadRound, ReadEffect> onDeadline() {
    Refusal why = new Refusal.TokenUnsatisfied(awaited);
    return Step.to(new Finished(), new ReadEffect.Reply(new ReadOutcome.Refused(why)));
  }
}
