package io.gramme.core.ring.claim;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the preference lists of a layout (Dynamo §4.3, §4.6). Thread-safe.
 *
 * <p>The members start in ring order: the partition's owner, then the owners of the next
 * partitions, each once, then members without partitions by id. From this order, the list takes
 * members zone by zone: the next is always the first remaining member of a zone with the fewest
 * taken. Each prefix of the list therefore uses as many zones as possible, for every N.
 *
 * <p>In a large ring, only the first {@link #MAX_COMPUTED} nodes are in this order. The others
 * follow by id.
 */
public final class PreferenceOrder {

  /**
   * The number of nodes that are specific to a partition. It exceeds the highest N, and gives
   * enough fallbacks to spread the load of a failed node. The rest of the list is shared, so that
   * the lists of many partitions and members do not fill the heap.
   */
  public static final int MAX_COMPUTED = 128;

  private final NodeId[] ids;
  private final int[] owners;
  private final int[] zoneOf;
  private final int zones;

  /** For each turn r, the number of zones with more than r members. Turn r takes one from each. */
  private final int[] turnSizes;

  /**
   * @param members sorted by id, with all owners among them
   */
  public PreferenceOrder(List<Member> members, List<NodeId> owners) {
    this(members, numbersOf(members, owners));
  }

  /** This order follows the changes that a search makes in {@code owners}. */
  PreferenceOrder(List<Member> members, int[] owners) {
    this.ids = members.stream().map(Member::id).toArray(NodeId[]::new);
    Map<String, Integer> zoneNumbers = new HashMap<>();
    this.zoneOf = new int[ids.length];
    for (int m = 0; m < ids.length; m++) {
      String zone = members.get(m).zone();
      zoneNumbers.putIfAbsent(zone, zoneNumbers.size());
      zoneOf[m] = zoneNumbers.get(zone);
    }
    this.zones = zoneNumbers.size();
    this.owners = owners;
    this.turnSizes = new int[ids.length];
    int[] seen = new int[zones];
    for (int zone : zoneOf) turnSizes[seen[zone]++]++;
  }

  private static int[] numbersOf(List<Member> members, List<NodeId> owners) {
    Map<NodeId, Integer> numbers = new HashMap<>();
    for (Member member : members) numbers.put(member.id(), numbers.size());
    return owners.stream().mapToInt(numbers::get).toArray();
  }

  /** The number of members in a whole list. */
  public int size() {
    return ids.length;
  }

  /**
   * The whole list, of which the first {@link #MAX_COMPUTED} nodes are specific to the partition.
   */
  public List<NodeId> all(int partition) {
    List<NodeId> own = first(partition, MAX_COMPUTED);
    return own.size() == ids.length ? own : new CompactPreferenceList(own, ids);
  }

  /** The first {@code n} nodes of the list, or all members. Reads no more owners than necessary. */
  public List<NodeId> first(int partition, int n) {
    int wanted = Math.min(n, ids.length);
    int[] found = new int[ids.length];
    int[] turns = new int[ids.length];
    int[] takenOfZone = new int[zones];
    int[] foundInTurn = new int[ids.length];
    boolean[] isFound = new boolean[ids.length];
    int count = 0;
    for (int i = 0; !isDecided(foundInTurn, wanted); i++) {
      int member = candidate(partition, i);
      if (isFound[member]) continue;
      isFound[member] = true;
      turns[count] = takenOfZone[zoneOf[member]]++;
      foundInTurn[turns[count]]++;
      found[count++] = member;
    }
    return byTurn(found, turns, count, wanted);
  }

  /** The owners in ring order from the partition on, then all members by id. */
  private int candidate(int partition, int i) {
    return i < owners.length ? owners[(partition + i) % owners.length] : i - owners.length;
  }

  /** Whether all members that are not found yet come after the first {@code wanted}. */
  private boolean isDecided(int[] foundInTurn, int wanted) {
    int decided = 0;
    for (int turn = 0; turn < turnSizes.length && decided < wanted; turn++) {
      decided += foundInTurn[turn];
      if (foundInTurn[turn] < turnSizes[turn]) break;
    }
    return decided >= wanted;
  }

  /** Sorts by turn. The counting sort keeps the order within a turn. */
  private List<NodeId> byTurn(int[] found, int[] turns, int count, int wanted) {
    int[] next = new int[turnSizes.length + 1];
    for (int i = 0; i < count; i++) next[turns[i] + 1]++;
    for (int turn = 1; turn < next.length; turn++) next[turn] += next[turn - 1];
    NodeId[] list = new NodeId[count];
    for (int i = 0; i < count; i++) list[next[turns[i]]++] = ids[found[i]];
    return List.of(Arrays.copyOf(list, wanted));
  }
}
