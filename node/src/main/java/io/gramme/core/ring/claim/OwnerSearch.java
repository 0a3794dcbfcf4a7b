package io.gramme.core.ring.claim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A search for the owners of all partitions, from an incomplete assignment. It first assigns
 * greedily. Then it looks for chains in which each member gives up one partition to take another,
 * as in the search for augmenting paths. Mutable; each {@link Claim} creates its own.
 */
final class OwnerSearch {

  private static final int VACANT = -1;
  private static final int MAX_CHAIN_LENGTH = 6;
  private static final int MAX_REASSIGNMENTS = 12;

  private final PlacementRule rule;
  private final int partitions;
  private final int[] before;
  private final int[] owner;
  private final int[] targets;
  private final int[] owned;
  private int salt;

  /**
   * @param before the current owners as member numbers; -1 for a vacant partition
   * @param targets the number of partitions that each member should own
   */
  OwnerSearch(PlacementRule rule, int[] before, int[] targets) {
    this.rule = rule;
    this.partitions = before.length;
    this.before = before;
    this.owner = before.clone();
    this.targets = targets;
    this.owned = new int[targets.length];
    for (int member : owner) if (member >= 0) owned[member]++;
  }

  /** Returns an owner for each partition. It meets the targets and the rule as far as possible. */
  int[] assign() {
    vacateConflicts();
    fillVacant();
    drainSurplus();
    while (extendOne()) {}
    for (int round = 1;
        rule.isPossible() && round <= MAX_REASSIGNMENTS && misplaced() > 0;
        round++) {
      reassign(round);
    }
    while (forceOne() || extendOne()) {}
    return owner;
  }

  /** The number of partitions that are vacant or exceed their owner's target. */
  private int misplaced() {
    return positions(VACANT).length + surplus();
  }

  /**
   * Reassigns the surroundings of a misplaced partition with other random ties. Reverts a change
   * that does not help.
   */
  private void reassign(int round) {
    int[] ownersBefore = owner.clone();
    int misplacedBefore = misplaced();
    salt = round;
    int middle = misplacedPartition(round);
    for (int d = -round * rule.window; d <= round * rule.window; d++) {
      put(Math.floorMod(middle + d, partitions), VACANT);
    }
    fillVacant();
    while (extendOne()) {}
    if (misplaced() < misplacedBefore) return;
    for (int p = 0; p < partitions; p++) put(p, ownersBefore[p]);
  }

  /** One of the misplaced partitions, another in each round. */
  private int misplacedPartition(int round) {
    int[] vacant = positions(VACANT);
    int[] candidates =
        vacant.length > 0
            ? vacant
            : IntStream.range(0, partitions)
                .filter(p -> owned[owner[p]] > targets[owner[p]])
                .toArray();
    return candidates[Math.floorMod((int) mix(round, candidates.length), candidates.length)];
  }

  /** The number of partitions above the targets of their owners. */
  int surplus() {
    int surplus = 0;
    for (int m = 0; m < owned.length; m++) surplus += Math.max(0, owned[m] - targets[m]);
    return surplus;
  }

  /** Vacates the later of two partitions that together break the rule. */
  private void vacateConflicts() {
    for (int p = 0; p < partitions; p++) {
      if (owner[p] == VACANT) continue;
      int member = owner[p];
      put(p, VACANT);
      if (fits(member, p, VACANT)) put(p, member);
    }
  }

  /**
   * Gives each vacant partition to the member that is furthest behind a uniform progress to its
   * target.
   */
  private void fillVacant() {
    int[] vacant = positions(VACANT);
    int[] wanted = new int[targets.length];
    for (int m = 0; m < wanted.length; m++) wanted[m] = targets[m] - owned[m];
    int[] given = new int[targets.length];
    for (int i = 0; i < vacant.length; i++) {
      int best = VACANT;
      double bestLag = 0;
      for (int m = 0; m < targets.length; m++) {
        if (given[m] >= wanted[m] || !fits(m, vacant[i], VACANT)) continue;
        double lag = expected(m, i, vacant, wanted) - given[m];
        if (best == VACANT || lag > bestLag) {
          best = m;
          bestLag = lag;
        }
      }
      if (best == VACANT) continue;
      put(vacant[i], best);
      given[best]++;
    }
  }

