package io.gramme.core.ring.claim;

import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Changes an assignment until the old replicas of each partition are a majority of the new ones.
 * Consistent keys are otherwise unavailable until new replicas vote.
 *
 * <p>The search gives one partition at a time to another member, if that lowers the weighted number
 * of faults. A fault that no such move removes gains weight, so that the search leaves a local
 * minimum (the breakout method). It counts its work and not its time, so each node has the same
 * result. Mutable, for one search.
 */
final class MajoritySearch {
  /** How N successive owners keep the placement rule, from good to bad. */
  private enum Window {
    VALID,
    CROWDED_ZONE,
    REPEATED_MEMBER
  }

  private static final long WORK_PER_PARTITION = 20_000;
  private static final long MAX_WORK = 20_000_000;

  private final PlacementRule rule;
  private final int[] before;
  private final int[][] oldReplicas;
  private final int[] targets;
  private final int[] owners;
  private final int[] owned;
  private final PreferenceOrder order;
  private final Window[] worstAllowed;
  private final int[] weights;
  private final Random ties = new Random(0);

  /** The number of partitions above the targets of their owners. */
  private int surplus;

  private int maxSurplus;
  private int surplusWeight = 1;
  private long workLeft;

  /**
   * Returns the changed owners, or {@code assigned} if it finds none. All arrays have member
   * numbers, with -1 for a former member.
   *
   * @param before the current owners
   * @param oldReplicas the current replicas of each partition
   */
  static int[] improve(PlacementRule rule, int[] before, int[][] oldReplicas, int[] assigned) {
    return new MajoritySearch(rule, before, oldReplicas, assigned)
        .run()
        .or(() -> new MajoritySearch(rule, before, oldReplicas, assigned).tolerant().run())
        .orElse(assigned);
  }

  /** The result is no worse than {@code assigned}, in any window and in its balance. */
  private MajoritySearch(PlacementRule rule, int[] before, int[][] oldReplicas, int[] assigned) {
    this.rule = rule;
    this.before = before;
    this.oldReplicas = oldReplicas;
    targets = PartitionQuotas.of(rule).targets(rule.count(before));
    owners = assigned.clone();
    owned = rule.count(owners);
    order = new PreferenceOrder(rule.members, owners);
    worstAllowed = partitions().mapToObj(this::window).toArray(Window[]::new);
    weights = partitions().map(p -> 1).toArray();
    for (int m = 0; m < owned.length; m++) surplus += Math.max(0, owned[m] - targets[m]);
    maxSurplus = surplus;
    workLeft = Math.min(MAX_WORK, WORK_PER_PARTITION * rule.partitions);
  }

  /** Uses the tolerance of the balance, and lets unavoidable violations of zones move. */
  private MajoritySearch tolerant() {
    maxSurplus = Math.max(maxSurplus, Claim.tolerance(rule.partitions));
    if (!rule.isPossible())
      Arrays.asList(worstAllowed).replaceAll(it -> it == Window.VALID ? Window.CROWDED_ZONE : it);
    return this;
  }

  private Optional<int[]> run() {
    while (workLeft > 0) {
      if (mendPartitions() || mendBalance()) continue;
      return Optional.of(owners)
          .filter(it -> rule.violations(it).stream().noneMatch(PlacementViolation::avoidable));
    }
    return Optional.empty();
  }

  /** Returns false if no partition has a fault. */
  private boolean mendPartitions() {
    boolean hasFound = false;
    for (int p = 0; p < rule.partitions; p++) {
      if (!hasFault(p, window(p))) continue;
      hasFound = true;
      int length = worstAllowed[p] == Window.VALID ? rule.window : reach();
      if (!moveBest(IntStream.range(p, p + length).map(it -> it % rule.partitions))) weights[p]++;
    }
    return hasFound;
  }

  /** Returns false if the balance has no fault. */
  private boolean mendBalance() {
    if (surplus <= maxSurplus) return false;
    if (!moveBest(partitions().filter(p -> owned[owners[p]] > targets[owners[p]]))) surplusWeight++;
    return true;
  }

  /** Moves one of these partitions, but no member's last one. False if no move lowers the cost. */
  private boolean moveBest(IntStream candidates) {
    int partition = -1;
    int taker = -1;
    double maxGain = 1;
    for (int p : candidates.filter(it -> owned[owners[it]] > 1).toArray()) {
      if (workLeft <= 0) break;
      int owner = owners[p];
      long cost = costAround(p);
      for (int m = 0; m < owned.length && workLeft > 0; m++) {
        put(p, m);
        double gain = cost - costAround(p) + ties.nextDouble();
        if (gain < maxGain) continue;
        maxGain = gain;
        partition = p;
        taker = m;
      }
      put(p, owner);
    }
    if (partition >= 0) put(partition, taker);
    return partition >= 0;
  }

  /** The part of the cost that depends on the owner of {@code p}. A move is half a fault. */
  private long costAround(int p) {
    long cost = (long) surplusWeight * Math.max(0, surplus - maxSurplus);
    for (int distance = 0; distance < reach(); distance++) {
      int start = Math.floorMod(p - distance, rule.partitions);
      Window window = window(start);
      if (hasFault(start, window)) cost += weights[start];
      else if (window != Window.VALID) cost++;
    }
    return 2 * cost + (owners[p] == before[p] ? 0 : 1);
  }

  /** A preference list skips the owners that break the rule, and takes some after its window. */
  private int reach() {
    return 2 * rule.window;
  }

  private boolean hasFault(int p, Window window) {
    workLeft -= (long) rule.window * rule.window;
    if (window.compareTo(worstAllowed[p]) > 0) return true;
    int kept = 0;
    for (int replica : replicas(p, window))
      for (int old : oldReplicas[p]) if (old == replica) kept++;
    return 2 * kept <= rule.window;
  }

  /** A preference list costs work for each member, so a valid window stands for it. */
  private int[] replicas(int p, Window window) {
    if (window != Window.VALID) {
      workLeft -= owned.length;
      return rule.indexesOf(order.first(p, rule.window));
    }
    int[] replicas = new int[rule.window];
    Arrays.setAll(replicas, i -> rule.at(owners, p + i));
    return replicas;
  }

  private Window window(int start) {
    if (rule.distinct(owners, start) < rule.window) return Window.REPEATED_MEMBER;
    return rule.zoned && rule.isCrowded(owners, start) ? Window.CROWDED_ZONE : Window.VALID;
  }

  private void put(int p, int member) {
    if (owned[owners[p]]-- > targets[owners[p]]) surplus--;
    if (++owned[member] > targets[member]) surplus++;
    owners[p] = member;
  }

  private IntStream partitions() {
    return IntStream.range(0, rule.partitions);
  }
}
