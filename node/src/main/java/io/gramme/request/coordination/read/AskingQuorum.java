package io.gramme.request.coordination.read;

import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of a {@link ReadRound} of a batch, which has asked only as many primaries as its quorum
 * needs. It withholds the requests to the others until an answer differs, fails or is late.
 *
 * <p>The ordinary round decides about the reply. For that round, a withheld request is a slow one,
 * so each result is one that a single read can have.
 *
 * @param round the ordinary round, which counts all primaries as asked
 * @param asked the primaries of the quorum
 * @param withheld the requests to the other primaries; at least one
 */
public record AskingQuorum(ReadRound.Gathering round, List<NodeId> asked, List<ReadEffect> withheld)
    implements ReadRound {

  /**
   * The first candidates that form a quorum. Empty if the read must ask all primaries: it awaits a
   * token, it has two groups, a primary is unreachable, or it could omit none.
   *
   * @param candidates primaries, in the order of preference
   */
  public static List<NodeId> select(ReadPlan plan, Reach reach, List<NodeId> candidates) {
    boolean isUsual =
        plan.awaited().isNone()
            && plan.replicas().groups().size() == 1
            && reach.reachable().containsAll(plan.primaries());
    int required = 1;
    for (Tally.Need need : plan.needs()) required = Math.max(required, need.required());
    return isUsual && required < plan.primaries().size() && required <= candidates.size()
        ? candidates.subList(0, required)
        : List.of();
  }

  /**
   * Asks a quorum of {@link #select}.
   *
   * @param hasRoom whether its first primary returns a large value, and not a digest
   */
  public static Step<ReadRound, ReadEffect> begin(
      ReadPlan plan, Reach reach, List<NodeId> quorum, boolean hasRoom) {
    DigestReads digests = hasRoom ? DigestReads.exceptFrom(quorum.get(0)) : DigestReads.ALL;
    Step<ReadProgress, ReadEffect> all = ReadProgress.begin(plan, reach, digests);
    List<ReadEffect> sent = new ArrayList<>(quorum.size());
    List<ReadEffect> withheld = new ArrayList<>(plan.primaries().size() - quorum.size());
    // All primaries are reachable, so there is one request for each slot.
    for (int slot = 0; slot < plan.primaries().size(); slot++)
      (quorum.contains(plan.primaries().get(slot)) ? sent : withheld).add(all.effects().get(slot));
    return Step.to(new AskingQuorum(new Gathering(all.next()), quorum, withheld), sent);
  }

  @Override
  public Step<ReadRound, ReadEffect> onAnswer(NodeId from, Siblings found, boolean isVerified) {
    Step<ReadRound, ReadEffect> step = round.onAnswer(from, found, isVerified);
    return isVerified || !found.isEmpty() ? evaluate(step) : askOthers(step);
  }

  @Override
  public Step<ReadRound, ReadEffect> onDigest(NodeId from, long digest) {
    return evaluate(round.onDigest(from, digest));
  }

  @Override
  public Step<ReadRound, ReadEffect> onFailure(NodeId from) {
    return askOthers(round.onFailure(from));
  }

  @Override
  public Step<ReadRound, ReadEffect> onSuspected(NodeId node) {
    return askOthers(round.onSuspected(node));
  }

  @Override
  public Step<ReadRound, ReadEffect> onMemoryLimit(NodeId from, Refusal why) {
    return askOthers(round.onMemoryLimit(from, why));
  }

  @Override
  public Step<ReadRound, ReadEffect> onRingChanged(NodeId from) {
    return askOthers(round.onRingChanged(from));
  }

  @Override
  public Step<ReadRound, ReadEffect> onTimeout() {
    return askOthers(round.onTimeout());
  }

  @Override
  public Step<ReadRound, ReadEffect> onDeadline() {
    return round.onDeadline();
  }

  /** The quorum has had its time, which is shorter than the replica timeout. */
  public Step<ReadRound, ReadEffect> onOverdue() {
    return askOthers(Step.to(round));
  }

  /** Ends the round if the client has its reply, and no primary of the quorum needs a repair. */
  private Step<ReadRound, ReadEffect> evaluate(Step<ReadRound, ReadEffect> step) {
    if (step.next() instanceof Gathering it && it.progress().answers().size() < asked.size())
      return Step.to(new AskingQuorum(it, asked, withheld), step.effects());
    boolean isUnanimous =
        step.next() instanceof Repairing repairing
            && repairing.progress().answers().size() == asked.size()
            && repairing.onDeadline().effects().isEmpty();
    return isUnanimous ? Step.to(new Finished(), step.effects()) : askOthers(step);
  }

  private Step<ReadRound, ReadEffect> askOthers(Step<ReadRound, ReadEffect> step) {
    if (step.next() instanceof Finished) return step;
    return Step.<ReadRound, ReadEffect>to(round, withheld).and(before -> step);
  }
}
