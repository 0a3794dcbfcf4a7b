package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.RingRules.Accept;
import io.gramme.cluster.ringstate.RingRules.Decision;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanInputs;
import io.gramme.core.ring.plan.PlanProblem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Nodes die at any point of a ring change. The operator's commands go through the real rules. */
@CoreRule
class LostMemberProperties {

  private static final int PARTITIONS = 32;
  private static final int REPLICAS = 3;
  private static final RingRules RULES = new RingRules(descriptor(ANN, 1));

  @Property(tries = 200)
  void removalOfLostNodesLeavesNoTransferThatWaitsForThem(@ForAll long seed) {
    Random random = new Random(seed);
    OperatedRing ring = new OperatedRing(4 + random.nextInt(3));
    for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
      ring.stageAnyChange(random);
      ring.commit();
      ring.advanceSomeTransfers(random);
    }
    Ring before = ring.now();
    List<NodeId> others = ring.others(before.participants(), random);
    ring.lost.addAll(others.subList(0, Math.min(others.size(), 1 + random.nextInt(2))));
    for (NodeId node : ring.lost) ring.stage(new Change.ForceRemove(node));
    ring.commit();

    Ring after = ring.now();
    assertThat(after.participants()).doesNotContainAnyElementsOf(ring.lost);
    assertThat(after.awaited(REPLICAS)).doesNotContainAnyElementsOf(ring.lost);
    for (int p = 0; p < PARTITIONS; p++) {
      // Each acknowledged write has a quorum in the first group.
      List<NodeId> surviving = new ArrayList<>(before.groups(p, REPLICAS).get(0));
      surviving.removeAll(ring.lost);
      assertThat(after.replicaNodes(p, REPLICAS)).as("partition %d", p).containsAll(surviving);
      assertThat(after.participants()).as("partition %d", p).containsAll(surviving);
    }
  }

  @Example
  void rejectsOtherChangesOfLeavingNodeAndNamesRemoval() {
    OperatedRing ring = new OperatedRing(4);
    ring.stage(new Change.Leave(BOB));
    ring.commit();
    assertThat(ring.now().awaited(REPLICAS)).contains(BOB);
    assertThat(RULES.stage(ring.state, new Change.Leave(BOB), 1))
        .isEqualTo(
            RingRules.Refuse.because(
                "node bob is leaving already. If it is lost, use force-remove bob"));
  }

  @Example
  void removesLostMemberWhenNoOtherChangeHasRoom() {
    OperatedRing ring = new OperatedRing(6);
    Random random = new Random(1);
    for (int changes = 0; ; changes++) {
      assertThat(changes).isLessThan(1_000);
      ring.stageJoin();
      if (ring.plan().problems().stream()
          .anyMatch(problem -> problem.kind() == PlanProblem.Kind.TOO_MANY_UNDER_WAY)) break;
      ring.commit();
      ring.settleAllButOnePartitionOfEachChange(random);
    }
    ring.apply(RULES.clear(ring.state, 1));
    ring.lost.add(BOB);
    ring.stage(new Change.ForceRemove(BOB));
    ring.commit();
    assertThat(ring.now().participants()).doesNotContain(BOB);
  }

  /** The ring state of ann, which never leaves. */
  private static final class OperatedRing {

    private final Set<NodeId> lost = new HashSet<>();
    private RingState state = RingState.BLANK;
    private int newNodes;

    OperatedRing(int members) {
      List<NodeDescriptor> nodes = new ArrayList<>(List.of(descriptor(ANN, 1), descriptor(BOB, 1)));
      while (nodes.size() < members) nodes.add(newNode());
      apply(RULES.create(state, nodes, PARTITIONS, REPLICAS));
    }

    Ring now() {
      return state.ring().orElseThrow();
    }

    List<NodeId> others(Set<NodeId> nodes, Random random) {
      List<NodeId> others = new ArrayList<>(nodes.stream().sorted().toList());
      others.remove(ANN);
      Collections.shuffle(others, random);
      return others;
    }

    void stageAnyChange(Random random) {
      NodeId member =
          others(now().participants(), random).stream()
              .filter(now()::isMember)
              .findFirst()
              .orElseThrow();
      switch (random.nextInt(3)) {
        case 0 -> stageJoin();
        case 1 -> stage(new Change.Leave(member));
        default -> {
          NodeDescriptor by = newNode();
          apply(
              RULES.stageNewcomer(
                  state, new Change.Replace(member, by.member()), by, MemberSupport.EMPTY, 1));
        }
      }
    }

    void stageJoin() {
      NodeDescriptor node = newNode();
      apply(
          RULES.stageNewcomer(
              state, new Change.Join(Member.of(node.id())), node, MemberSupport.EMPTY, 1));
    }

    void stage(Change change) {
      apply(RULES.stage(state, change, 1));
    }

    MembershipPlan plan() {
      SortedMap<NodeId, PlanInputs.Report> reports = new TreeMap<>();
      for (NodeId node : state.addresses().entries().keySet())
        reports.put(
            node,
            new PlanInputs.Report(
                now().id(), now().version().epoch(), now().progress(), new TreeMap<>(), 1 << 30));
      reports.keySet().removeAll(lost);
      return MembershipPlan.of(now(), state.staged().inOrder(), new PlanInputs(reports, 0));
    }

    void commit() {
      MembershipPlan plan = plan();
      apply(RULES.commit(state, plan, plan.id(), true, 1));
    }

    /** Leaves each partition pending, or makes it joint or settled. */
    void advanceSomeTransfers(Random random) {
      for (int p = 0; p < PARTITIONS; p++) {
        int steps = random.nextInt(3);
        if (steps > 0) publish(p, TransferProgress.values()[steps - 1]);
      }
    }

    void settleAllButOnePartitionOfEachChange(Random random) {
      Set<Integer> layouts = new HashSet<>();
      int first = random.nextInt(PARTITIONS);
      for (int i = 0; i < PARTITIONS; i++) {
        int p = (first + i) % PARTITIONS;
        if (now().stage(p) != Stage.SETTLED
            && !layouts.add(now().version().previousLayouts().at().get(p)))
          publish(p, TransferProgress.COMPLETE);
      }
    }

    private void publish(int partition, TransferProgress reached) {
      RingProgress progress = now().progress();
      for (NodeId node : now().gaining(partition))
        progress = progress.with(partition, node, reached);
      state = state.merge(RingDelta.about(state.root()).with(progress));
    }

    void apply(Decision decision) {
      assertThat(decision).isInstanceOf(Accept.class);
      state = state.merge(((Accept) decision).delta());
    }

    private NodeDescriptor newNode() {
      return descriptor(new NodeId("n" + ++newNodes), 1);
    }
  }
}
