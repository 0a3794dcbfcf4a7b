package io.gramme.core.ring.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Memberships;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

@CoreRule
class ClaimProperties {

  private static final int MAX_NODES = 100;

  /** The claims and owners before and after a node joins or leaves. */
  private record Change(Claim was, List<NodeId> before, Claim is, List<NodeId> after) {

    int moved() {
      return is.moves(before, after);
    }

    /** The minimum number of moves: the missing partitions or the surplus, whichever is higher. */
    int minMoves() {
      double missing = 0;
      double freed = 0;
      Set<NodeId> staying = new HashSet<>();
      Map<NodeId, Double> allIdeal = is.ideal();
      for (Member member : is.members()) {
        staying.add(member.id());
        int owned = Collections.frequency(before, member.id());
        double ideal = allIdeal.get(member.id());
        missing += Math.max(0, Math.floor(ideal + 1e-6) - owned);
        freed += Math.max(0, owned - Math.ceil(ideal - 1e-6));
      }
      for (NodeId owner : before) if (!staying.contains(owner)) freed++;
      return (int) Math.max(missing, freed);
    }
  }

  @Property(tries = 400)
  void keepsPlacementRuleThroughRandomChangesWhenPossible(
      @ForAll long seed,
      @ForAll("partitions") int partitions,
      @ForAll @IntRange(min = 1, max = MAX_NODES) int nodes,
      @ForAll @IntRange(min = 1, max = 5) int replicas,
      @ForAll @IntRange(min = 1, max = 5) int zones,
      @ForAll boolean equal) {
    int max = Math.min(partitions, MAX_NODES);
    Memberships history = new Memberships(seed, Math.min(nodes, max), zones, equal);
    Claim claim = new Claim(history.now(), partitions, replicas);
    List<NodeId> owners = claim.first();
    assertRules(claim, owners);
    for (int i = 0; i < 4; i++) {
      Claim was = claim;
      claim = new Claim(history.change(max), partitions, replicas);
      owners = claim.next(was, owners);
      assertRules(claim, owners);
    }
  }

  private static void assertRules(Claim claim, List<NodeId> owners) {
    assertThat(owners).hasSize(claim.partitions());
    assertThat(claim.violations(owners)).noneMatch(PlacementViolation::avoidable);
    if (new PlacementRule(claim.members(), claim.partitions(), claim.replicas()).isPossible()) {
      assertThat(claim.violations(owners)).isEmpty();
      assertThat(misplaced(claim, owners))
          .isLessThanOrEqualTo(Math.max(1, claim.partitions() / 64));
    }
  }

  /** The number of partitions above the members' ideal, rounded up. */
  private static int misplaced(Claim claim, List<NodeId> owners) {
    int misplaced = 0;
    Map<NodeId, Double> ideal = claim.ideal();
    for (Member member : claim.members()) {
      int max = (int) Math.ceil(ideal.get(member.id()) - 1e-6);
      misplaced += Math.max(0, Collections.frequency(owners, member.id()) - max);
    }
    return misplaced;
  }

  @Property(tries = 150)
  void movesFewMoreThanNecessaryWithEqualMembersAndTwiceAsManyAsReplicas(
      @ForAll long seed,
      @ForAll("partitions") int partitions,
      @ForAll @IntRange(min = 1, max = 90) int more,
      @ForAll @IntRange(min = 1, max = 5) int replicas) {
    int max = Math.min(partitions, MAX_NODES);
    int nodes = Math.min(2 * replicas + more, max);
    Change change = change(new Memberships(seed, nodes, 1, true), max, partitions, replicas);
    assertThat(change.moved())
        .isBetween(change.minMoves(), change.minMoves() + Math.max(4, partitions / 32));
  }

  /** Without these bounds, about one change in a thousand moves more. */
  @Property(tries = 150)
  void movesAtMostQuarterMoreThanNecessaryWithSpareMembers(
      @ForAll long seed,
      @ForAll("manyPartitions") int partitions,
      @ForAll @IntRange(min = 8, max = 80) int nodes,
      @ForAll @IntRange(min = 1, max = 3) int replicas,
      @ForAll @IntRange(min = 1, max = 5) int zones,
      @ForAll boolean equal) {
    int max = Math.min(partitions, MAX_NODES);
    Memberships members = new Memberships(seed, Math.min(nodes, max), zones, equal);
    Change change = change(members, max, partitions, replicas);
    if (!hasRoom(change.was()) || !hasRoom(change.is())) return;
    assertThat(change.moved()).isBetween(change.minMoves(), change.minMoves() + partitions / 4);
  }

  private static Change change(Memberships members, int max, int partitions, int replicas) {
    Claim was = new Claim(members.now(), partitions, replicas);
    List<NodeId> before = was.first();
    Claim is = new Claim(members.change(max), partitions, replicas);
    return new Change(was, before, is, is.next(was, before));
  }

  private static boolean hasRoom(Claim claim) {
    PlacementRule rule = new PlacementRule(claim.members(), claim.partitions(), claim.replicas());
    int slots = 0;
    for (int zone = 0; zone < rule.zoneSizes.length; zone++) slots += rule.zoneCap(zone);
    return slots >= 2 * rule.window;
  }

  @Provide
  Arbitrary<Integer> manyPartitions() {
    return Arbitraries.of(256, 512);
  }

  @Provide
  Arbitrary<Integer> partitions() {
    return Arbitraries.of(16, 64, 256, 1024);
  }
}