  /**
   * The number of partitions that a member should have after i vacant ones. A constant
   * pseudo-random part breaks ties.
   */
  private double expected(int member, int i, int[] vacant, int[] wanted) {
    double tieBreaker = (mix(member + salt * 8191, vacant[i]) >>> 11) * 0x1p-53;
    return wanted[member] * (i + 1.0) / vacant.length + tieBreaker * 0.5;
  }

  /**
   * Moves partitions from members above their target to members below it, far from their others.
   */
  private void drainSurplus() {
    boolean[] stuck = new boolean[targets.length];
    for (int taker = neediest(stuck); taker != VACANT; taker = neediest(stuck)) {
      int[] distances = distancesTo(taker);
      int best = VACANT;
      for (int p = 0; p < partitions; p++) {
        if (owner[p] == VACANT || owned[owner[p]] <= targets[owner[p]]) continue;
        if (best != VACANT && !isBetter(p, best, distances, taker)) continue;
        if (fits(taker, p, VACANT)) best = p;
      }
      if (best == VACANT) stuck[taker] = true;
      else put(best, taker);
    }
  }

  /** The member that is furthest below its target; {@link #VACANT} if there is none. */
  private int neediest(boolean[] stuck) {
    int best = VACANT;
    int maxMissing = 0;
    for (int m = 0; m < targets.length; m++) {
      if (stuck[m] || targets[m] - owned[m] <= maxMissing) continue;
      best = m;
      maxMissing = targets[m] - owned[m];
    }
    return best;
  }

  private boolean isBetter(int p, int than, int[] distances, int taker) {
    if (distances[p] != distances[than]) return distances[p] > distances[than];
    int surplusHere = owned[owner[p]] - targets[owner[p]];
    int surplusThere = owned[owner[than]] - targets[owner[than]];
    if (surplusHere != surplusThere) return surplusHere > surplusThere;
    return mix(taker, p) > mix(taker, than);
  }

  /** The distance from each partition to the nearest one of {@code member}. */
  private int[] distancesTo(int member) {
    int[] distances = new int[partitions];
    Arrays.fill(distances, partitions);
    for (int i = 1; i < 2 * partitions; i++) {
      int p = i % partitions;
      int last = (i - 1) % partitions;
      distances[p] = owner[p] == member ? 0 : Math.min(distances[p], distances[last] + 1);
    }
    for (int i = 2 * partitions - 2; i >= 0; i--) {
      int p = i % partitions;
      distances[p] = Math.min(distances[p], distances[(i + 1) % partitions] + 1);
    }
    return distances;
  }

  /**
   * Gives one more partition to a member below its target, along the shortest chain. The chain
   * starts at a vacant partition, or at one whose owner has too many.
   */
  private boolean extendOne() {
    int[] parent = new int[partitions];
    int[] depth = new int[partitions];
    Arrays.fill(depth, VACANT);
    Deque<Integer> queue = new ArrayDeque<>();
    boolean hasVacant = positions(VACANT).length > 0;
    for (int p = 0; p < partitions; p++) {
      boolean isSource = hasVacant ? owner[p] == VACANT : owned[owner[p]] > targets[owner[p]];
      if (!isSource) continue;
      depth[p] = 0;
      parent[p] = VACANT;
      queue.add(p);
    }
    while (!queue.isEmpty()) {
      int p = queue.remove();
      for (int m = 0; m < targets.length; m++) {
        if (m == owner[p]) continue;
        if (owned[m] < targets[m]) {
          if (fits(m, p, VACANT) && shift(p, m, parent)) return true;
        } else if (depth[p] < MAX_CHAIN_LENGTH) {
          reach(m, p, parent, depth, queue);
        }
      }
    }
    return false;
  }

  /** Marks the partitions that {@code member} could give up to take {@code p}. */
  private void reach(int member, int p, int[] parent, int[] depth, Deque<Integer> queue) {
    boolean free = fits(member, p, VACANT);
    if (free) {
      for (int q = 0; q < partitions; q++) {
        if (owner[q] == member && depth[q] == VACANT) mark(q, p, parent, depth, queue);
      }
      return;
    }
    for (int d = 1 - rule.window; d < rule.window; d++) {
      int q = Math.floorMod(p + d, partitions);
      if (q != p && owner[q] == member && depth[q] == VACANT && fits(member, p, q))
        mark(q, p, parent, depth, queue);
    }
  }

