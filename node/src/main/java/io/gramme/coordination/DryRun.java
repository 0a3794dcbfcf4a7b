package io.gramme.coordination;

import io.gramme.causality.Dot;
import io.gramme.causality.HybridTime;
import io.gramme.causality.Siblings;
import io.gramme.causality.Version;
import io.gramme.causality.VersionVector;
import io.gramme.machine.Step;
import io.gramme.model.NodeId;
import io.gramme.model.Tombstone;
import io.gramme.vnode.RecordRules;
import io.gramme.vnode.VnodeProtocol.Reason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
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
          effects.stream().filter(it -> isDoubtful(it, plan)).findFirst().orElse(effects.peek());
      effects.remove(effect);
      if (effect instanceof ReadEffect.Reply reply)
        return !(reply.outcome() instanceof ReadOutcome.Refused);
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
  private boolean isDoubtful(ReadEffect effect, ReadPlan plan) {
    return effect instanceof ReadEffect.AskFallback
        || effect instanceof ReadEffect.Ask ask
            && !conditions.isVerified(ask.primary(), plan.partition());
  }

  /**
   * Whether a write is acknowledged, whichever node receives it. During a transfer, the outcome can
   * depend on the coordinator, which may be only an old or only a new replica.
   */
  boolean succeeds(WritePlan all) {
    WritePlan plan = all.within(conditions.reachable());
    return plan.primaries().stream()
        .map(receiver -> coordinator(plan, receiver))
        .distinct()
        .allMatch(coordinator -> coordinator.filter(node -> succeeds(plan, node)).isPresent());
  }

  /** A candidate that rejects the write passes it to the next one. */
  private Optional<NodeId> coordinator(WritePlan plan, NodeId receiver) {
    return CoordinatorChoice.candidates(plan, receiver, "", conditions.reachable()).stream()
        .filter(conditions::acceptsWrites)
        .findFirst();
  }

  private boolean succeeds(WritePlan plan, NodeId coordinator) {
    Step<WriteRound, WriteEffect> step =
        WriteRound.begin(plan, coordinator, LIMITS, List.of(coordinator))
            .next()
            .onVersionCreated(VERSION, Reach.of(conditions.reachable()));
    Deque<WriteEffect> effects = new ArrayDeque<>(step.effects());
    while (!effects.isEmpty()) {
      WriteEffect effect = effects.remove();
      if (effect instanceof WriteEffect.Reply reply)
        return reply.outcome() instanceof WriteOutcome.Written;
      if (effect instanceof WriteEffect.Replicate sent) step = respond(step.next(), sent.to());
      else if (effect instanceof WriteEffect.SendHint sent)
        step = respond(step.next(), sent.fallback());
      else continue;
      effects.addAll(step.effects());
    }
    return false;
  }

  private Step<WriteRound, WriteEffect> respond(WriteRound round, NodeId node) {
    return conditions.acceptsWrites(node)
        ? round.onStored(node)
        : round.onRefused(node, Reason.DISK_FULL);
  }
}
