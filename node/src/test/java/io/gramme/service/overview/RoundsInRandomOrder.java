package io.gramme.service.overview;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.read.ReadEffect;
import io.gramme.request.coordination.read.ReadRound;
import io.gramme.request.coordination.write.CoordinatorChoice;
import io.gramme.request.coordination.write.WriteEffect;
import io.gramme.request.coordination.write.WriteRound;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Runs requests as a client sends them: to any running node, which forwards writes. The responses
 * of the replicas arrive in a random order.
 *
 * @param full the running nodes that reject writes and hints before they begin
 * @param failing those on whose disk they fail
 */
record RoundsInRandomOrder(
    List<NodeId> running, Set<NodeId> full, Set<NodeId> failing, Random random) {

  private static final RecordRules RULES = new RecordRules(20, 5, 1_000);
  private static final Siblings MILK =
      Siblings.of(
          new Version(
              new Dot(1, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, Value.text("milk")));

  ReadOutcome read(ReadPlan plan, Predicate<NodeId> storesKey, Predicate<NodeId> isVerified) {
    Step<ReadRound, ReadEffect> step =
        ReadRound.begin(plan.within(reach().reachable()), reach(), anyNode());
    List<ReadEffect> open = new ArrayList<>(step.effects());
    while (true) {
      List<ReadEffect> first = open.stream().filter(it -> isDoubtful(it, isVerified)).toList();
      List<ReadEffect> choice = first.isEmpty() ? open : first;
      ReadEffect effect = choice.get(random.nextInt(choice.size()));
      open.remove(effect);
      if (effect instanceof ReadEffect.Reply reply) return reply.outcome();
      if (effect instanceof ReadEffect.AskFallback ask) {
        step = step.next().onAnswer(ask.fallback(), Siblings.NONE, false);
      } else {
        NodeId node;
        if (effect instanceof ReadEffect.Ask ask) node = ask.primary();
        else if (effect instanceof ReadEffect.AskForDigest ask) node = ask.primary();
        else continue;
        step =
            step.next()
                .onAnswer(node, storesKey.test(node) ? MILK : Siblings.NONE, isVerified.test(node));
      }
      open.addAll(step.effects());
    }
  }

  /** With {@code basic_quorum}, a read may fail only if these nodes respond before the others. */
  private static boolean isDoubtful(ReadEffect effect, Predicate<NodeId> isVerified) {
    if (effect instanceof ReadEffect.Ask ask) return !isVerified.test(ask.primary());
    if (effect instanceof ReadEffect.AskForDigest ask) return !isVerified.test(ask.primary());
    return effect instanceof ReadEffect.AskFallback;
  }

  WriteOutcome write(WritePlan all, NodeId node) {
    WritePlan plan = all.within(reach().reachable());
    return write(plan, node, CoordinatorChoice.candidates(plan, node, "", reach().reachable()));
  }

  private WriteOutcome write(WritePlan plan, NodeId self, List<NodeId> candidates) {
    var constants = new WriteRound.Constants(plan, self, RULES, failing.contains(self));
    Step<WriteRound, WriteEffect> step = WriteRound.begin(constants, candidates);
    List<WriteEffect> open = new ArrayList<>(step.effects());
    while (true) {
      WriteEffect effect = open.remove(random.nextInt(open.size()));
      if (effect instanceof WriteEffect.Reply reply) return reply.outcome();
      step = respond(step.next(), effect, plan, self);
      open.addAll(step.effects());
    }
  }

  private Step<WriteRound, WriteEffect> respond(
      WriteRound round, WriteEffect effect, WritePlan plan, NodeId self) {
    if (effect instanceof WriteEffect.Probe probe) return round.onProbed(probe.to());
    if (effect instanceof WriteEffect.Forward sent)
      return round.onForwardAnswered(sent.to(), write(plan, sent.to(), List.of(sent.to())));
    if (effect instanceof WriteEffect.CreateVersion
        || effect instanceof WriteEffect.CreateHintedVersion)
      return full.contains(self) || failing.contains(self)
          ? round.onVersionRefused(failing.contains(self) ? Reason.STORE_FAILED : Reason.DISK_FULL)
          : round.onVersionCreated(MILK, reach());
    if (effect instanceof WriteEffect.Replicate sent) return store(round, sent.to());
    if (effect instanceof WriteEffect.SendHint sent) return store(round, sent.fallback());
    if (effect instanceof WriteEffect.StoreLocalHint) return store(round, self);
    return Step.to(round);
  }

  private Step<WriteRound, WriteEffect> store(WriteRound round, NodeId node) {
    if (failing.contains(node)) return round.onRefused(node, Reason.STORE_FAILED);
    return full.contains(node) ? round.onRefused(node, Reason.DISK_FULL) : round.onStored(node);
  }

  private Reach reach() {
    return Reach.of(Set.copyOf(running));
  }

  private NodeId anyNode() {
    return running.get(random.nextInt(running.size()));
  }
}
