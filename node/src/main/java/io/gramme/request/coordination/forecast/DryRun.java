package io.gramme.request.coordination.forecast;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.read.ReadEffect;
import io.gramme.request.coordination.read.ReadRound;
import io.gramme.request.coordination.write.CoordinatorChoice;
import io.gramme.request.coordination.write.WriteEffect;
import io.gramme.request.coordination.write.WriteRound;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Runs the round of a request without messages. Each node responds at once, as its condition
 * demands, and no fallback has a hint.
 */
record DryRun(NodeConditions conditions) {

  private static final Siblings VERSION =
      Siblings.of(
          new Version(new Dot(1, 1), HybridTime.ZERO, VersionVector.EMPTY, new Tombstone()));

  /** Rounds need the limits only for the text of a refusal. */
  private static final RecordRules LIMITS = new RecordRules(1, 1, 1);

  /** All orders of five nodes that reject a write. Of more nodes, only some orders are run. */
  private static final int ENOUGH_ORDERS = 120;

  /**
   * Whether a read returns a value or "not found".
   *
   * @param storesKey whether a primary stores the key
   */
  boolean succeeds(ReadPlan plan, Predicate<NodeId> storesKey) {
    Step<ReadRound, ReadEffect> step =
        ReadRound.begin(plan.within(conditions.reachable()), conditions.reachable());
    Deque<ReadEffect> effects = new ArrayDeque<>(step.effects());
    while (!effects.isEmpty()) {
      ReadEffect effect =
          effects.stream().filter(it -> isUncounted(it, plan)).findFirst().orElse(effects.peek());
      effects.remove(effect);
      if (effect instanceof ReadEffect.Reply reply)
        return reply.outcome() instanceof ReadOutcome.Found
            || reply.outcome() instanceof ReadOutcome.NotFound;
      if (effect instanceof ReadEffect.Ask ask) {
        NodeId node = ask.primary();
        Siblings found = storesKey.test(node) ? VERSION : Siblings.NONE;
        step = step.next().onAnswer(node, found, conditions.isVerified(node, plan.partition()));
      } else if (effect instanceof ReadEffect.AskFallback ask) {
        step = step.next().onAnswer(ask.fallback(), Siblings.NONE, false);
      } else {
        continue;
      }
      effects.addAll(step.effects());
    }
    return false;
  }

  /**
   * Whether the "not found" of the asked node does not count. Such nodes respond first, which is
   * the worst order: with {@code basic_quorum}, a majority that is faster would end the read
   * before.
   */
  private boolean isUncounted(ReadEffect effect, ReadPlan plan) {
    return effect instanceof ReadEffect.AskFallback
        || effect instanceof ReadEffect.Ask ask
            && !conditions.isVerified(ask.primary(), plan.partition());
  }

  /**
   * Whether a write is acknowledged. A candidate that rejects it passes it to the next one. All
   * primaries that accept it lead to the same outcome.
   */
  boolean succeeds(WritePlan all) {
    WritePlan plan = all.within(conditions.reachable());
    NodeId receiver = plan.primaries().get(0);
    return CoordinatorChoice.candidates(plan, receiver, "", conditions.reachable()).stream()
        .filter(conditions::acceptsWrites)
        .findFirst()
        .filter(coordinator -> succeeds(plan, coordinator))
        .isPresent();
  }

  private boolean succeeds(WritePlan plan, NodeId coordinator) {
    // The coordinator accepts writes, so no outcome depends on the time of its sync.
    Step<WriteRound, WriteEffect> step =
        WriteRound.begin(plan, coordinator, LIMITS, List.of(coordinator))
            .next()
            .onVersionCreated(VERSION, Reach.of(conditions.reachable()));
    return outcomes(step, List.of()).stream().allMatch(WriteOutcome.Written.class::isInstance);
  }

  /**
   * The outcomes of a write for the orders in which nodes can reject it. The order matters: the
   * first to reject gets the next fallback, which then counts only for that node's replica set.
   *
   * @param rejecting the nodes that were asked before this step, and have not rejected yet
   */
  private List<WriteOutcome> outcomes(Step<WriteRound, WriteEffect> step, List<NodeId> rejecting) {
    List<NodeId> open = new ArrayList<>(rejecting);
    WriteRound round = step.next();
    Deque<WriteEffect> effects = new ArrayDeque<>(step.effects());
    while (!effects.isEmpty()) {
      WriteEffect effect = effects.remove();
      NodeId node;
      if (effect instanceof WriteEffect.Reply reply) return List.of(reply.outcome());
      if (effect instanceof WriteEffect.Replicate sent) node = sent.to();
      else if (effect instanceof WriteEffect.SendHint sent) node = sent.fallback();
      else continue;
      if (conditions.acceptsWrites(node)) {
        Step<WriteRound, WriteEffect> stored = round.onStored(node);
        round = stored.next();
        effects.addAll(stored.effects());
      } else {
        open.add(node);
      }
    }
    if (open.isEmpty()) return List.of(new WriteOutcome.Refused(new Refusal.TimedOut()));
    List<WriteOutcome> outcomes = new ArrayList<>();
    for (int i = 0; i < open.size() && outcomes.size() < ENOUGH_ORDERS; i++) {
      List<NodeId> others = new ArrayList<>(open);
      outcomes.addAll(outcomes(round.onRefused(others.remove(i), Reason.DISK_FULL), others));
    }
    return outcomes;
  }
}