  private static void mark(int q, int p, int[] parent, int[] depth, Deque<Integer> queue) {
    depth[q] = depth[p] + 1;
    parent[q] = p;
    queue.add(q);
  }

  /** Applies a chain. Reverts it if its steps conflict with each other. */
  private boolean shift(int last, int taker, int[] parent) {
    List<Integer> chain = new ArrayList<>();
    for (int p = last; p != VACANT; p = parent[p]) chain.add(p);
    int[] ownersBefore = chain.stream().mapToInt(p -> owner[p]).toArray();
    for (int p : chain) put(p, VACANT);
    boolean isValid = true;
    for (int i = chain.size() - 1; i >= 0 && isValid; i--) {
      int newOwner = i == 0 ? taker : ownersBefore[i - 1];
      isValid = fits(newOwner, chain.get(i), VACANT);
      put(chain.get(i), newOwner);
    }
    if (!isValid) for (int i = 0; i < ownersBefore.length; i++) put(chain.get(i), ownersBefore[i]);
    return isValid;
  }

  /**
   * Gives a vacant partition that fits no member to the one with the fewest conflicts. Prefers its
   * former owner.
   */
  private boolean forceOne() {
    int[] vacant = positions(VACANT);
    if (vacant.length == 0) return false;
    int p = vacant[0];
    int best = 0;
    long minCost = Long.MAX_VALUE;
    for (int m = 0; m < targets.length; m++) {
      long cost = 8L * conflicts(m, p) + 4L * Math.max(0, owned[m] + 1 - targets[m]);
      cost = 2 * cost + (before[p] == m ? 0 : 1);
      if (cost >= minCost) continue;
      minCost = cost;
      best = m;
    }
    put(p, best);
    return true;
  }

  private int conflicts(int member, int p) {
    int conflicts = 0;
    for (int d = 1; d < rule.window; d++) {
      if (owner[(p + d) % partitions] == member) conflicts += 2;
      if (owner[(p - d + partitions) % partitions] == member) conflicts += 2;
    }
    return conflicts + (crowds(member, p, VACANT) ? 1 : 0);
  }

  /** Whether {@code member} may own {@code p} after it gave up {@code except}. */
  private boolean fits(int member, int p, int except) {
    for (int d = 1; d < rule.window; d++) {
      int ahead = p + d < partitions ? p + d : p + d - partitions;
      int behind = p - d >= 0 ? p - d : p - d + partitions;
      if (owner[ahead] == member && ahead != except) return false;
      if (owner[behind] == member && behind != except) return false;
    }
    return !crowds(member, p, except);
  }

  /** Whether a window around {@code p} would have too many partitions in the member's zone. */
  private boolean crowds(int member, int p, int except) {
    if (!rule.zoned) return false;
    int zone = rule.zoneOf[member];
    int count = 1;
    for (int d = 1; d < rule.window; d++) count += inZone(p - d, zone, p, except);
    for (int d = 1; count <= rule.zoneLevel && d < rule.window; d++) {
      count += inZone(p + d, zone, p, except) - inZone(p + d - rule.window, zone, p, except);
    }
    return count > rule.zoneLevel;
  }

  private int inZone(int position, int zone, int p, int except) {
    int q = Math.floorMod(position, partitions);
    return q != p && q != except && owner[q] != VACANT && rule.zoneOf[owner[q]] == zone ? 1 : 0;
  }

  private void put(int p, int member) {
    if (owner[p] != VACANT) owned[owner[p]]--;
    owner[p] = member;
    if (member != VACANT) owned[member]++;
  }

  private int[] positions(int member) {
    return IntStream.range(0, partitions).filter(p -> owner[p] == member).toArray();
  }

  /** The finalizer of SplitMix64 (Steele, Lea and Flood): uniform, and equal on every node. */
  private static long mix(int a, int b) {
    long z = ((long) a << 32 | b) * 0x9E3779B97F4A7C15L;
    z = (z ^ z >>> 30) * 0xBF58476D1CE4E5B9L;
    z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
    return z ^ z >>> 31;
  }
}
