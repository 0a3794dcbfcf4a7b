package io.gramme.bench.ringlab;

import io.gramme.core.model.Partitions;
import io.gramme.core.ring.claim.Claim;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The costs of membership in a large ring. For a fair comparison, each strategy uses the fewest
 * tokens per node with which rings reach the efficiency on average: before the change, after a join
 * and after a leave. Only powers of two are tried.
 *
 * @param nodes S
 * @param efficiency the required efficiency, above 0, up to 1
 * @param seed of all random numbers
 */
record MembershipCosts(int nodes, double efficiency, long seed) {

  /** The highest number of nodes. */
  static final int MAX_NODES = 10_000;

  /** The lowest number of tokens per node. With one each, a new node could not take any. */
  static final int MIN_PER_NODE = 2;

  /** Smaller rings are tried several times, up to about this number of nodes in total. */
  static final int TRIED_NODES = 20_000;

  private static final int MAX_TRIALS = 20;

  /** The highest number of tokens per node. */
  static final int MAX_PER_NODE = 1024;

  /**
   * Strategy 2 has this number of equal partitions per token. The paper requires many more than
   * one.
   */
  static final int PARTITIONS_PER_TOKEN = 8;

  /** Rejects a ring that is too large, or too small for three replicas after a leave. */
  MembershipCosts {
    if (nodes <= Figure8.REPLICAS || nodes > MAX_NODES)
      throw new IllegalArgumentException(
          "the number of nodes is "
              + (Figure8.REPLICAS + 1)
              + " to "
              + MAX_NODES
              + ", not "
              + nodes);
  }

  /** The costs of the paper's strategies, the fourth one, and Gramme's ring. */
  List<MembershipCost> all() {
    List<MembershipCost> costs = new ArrayList<>();
    for (StrategyFamily candidate : candidates()) {
      costs.add(cost(candidate, MAX_PER_NODE, trials()));
    }
    costs.add(own());
    return costs;
  }

  private List<StrategyFamily> candidates() {
    return List.of(
        new StrategyFamily("strategy 1", Strategy.RandomTokens::new),
        new StrategyFamily(
            "strategy 2",
            perNode ->
                new Strategy.RandomTokensEqualPartitions(
                    perNode, powerOfTwo(PARTITIONS_PER_TOKEN * perNode * nodes))),
        new StrategyFamily("strategy 3", perNode -> new Strategy.EqualShares(perNode * nodes)),
        new StrategyFamily("strategy 4", perNode -> new Strategy.SharedTokens(perNode * nodes)));
  }

  /** The cost of Gramme's ring, which is not random. */
  MembershipCost own() {
    // The cost of a join needs one more member.
    if (nodes >= Claim.MAX_MEMBERS)
      return new MembershipCost.None(
          "Gramme", "a ring has at most " + Claim.MAX_MEMBERS + " members");
    StrategyFamily own =
        new StrategyFamily("Gramme", perNode -> new ClaimedRing(powerOfTwo(perNode * nodes)));
    return cost(own, Partitions.MAX_COUNT / nodes, 1);
  }

  private int trials() {
    return Math.max(1, Math.min(MAX_TRIALS, TRIED_NODES / nodes));
  }

  /** The cost of one strategy, as the average of some trials. */
  MembershipCost cost(StrategyFamily candidate, int maxPerNode, int trials) {
    for (int perNode = MIN_PER_NODE; perNode <= maxPerNode; perNode *= 2) {
      SplittableRandom random = candidate.random(seed, perNode);
      Strategy strategy = candidate.at().apply(perNode);
      Trial trial = trial(strategy, random);
      double sum = trial.efficiency();
      for (int i = 1; i < trials; i++) sum += trial(strategy, random).efficiency();
      if (sum / trials >= efficiency) return trial.cost(candidate.name(), strategy, sum / trials);
    }
    return new MembershipCost.None(
        candidate.name(), "efficiency not reached with up to " + maxPerNode + " tokens per node");
  }

  private Trial trial(Strategy strategy, SplittableRandom random) {
    Layout ring = strategy.create(nodes, Figure8.REPLICAS, random);
    return new Trial(ring, strategy.join(ring, random), strategy.leave(ring, random));
  }

  /** A ring, after a join, and after a leave. */
  private record Trial(Layout ring, Layout joined, Layout left) {

    double efficiency() {
      double changed = Math.min(joined.evenLoads().efficiency(), left.evenLoads().efficiency());
      return Math.min(changed, ring.evenLoads().efficiency());
    }

    MembershipCost.Known cost(String name, Strategy strategy, double average) {
      return new MembershipCost.Known(
          name,
          (double) ring.tokens().size() / ring.nodes(),
          average,
          strategy.metadata(ring),
          strategy.changeBytes(ring, joined),
          Movement.between(ring, joined),
          Movement.between(ring, left));
    }
  }

  /** The smallest power of two that is not below {@code min}. */
  private static int powerOfTwo(int min) {
    int highest = Integer.highestOneBit(min);
    return highest == min ? min : Math.multiplyExact(highest, 2);
  }
}
