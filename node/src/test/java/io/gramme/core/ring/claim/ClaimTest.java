package io.gramme.core.ring.claim;

import static io.gramme.core.ring.Memberships.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Memberships;
import io.gramme.core.ring.claim.PlacementViolation.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("cluster")
class ClaimTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");

  @Test
  void fourthNodeGainsQuarterWithoutOtherMoves() {
    Claim three = new Claim(numbered(3, 1), 64, 3);
    Claim four = new Claim(numbered(4, 1), 64, 3);
    List<NodeId> before = three.first();
    List<NodeId> after = four.next(three, before);
    assertThat(four.moves(before, after)).isEqualTo(16);
    assertThat(four.violations(after)).isEmpty();
    assertThat(Collections.frequency(after, new NodeId("n003"))).isEqualTo(16);
  }

  @Test
  void additionalNodeAmongHundredMovesOnlyItsShare() {
    Claim was = new Claim(numbered(100, 1), 1024, 3);
    List<NodeId> before = was.first();
    Claim more = new Claim(numbered(101, 1), 1024, 3);
    assertThat(more.moves(before, more.next(was, before))).isBetween(10, 12);
  }

  @Test
  void movesOnlyPartitionsOfLeavingNode() {
    Claim was = new Claim(numbered(11, 1), 1024, 3);
    List<NodeId> before = was.first();
    Claim fewer = new Claim(numbered(10, 1), 1024, 3);
    int held = Collections.frequency(before, new NodeId("n010"));
    assertThat(fewer.moves(before, fewer.next(was, before))).isBetween(held, held + 2);
  }

  @ParameterizedTest
  @CsvSource({"32, 1", "64, 1", "256, 1", "1024, 1", "256, 2", "64, 3", "256, 3"})
  void keepsMajorityOfEachPartitionWhenOneMemberJoinsOrLeaves(int partitions, int zones) {
    Claim was = new Claim(numbered(3, zones), partitions, 3);
    List<NodeId> before = was.first();
    for (int size : new int[] {4, 5, 4, 3, 4, 5, 6, 7, 8, 9, 8, 7, 6, 5, 4, 3}) {
      Claim is = new Claim(numbered(size, zones), partitions, 3);
      List<NodeId> after = is.next(was, before);
      var origin = new PreferenceOrder(was.members(), before);
      var target = new PreferenceOrder(is.members(), after);
      for (int p = 0; p < partitions; p++)
        assertThat(target.first(p, 3))
            .as("partition %d, from %d to %d members", p, was.members().size(), size)
            .filteredOn(origin.first(p, 3)::contains)
            .hasSizeGreaterThan(1);
      assertThat(is.next(was, before)).as("the result of another node").isEqualTo(after);
      was = is;
      before = after;
    }
  }

  @Test
  void movesNothingWithoutChange() {
    for (int nodes : new int[] {1, 2, 4, 7, 30}) {
      Claim claim = new Claim(numbered(nodes, 1), 64, 3);
      List<NodeId> owners = claim.first();
      assertThat(claim.next(claim, owners)).isEqualTo(owners);
    }
  }

  @Test
  void orderOfMembersDoesNotMatter() {
    List<Member> members = numbered(20, 3);
    List<Member> shuffled = new ArrayList<>(members);
    Collections.reverse(shuffled);
    assertThat(new Claim(shuffled, 256, 3).first()).isEqualTo(new Claim(members, 256, 3).first());
  }

  @Test
  void reportsUnavoidableViolationsForThreeNodesAnd64Partitions() {
    Claim claim = new Claim(numbered(3, 1), 64, 3);
    assertThat(claim.violations(claim.first()))
        .hasSize(2)
        .allSatisfy(violation -> {
          assertThat(violation.rule()).isEqualTo(Rule.DISTINCT_NODES);
          assertThat(violation.avoidable()).isFalse();
          assertThat(violation.message()).contains("unavoidable");
        });
  }

  @Test
  void keepsDistinctNodesWhenZoneRuleCannotHold() {
    Claim claim = new Claim(numbered(9, 3), 64, 3);
    assertThat(claim.violations(claim.first()))
        .hasSizeBetween(1, 12)
        .noneMatch(PlacementViolation::avoidable)
        .allMatch(violation -> violation.rule() == Rule.SPREAD_ZONES);
  }

  @Test
  void violationNamesPartitionsAndOwners() {
    Claim claim = new Claim(Memberships.of("ann", "bob", "cat"), 4, 2);
    assertThat(claim.violations(List.of(ANN, BOB, BOB, CAT)))
        .containsExactly(
            new PlacementViolation(
                Rule.DISTINCT_NODES,
                1,
                "partitions 1 to 2 have 1 distinct owners instead of 2: [bob, bob]",
                true));
  }

  @Test
  void ruleAppliesAcrossEndOfRing() {
    Claim claim = new Claim(Memberships.of("ann", "bob", "cat"), 4, 2);
    assertThat(claim.violations(List.of(ANN, BOB, CAT, ANN)))
        .extracting(PlacementViolation::partition)
        .containsExactly(3);
  }

  @Test
  void distinguishesRepeatedZoneFromRepeatedNode() {
    List<Member> members =
        List.of(
            Member.of(ANN).inZone("east"),
            Member.of(BOB).inZone("east"),
            Member.of(CAT).inZone("west"));
    assertThat(new Claim(members, 4, 2).violations(List.of(ANN, BOB, CAT, CAT)))
        .extracting(PlacementViolation::message)
        .containsExactly(
            "partitions 0 to 1 have more than 1 in one zone: [ann, bob] in [east]",
            "partitions 2 to 3 have 1 distinct owners instead of 2: [cat, cat]");
  }

  @Test
  void memberWithDoubleCapacityOwnsTwiceAsMuch() {
    List<Member> members = new ArrayList<>(numbered(8, 1));
    members.set(0, members.get(0).withCapacity(200));
    Claim claim = new Claim(members, 1024, 3);
    assertThat(claim.ideal().get(new NodeId("n000"))).isBetween(227.5, 227.6);
    assertThat(Collections.frequency(claim.first(), new NodeId("n000"))).isBetween(227, 228);
  }

  @Test
  void largeMemberOwnsNoMoreThanPlacementRuleAllows() {
    List<Member> members = new ArrayList<>(numbered(8, 1));
    members.set(0, members.get(0).withCapacity(1000));
    Claim claim = new Claim(members, 1024, 3);
    List<NodeId> owners = claim.first();
    assertThat(claim.violations(owners)).isEmpty();
    assertThat(Collections.frequency(owners, new NodeId("n000"))).isBetween(295, 341);
  }

  @Test
  void assignsPartitionsToThousandNodes() {
    Claim claim = new Claim(numbered(1000, 5), 8192, 3);
    List<NodeId> owners = claim.first();
    assertThat(claim.violations(owners)).isEmpty();
    Claim fewer = new Claim(numbered(999, 5), 8192, 3);
    assertThat(fewer.moves(owners, fewer.next(claim, owners))).isLessThan(16);
  }

  @Test
  void rejectsInvalidArguments() {
    List<Member> three = numbered(3, 1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Claim(List.of(), 64, 3))
        .withMessageContaining("1 to 4096 members, not 0");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Claim(List.of(three.get(0), three.get(0)), 64, 3))
        .withMessageContaining("member n000 is listed twice");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Claim(three, 64, 0))
        .withMessageContaining("N of a ring is 1 to 100, not 0");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Claim(three, 64, 3).next(new Claim(three, 1, 3), List.of(ANN)))
        .withMessageContaining("1 owners do not fit a ring of 64 partitions");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Claim(three, 1, 3).violations(List.of(ANN)))
        .withMessageContaining("ann, which is not a member");
  }
}
