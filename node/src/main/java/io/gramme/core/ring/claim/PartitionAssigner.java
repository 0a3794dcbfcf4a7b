package io.gramme.core.ring.claim;

import java.util.List;
import java.util.function.Supplier;

/**
 * Assigns partitions by several methods. It starts with the one that moves the fewest partitions
 * and ends with the one that always keeps the placement rule. It returns the first good result, or
 * else the best.
 */
final class PartitionAssigner {

  /** The result of one method. Lower numbers are better, and the first difference decides. */
  private record Attempt(int[] owners, long avoidable, int broken, int misplaced) {

    boolean isGood(int partitions) {
      return avoidable == 0 && misplaced <= Claim.tolerance(partitions);
    }

    boolean isBetterThan(Attempt other) {
      if (avoidable != other.avoidable) return avoidable < other.avoidable;
      if (broken != other.broken) return broken < other.broken;
      return misplaced < other.misplaced;
    }
  }

  private final PlacementRule rule;
  private final int[] before;
  private final int[] targets;
  private Attempt best;

  /**
   * @param before the current owners as member numbers; -1 if there is none
   */
  PartitionAssigner(PlacementRule rule, int[] before) {
    this.rule = rule;
    this.before = before;
    this.targets = PartitionQuotas.of(rule).targets(rule.count(before));
    this.best = new Attempt(before, Long.MAX_VALUE, 0, 0);
  }

  /** The new owner of each partition. */
  int[] owners() {
    int[] striped = new StripedAssignment(rule, before, targets).owners();
    List<Supplier<int[]>> methods =
        List.of(
            () -> new OwnerSearch(rule, before, targets).assign(),
            () -> new OwnerSearch(rule, striped, targets).assign(),
            () -> striped,
            this::ofDistinctNodesFirst,
            () -> StripedAssignment.even(rule, before, targets).owners(),
            this::ofDistinctNodesFirst,
            this::ofDistinctNodesOnly);
    for (Supplier<int[]> method : methods) {
      attempt(method.get());
      if (best.isGood(rule.partitions)) break;
    }
    return best.owners();
  }

  /** The best result so far, with repeated members in a window replaced, regardless of zones. */
  private int[] ofDistinctNodesFirst() {
    return new OwnerSearch(rule.unzoned(), best.owners(), rule.count(best.owners())).assign();
  }

  private int[] ofDistinctNodesOnly() {
    PlacementRule unzoned = rule.unzoned();
    int[] quotas = PartitionQuotas.of(unzoned).targets(rule.count(best.owners()));
    return new StripedAssignment(unzoned, best.owners(), quotas).owners();
  }

  private void attempt(int[] owners) {
    List<PlacementViolation> violations = rule.violations(owners);
    long avoidable = violations.stream().filter(PlacementViolation::avoidable).count();
    Attempt attempt = new Attempt(owners, avoidable, violations.size(), misplaced(owners));
    if (attempt.isBetterThan(best)) best = attempt;
  }

  private int misplaced(int[] owners) {
    int[] owned = rule.count(owners);
    int misplaced = 0;
    for (int m = 0; m < owned.length; m++) misplaced += Math.max(0, owned[m] - targets[m]);
    return misplaced;
  }
}
