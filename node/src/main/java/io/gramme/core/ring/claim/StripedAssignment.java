package io.gramme.core.ring.claim;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A complete assignment by columns. Its construction keeps the placement rule.
 *
 * <p>It divides the ring into ⌊Q / N⌋ rows of at least N successive partitions. It then assigns
 * members column after column, zone by zone. A member with fewer partitions than there are rows
 * occurs at most once per row. Its partitions are in the same column, or continue in the next one
 * after at least one row without it. They are therefore at least N apart. Likewise, a zone that
 * needs c columns has at most c partitions in a window. A member with exactly one partition per row
 * must start at the top of a column, so these members come first.
 */
final class StripedAssignment {

  private static final int ANY_ZONE = -1;

  private final PlacementRule rule;
  private final int[] before;
  private final int[] targets;
  private final int[] columns;
  private final int[] owner;
  private int next;

  /** An assignment in which members keep partitions of {@code before} if the rule allows it. */
  StripedAssignment(PlacementRule rule, int[] before, int[] targets) {
    this(rule, before, targets, rule.isPossible() || rule.partitions % rule.window == 0);
  }

  /** An assignment with the most even rows. Owners stay distinct even if zones cannot. */
  static StripedAssignment even(PlacementRule rule, int[] before, int[] targets) {
    return new StripedAssignment(rule, before, targets, true);
  }

  private StripedAssignment(PlacementRule rule, int[] before, int[] targets, boolean isEven) {
    this.rule = rule;
    this.before = before;
    this.targets = targets;
    this.columns = byColumns(rule, isEven);
    this.owner = new int[before.length];
  }

  /** The owner of each partition, as a member number. */
  int[] owners() {
    boolean[] isAssigned = new boolean[targets.length];
    if (rule.zoned) zones().forEach(zone -> assignAll(zone, isAssigned));
    else assignAll(ANY_ZONE, isAssigned);
    return owner;
  }

  /**
   * The order of the zones. A zone that fills whole columns comes first, so that the next one
   * starts at the top.
   */
  private List<Integer> zones() {
    return IntStream.range(0, rule.zoneSizes.length)
        .boxed()
        .sorted(Comparator.comparing(zone -> total(zone) % rule.rounds() != 0))
        .toList();
  }

  private int total(int zone) {
    int total = 0;
    for (int m = 0; m < targets.length; m++) if (rule.zoneOf[m] == zone) total += targets[m];
    return total;
  }

  private void assignAll(int zone, boolean[] isAssigned) {
    for (int member = pick(zone, isAssigned); member >= 0; member = pick(zone, isAssigned)) {
      isAssigned[member] = true;
      for (int i = 0; i < targets[member]; i++) owner[columns[next++]] = member;
    }
  }

  /**
   * The next member: first those that fill a column, then the one that owns the most of the next
   * partitions.
   */
  private int pick(int zone, boolean[] isAssigned) {
    int best = -1;
    long maxScore = -1;
    for (int m = 0; m < targets.length; m++) {
      if (isAssigned[m] || zone != ANY_ZONE && rule.zoneOf[m] != zone) continue;
      long score = Math.max(0, targets[m] - rule.rounds() + 1) * 2L * rule.partitions;
      for (int i = 0; i < targets[m]; i++) if (before[columns[next + i]] == m) score++;
      if (score <= maxScore) continue;
      maxScore = score;
      best = m;
    }
    return best;
  }

  /** All partitions in the order of the columns. */
  private static int[] byColumns(PlacementRule rule, boolean isEven) {
    int[] rows = rows(rule, isEven);
    int[] columns = new int[rule.partitions];
    int filled = 0;
    for (int column = 0; filled < columns.length; column++) {
      for (int row = 0; row + 1 < rows.length; row++) {
        int p = rows[row] + column;
        if (p < rows[row + 1]) columns[filled++] = p;
      }
    }
    return columns;
  }

  /** The start of each row: ⌊Q / N⌋ even rows, or rows of N and a short one at the end. */
  private static int[] rows(PlacementRule rule, boolean isEven) {
    int count = isEven ? rule.rounds() : rule.rounds() + 1;
    int length = isEven ? rule.partitions / count : rule.window;
    int longer = isEven ? rule.partitions % count : 0;
    int[] rows = new int[count + 1];
    Arrays.setAll(rows, row -> Math.min(row * length + Math.min(row, longer), rule.partitions));
    return rows;
  }
}
