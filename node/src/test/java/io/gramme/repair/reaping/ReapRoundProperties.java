package io.gramme.repair.reaping;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.machine.Step;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.repair.reaping.ReapEffect.AwaitMark;
import io.gramme.repair.reaping.ReapEffect.Confirm;
import io.gramme.repair.reaping.ReapEffect.CountHints;
import io.gramme.repair.reaping.ReapEffect.ReadRoots;
import io.gramme.repair.reaping.ReapEffect.Reap;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Rounds whose requests and replies are late, repeated or lost. */
class ReapRoundProperties {

  @Property(tries = 2_000)
  void reapsOnlyTombstonesThatAllPrimariesHaveConfirmed(@ForAll long seed) {
    Random random = new Random(seed);
    List<NodeId> ring = new ArrayList<>();
    for (int i = 0; i < 1 + random.nextInt(5); i++) ring.add(new NodeId("n" + i));
    List<DeletedKey> tombstones = new ArrayList<>();
    for (int i = 0; i < 1 + random.nextInt(4); i++)
      tombstones.add(
          new DeletedKey(new LeafEntry(Key.of("b", "k" + i), i + 1), 1 + random.nextInt(4)));
    ReapPlan plan = new ReapPlan(ring, List.of(), tombstones);
    Set<NodeId> reachable = new HashSet<>(ring);
    if (random.nextInt(10) == 0) reachable.remove(ring.get(random.nextInt(ring.size())));
    run(random, plan, reachable);
  }

  private static void run(Random random, ReapPlan plan, Set<NodeId> reachable) {
    Set<NodeId> hintless = new HashSet<>();
    Set<NodeId> spare = new HashSet<>();
    Set<List<Object>> confirmed = new HashSet<>();
    Set<List<Object>> marked = new HashSet<>();
    List<ReapEffect> open = new ArrayList<>();
    Step<ReapRound, ReapEffect> step = ReapRound.begin(plan, reachable);
    open.addAll(step.effects());
    ReapRound round = step.next();
    for (int i = 0; i < 200; i++) {
      if (open.isEmpty() || random.nextInt(30) == 0) {
        step = round.onDeadline();
      } else {
        int at = random.nextInt(open.size());
        ReapEffect effect = random.nextInt(10) == 0 ? open.get(at) : open.remove(at);
        if (effect instanceof ReadRoots ask)
          step = onRootsRead(random, round, plan, ask.member(), spare);
        else if (effect instanceof AwaitMark) step = round.onMarked();
        else step = answered(random, round, plan, effect, hintless, confirmed);
      }
      round = step.next();
      for (ReapEffect effect : step.effects()) {
        if (effect instanceof AwaitMark) marked.addAll(confirmed);
        if (!(effect instanceof Reap reap)) continue;
        assertThat(reachable).containsAll(plan.preference());
        assertThat(hintless).containsAll(plan.preference());
        assertThat(spare).containsAll(plan.preference());
        for (LeafEntry entry : reap.entries())
          for (NodeId primary : primaries(plan, entry))
            assertThat(marked).contains(List.of(primary, entry));
      }
      open.addAll(step.effects());
    }
  }

  private static List<NodeId> primaries(ReapPlan plan, LeafEntry entry) {
    int replicas =
        plan.tombstones().stream()
            .filter(each -> each.entry().equals(entry))
            .mapToInt(DeletedKey::replicas)
            .findFirst()
            .orElseThrow();
    return plan.preference().subList(0, Math.min(replicas, plan.preference().size()));
  }

  private static Step<ReapRound, ReapEffect> onRootsRead(
      Random random, ReapRound round, ReapPlan plan, NodeId member, Set<NodeId> spare) {
    int position = plan.preference().indexOf(member);
    int replicas = random.nextInt(30) == 0 ? position : position + 1 + random.nextInt(3);
    if (replicas > position || replicas == 0) spare.add(member);
    return round.onRoots(member, replicas == 0 ? Set.of() : Set.of(replicas));
  }

  private static Step<ReapRound, ReapEffect> answered(
      Random random,
      ReapRound round,
      ReapPlan plan,
      ReapEffect effect,
      Set<NodeId> hintless,
      Set<List<Object>> confirmed) {
    if (effect instanceof CountHints ask) {
      if (random.nextInt(30) == 0) return round.onFailure(ask.member());
      long hints = random.nextInt(30) == 0 ? 1 : 0;
      if (hints == 0) hintless.add(ask.member());
      return round.onHints(ask.member(), hints);
    }
    if (effect instanceof Confirm ask) {
      if (random.nextInt(10) == 0) return round.onFailure(ask.member());
      List<LeafEntry> held = new ArrayList<>(ask.entries());
      held.removeIf(entry -> random.nextInt(10) == 0);
      held.forEach(entry -> confirmed.add(List.of(ask.member(), entry)));
      return round.onConfirmed(ask.member(), held);
    }
    if (effect instanceof ReapEffect.Compare) return round.onCompared(plan.tombstones());
    return effect instanceof Reap ask ? round.onReaped(ask.primary()) : Step.to(round);
  }
}
