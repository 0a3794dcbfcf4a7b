package io.gramme.core.ring.claim;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The rule for the owners of successive partitions (Dynamo §4.3, §4.6), computed for one
 * membership.
 *
 * <p>Each window of N successive partitions has N distinct owners (all members, if there are
 * fewer). No zone occurs in it more often than necessary. On the closed ring of Q partitions this
 * is possible if and only if at least ⌈Q / ⌊Q / N⌋⌉ owners are available to a window (the circular
 * chromatic bound: colouring the (N-1)th power of a cycle, Prowse and Woodall 2003). Three members
 * with N = 3 and Q = 64 are one too few: 3 does not divide 64, so N - 1 windows at the end of the
 * ring have a repeated owner.
 */
public final class PlacementRule {

  final List<Member> members;
  final int partitions;

  /** The length of the windows that are checked: N, or the number of partitions if it is lower. */
  final int replicas;

  /** The minimum distance between two partitions of one member. */
  final int window;

  /** The zone of each member, as its position in the sorted zone names. */
  final int[] zoneOf;

  /** The number of members of each zone. */
  final int[] zoneSizes;

  /** The highest number of partitions of one zone in a window: the lowest that fills a window. */
  final int zoneLevel;

  /** Whether the zones restrict owners more than the rule of distinct members does. */
  final boolean zoned;

  private final boolean nodesPossible;
  private final boolean zonesPossible;
  private final Map<NodeId, Integer> indexes = new HashMap<>();

  /**
   * @param members sorted by id, without duplicates
   */
  public PlacementRule(List<Member> members, int partitions, int replicas) {
    this(members, partitions, replicas, true);
  }

  private PlacementRule(List<Member> members, int partitions, int replicas, boolean byZone) {
    this.members = members;
    this.partitions = partitions;
    this.replicas = Math.min(replicas, partitions);
    this.window = Math.min(this.replicas, members.size());
    for (int m = 0; m < members.size(); m++) indexes.put(members.get(m).id(), m);
    List<String> zones = members.stream().map(Member::zone).distinct().sorted().toList();
    zoneOf = members.stream().mapToInt(member -> zones.indexOf(member.zone())).toArray();
    zoneSizes = new int[zones.size()];
    for (int zone : zoneOf) zoneSizes[zone]++;
    zoneLevel = level();
    zoned = byZone && slots(zoneLevel) < members.size();
    nodesPossible = members.size() >= slotsNeeded();
    zonesPossible = slots(zoneLevel) >= slotsNeeded() || repeats();
  }

  /** The same rule without zones. */
  PlacementRule unzoned() {
    return new PlacementRule(members, partitions, replicas, false);
  }

  /** The position of a member in the order of ids; -1 if the node is not a member. */
  int indexOf(NodeId node) {
    return indexes.getOrDefault(node, -1);
  }

  /** The owners as member numbers; -1 for an owner that is not a member. */
  int[] indexesOf(List<NodeId> owners) {
    return owners.stream().mapToInt(this::indexOf).toArray();
  }

  /** The number of partitions of each member. */
  int[] count(int[] owners) {
    int[] owned = new int[members.size()];
    for (int member : owners) if (member >= 0) owned[member]++;
    return owned;
  }

  /** The highest number of partitions of one zone in a window. */
  int zoneCap(int zone) {
    return Math.min(zoneLevel, zoneSizes[zone]);
  }

  /** The number of whole windows in the ring, which limits the partitions of a member. */
  int rounds() {
    return partitions / window;
  }

  /** Whether an assignment without violations exists. */
  public boolean isPossible() {
    return nodesPossible && (zonesPossible || !zoned);
  }

  private int level() {
    int level = 1;
    while (slots(level) < window) level++;
    return level;
  }

  private int slots(int level) {
    int slots = 0;
    for (int size : zoneSizes) slots += Math.min(level, size);
    return slots;
  }

  private int slotsNeeded() {
    return (partitions + rounds() - 1) / rounds();
  }

  /**
   * Whether the zones can repeat. Without a spare member they must, with a period that divides both
   * N and Q.
   */
  private boolean repeats() {
    int period = window;
    while (partitions % period != 0 || window % period != 0) period--;
    for (int zone = 0; zone < zoneSizes.length; zone++) {
      if (zoneCap(zone) % (window / period) != 0) return false;
    }
    return slots(zoneLevel) == window;
  }

  /** All violations of the rule, in the order of the ring. */
  List<PlacementViolation> violations(int[] owners) {
    List<Integer> narrow = new ArrayList<>();
    List<Integer> crowded = new ArrayList<>();
    for (int start = 0; start < partitions; start++) {
      if (distinct(owners, start) < window) narrow.add(start);
      else if (zoned && isCrowded(owners, start)) crowded.add(start);
    }
    // The end of the ring alone breaks at most N - 1 windows. For zones, no such simple bound
    // exists;
    // more than half of the ring cannot be a consequence of its end.
    boolean nodesAvoidable = nodesPossible || narrow.size() >= window;
    boolean zonesAvoidable =
        zonesPossible || narrow.size() + crowded.size() > Math.max(4 * window, partitions / 2);
    return Stream.concat(
            narrow.stream().map(start -> tooFewNodes(owners, start, nodesAvoidable)),
            crowded.stream().map(start -> crowdedZone(owners, start, zonesAvoidable)))
        .sorted(Comparator.comparing(PlacementViolation::partition))
        .toList();
  }

  int distinct(int[] owners, int start) {
    int distinct = 0;
    for (int i = 0; i < replicas; i++) {
      boolean first = true;
      for (int j = 0; j < i && first; j++) first = at(owners, start + j) != at(owners, start + i);
      if (first) distinct++;
    }
    return distinct;
  }

  boolean isCrowded(int[] owners, int start) {
    int[] counts = new int[zoneSizes.length];
    for (int i = 0; i < window; i++) {
      int zone = zoneOf[at(owners, start + i)];
      counts[zone]++;
      if (counts[zone] > zoneLevel) return true;
    }
    return false;
  }

  int at(int[] owners, int position) {
    return owners[position % partitions];
  }

  private PlacementViolation tooFewNodes(int[] owners, int start, boolean avoidable) {
    return new PlacementViolation(
        PlacementViolation.Rule.DISTINCT_NODES,
        start,
        range(start)
            + " have "
            + distinct(owners, start)
            + " distinct owners instead of "
            + window
            + ": "
            + names(owners, start)
            + (avoidable ? "" : unavoidable(members.size() + " members")),
        avoidable);
  }

  private PlacementViolation crowdedZone(int[] owners, int start, boolean avoidable) {
    Set<String> zones = new TreeSet<>();
    for (int i = 0; i < window; i++) zones.add(members.get(at(owners, start + i)).zone());
    return new PlacementViolation(
        PlacementViolation.Rule.SPREAD_ZONES,
        start,
        range(start)
            + " have more than "
            + zoneLevel
            + " in one zone: "
            + names(owners, start)
            + " in "
            + zones
            + (avoidable ? "" : unavoidable(zoneSizes.length + " zones")),
        avoidable);
  }

  private String range(int start) {
    return "partitions " + start + " to " + (start + replicas - 1) % partitions;
  }

  private String unavoidable(String numbers) {
    return " (unavoidable with " + numbers + " and " + partitions + " partitions)";
  }

  private List<NodeId> names(int[] owners, int start) {
    List<NodeId> names = new ArrayList<>();
    for (int i = 0; i < replicas; i++) names.add(members.get(at(owners, start + i)).id());
    return names;
  }
}
