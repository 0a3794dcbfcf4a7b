package io.gramme.bench.ringlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class MembershipCostsTest {

  @Test
  void usesFewestTokensThatReachEfficiency() {
    MembershipCosts asked = new MembershipCosts(60, 0.85, 3);
    List<MembershipCost> costs = asked.all();
    assertThat(costs).hasSize(5).allMatch(cost -> cost instanceof MembershipCost.Known);
    MembershipCost.Known first = (MembershipCost.Known) costs.get(0);
    MembershipCost.Known third = (MembershipCost.Known) costs.get(2);
    assertThat(first.efficiency()).isGreaterThanOrEqualTo(0.85);
    assertThat(first.metadata().entries()).isEqualTo(60L * (long) first.perNode());
    assertThat(first.metadata().bytes()).isEqualTo(17 * first.metadata().entries());
    assertThat(third.metadata().bytes()).isEqualTo(third.metadata().entries());
    assertThat(third.metadata().entries()).isLessThan(first.metadata().entries());
    assertThat(third.join().cut()).isZero();
    Layout halved =
        new Strategy.RandomTokens((int) first.perNode() / 2).create(60, 3, new SplittableRandom(3));
    assertThat(halved.evenLoads().efficiency()).isLessThan(first.efficiency());
  }

  @Test
  void reportsEfficiencyOutOfReach() {
    StrategyFamily candidate = new StrategyFamily("strategy 1", Strategy.RandomTokens::new);
    assertThat(new MembershipCosts(60, 0.99, 3).cost(candidate, 8, 1))
        .isEqualTo(
            new MembershipCost.None(
                "strategy 1", "efficiency not reached with up to 8 tokens per node"));
  }

  @Test
  void reportsRingAboveLimitOfStore() {
    assertThat(new MembershipCosts(4096, 0.86, 3).own())
        .isEqualTo(new MembershipCost.None("Gramme", "a ring has at most 4096 members"));
  }

  @Test
  void joinBytesDescribeOnlyTheChange() {
    SplittableRandom random = new SplittableRandom(3);
    Strategy tokens = new Strategy.RandomTokens(8);
    Layout ring = tokens.create(20, 3, random);
    // Eight positions of 16 bytes, and the number of the new node.
    assertThat(tokens.changeBytes(ring, tokens.join(ring, random))).isEqualTo(8 * 16 + 1);
    Strategy shares = new Strategy.EqualShares(420);
    ring = shares.create(20, 3, random);
    // Twenty moved partitions: two bytes for the number of each, one for that of the new node.
    assertThat(shares.changeBytes(ring, shares.join(ring, random))).isEqualTo(20 * 3);
  }

  @Test
  void computesVarintLengths() {
    assertThat(Metadata.varintBytes(0)).isEqualTo(1);
    assertThat(Metadata.varintBytes(127)).isEqualTo(1);
    assertThat(Metadata.varintBytes(128)).isEqualTo(2);
    assertThat(Metadata.varintBytes(16_383)).isEqualTo(2);
    assertThat(Metadata.varintBytes(16_384)).isEqualTo(3);
  }
}
