package io.gramme.core.ring.claim;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * The number of partitions that each member should own. It is proportional to capacity, within the
 * limits that the placement rule sets for members and zones. The others share what exceeds a limit,
 * also in proportion (water-filling).
 */
final class PartitionQuotas {

  /** Smaller differences between quotas are rounding errors. */
  private static final double MIN_DIFFERENCE = 1e-6;

  private final PlacementRule rule;
  private final int maxPerMember;
  private final int[] maxPerZone;

  private final double[] ideal;

  /** The quotas with limits slightly below the possible ones, if the ring has spare members. */
  static PartitionQuotas of(PlacementRule rule) {
    int rounds = rule.rounds();
    for (int slack : new int[] {rounds / 8, rounds / 16, 1, 0}) {
      PartitionQuotas even = new PartitionQuotas(rule, rounds - slack, rounds - slack);
      if (even.isEnough()) return even;
      PartitionQuotas fullZones = new PartitionQuotas(rule, rounds - slack, rounds);
      if (fullZones.isEnough()) return fullZones;
    }
    for (int over = 0; over <= rule.partitions; over = 2 * over + 1) {
      PartitionQuotas fullerZones = new PartitionQuotas(rule, rounds, rounds + 1 + over);
      if (fullerZones.isEnough()) return fullerZones;
    }
    PartitionQuotas oneOver = new PartitionQuotas(rule, rounds + 1, rounds + 1);
    if (oneOver.isEnough()) return oneOver;
    return new PartitionQuotas(rule, rule.partitions, rule.partitions);
  }

  /**
   * @param maxPerMember the highest number of partitions of a member
   * @param maxPerSlot the highest number of partitions of a zone, for each of its members in a
   *     window
   */
  private PartitionQuotas(PlacementRule rule, int maxPerMember, int maxPerSlot) {
    this.rule = rule;
    this.maxPerMember = maxPerMember;
    maxPerZone = new int[rule.zoneSizes.length];
    for (int zone = 0; zone < maxPerZone.length; zone++) {
      int byRule = rule.zoned ? maxPerZone(zone, maxPerSlot) : rule.partitions;
      maxPerZone[zone] = Math.max(0, Math.min(byRule, rule.zoneSizes[zone] * maxPerMember));
    }
    ideal = new double[rule.members.size()];
    if (isEnough()) fillIdeal();
  }

  private int maxPerZone(int zone, int maxPerSlot) {
    int slots = rule.zoneCap(zone);
    int fair = (slots * rule.partitions + rule.window - 1) / rule.window;
    int over = Math.max(0, maxPerSlot - rule.rounds() - 1);
    return Math.min(slots * maxPerSlot, fair + over);
  }

  private boolean isEnough() {
    return maxPerMember > 0 && Arrays.stream(maxPerZone).asLongStream().sum() >= rule.partitions;
  }

  private void fillIdeal() {
    double level = level(rule.partitions, Double.POSITIVE_INFINITY, this::total);
    for (int zone = 0; zone < maxPerZone.length; zone++) {
      int z = zone;
      double zoneLevel =
          zoneTotal(zone, level) <= maxPerZone[zone]
              ? level
              : level(maxPerZone[zone], level, l -> zoneTotal(z, l));
      for (int m = 0; m < ideal.length; m++) {
        if (rule.zoneOf[m] == zone) ideal[m] = share(m, zoneLevel);
      }
    }
  }

  /**
   * The water level at which {@code filled} is {@code wanted}. The bisection is equal on every
   * node.
   */
  private double level(double wanted, double max, DoubleUnaryOperator filled) {
    double low = 0;
    double high = Math.min(max, rule.partitions);
    for (int i = 0; i < 100; i++) {
      double middle = (low + high) / 2;
      if (filled.applyAsDouble(middle) < wanted) low = middle;
      else high = middle;
    }
    return high;
  }

  private double total(double level) {
    double[] zones = new double[maxPerZone.length];
    for (int m = 0; m < ideal.length; m++) zones[rule.zoneOf[m]] += share(m, level);
    double total = 0;
    for (int zone = 0; zone < zones.length; zone++)
      total += Math.min(maxPerZone[zone], zones[zone]);
    return total;
  }

  private double zoneTotal(int zone, double level) {
    double total = 0;
    for (int m = 0; m < ideal.length; m++) if (rule.zoneOf[m] == zone) total += share(m, level);
    return total;
  }

  private double share(int member, double level) {
    return Math.min(maxPerMember, level * weight(member));
  }

  /** If every member stores every partition, capacity has no effect. */
  private int weight(int member) {
    return rule.window == ideal.length ? 1 : rule.members.get(member).capacity();
  }

  /** The quota of a member as a fraction. The sum over all members is the number of partitions. */
  double ideal(int member) {
    return ideal[member];
  }

  /**
   * The quotas as whole numbers, each rounded down or up, with the number of partitions as their
   * sum. Members that already own more than the lower number are rounded up first, which moves the
   * fewest partitions.
   *
   * @param owned the current number of partitions of each member
   */
  int[] targets(int[] owned) {
    int[] targets = new int[ideal.length];
    int[] zones = new int[maxPerZone.length];
    int left = rule.partitions;
    for (int m = 0; m < targets.length; m++) {
      targets[m] = (int) Math.floor(ideal[m] + MIN_DIFFERENCE);
      zones[rule.zoneOf[m]] += targets[m];
      left -= targets[m];
    }
    int[] order = inRoundingOrder(owned, targets);
    for (int pass = 0; left > 0; pass++) {
      for (int m : order) {
        boolean hasFraction = ideal[m] - targets[m] > MIN_DIFFERENCE;
        boolean hasRoom =
            targets[m] < maxPerMember && zones[rule.zoneOf[m]] < maxPerZone[rule.zoneOf[m]];
        if (left == 0 || !hasRoom || !hasFraction && pass == 0) continue;
        targets[m]++;
        zones[rule.zoneOf[m]]++;
        left--;
      }
    }
    return targets;
  }

  /**
   * The order in which members are rounded up: those that already own more, then by larger
   * fraction, then by id.
   */
  private int[] inRoundingOrder(int[] owned, int[] floors) {
    return IntStream.range(0, floors.length)
        .boxed()
        .sorted(
            Comparator.<Integer>comparingInt(m -> owned[m] > floors[m] ? 0 : 1)
                .thenComparingDouble(m -> floors[m] - ideal[m])
                .thenComparingInt(m -> m))
        .mapToInt(m -> m)
        .toArray();
  }
}
