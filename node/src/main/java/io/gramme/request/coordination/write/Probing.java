package io.gramme.request.coordination.write;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import java.util.List;
import java.util.Optional;

/**
 * An increment cannot be sent twice, so it goes to a primary that has just responded. No node has
 * the write yet, and the round may pass over a silent one. Only a failure between that response and
 * the outcome leaves the increment unknown.
 *
 * @param candidates in the order of preference
 * @param probed the number of first candidates that have received a probe
 */
record Probing(Constants constants, List<NodeId> candidates, int probed)
    implements WriteRound.IgnoresInput {

  static Step<WriteRound, WriteEffect> begin(Constants constants, List<NodeId> candidates) {
    return new Probing(constants, candidates, 0).askNext();
  }

  @Override
  public Step<WriteRound, WriteEffect> onProbed(NodeId from) {
    return candidates.contains(from)
        ? Coordinating.beginAt(from, constants, candidates)
        : Step.to(this);
  }

  @Override
  public Optional<NodeId> replaceable(Reach reach) {
    boolean hasNext =
        probed < candidates.size() && constants.isPromptPrimary(candidates.get(probed), reach);
    return hasNext ? Optional.of(candidates.get(probed - 1)) : Optional.empty();
  }

  @Override
  public Step<WriteRound, WriteEffect> onSuspected(NodeId node) {
    return candidates.indexOf(node) == probed - 1 ? askNext() : Step.to(this);
  }

  @Override
  public Step<WriteRound, WriteEffect> onLost(NodeId node) {
    int place = candidates.indexOf(node);
    if (place < 0) return Step.to(this);
    List<NodeId> others = candidates.stream().filter(it -> !it.equals(node)).toList();
    Probing without = new Probing(constants, others, place < probed ? probed - 1 : probed);
    return place == probed - 1 ? without.askNext() : Step.to(without);
  }

  @Override
  public Step<WriteRound, WriteEffect> onTimeout() {
    return askNext();
  }

  @Override
  public Step<WriteRound, WriteEffect> onDeadline() {
    var unwritten = new WriteOutcome.Refused(new Refusal.NotReady(Refusal.NO_COORDINATOR));
    return Step.to(new Finished(), new WriteEffect.Reply(unwritten));
  }

  private Step<WriteRound, WriteEffect> askNext() {
    if (candidates.isEmpty()) return onDeadline();
    if (probed == candidates.size()) return Step.to(this);
    NodeId next = candidates.get(probed);
    if (!constants.needsProbe(next)) return Coordinating.beginAt(next, constants, candidates);
    return Step.to(
        new Probing(constants, candidates, probed + 1),
        new WriteEffect.Probe(next),
        new WriteEffect.StartTimeout());
  }
}
