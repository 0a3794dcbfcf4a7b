package io.gramme.core.ring.claim;

import io.gramme.core.model.NodeId;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/**
 * The preference list of a partition in a large ring. The first members are specific to the
 * partition. All others follow by id, and all partitions share their array. Immutable.
 */
final class CompactPreferenceList extends AbstractList<NodeId> implements RandomAccess {

  private final List<NodeId> first;
  private final NodeId[] members;

  /**
   * For each member in {@code first}, by id: the number of members before it that are not in {@code
   * first}.
   */
  private final int[] gaps;

  /**
   * @param first the start of the list, each member once
   * @param members all members, by id; not copied
   */
  CompactPreferenceList(List<NodeId> first, NodeId[] members) {
    this.first = first;
    this.members = members;
    this.gaps =
        first.stream().mapToInt(node -> Arrays.binarySearch(members, node)).sorted().toArray();
    for (int i = 0; i < gaps.length; i++) gaps[i] -= i;
  }

  @Override
  public NodeId get(int index) {
    if (index < first.size()) return first.get(index);
    int rest = index - first.size();
    return members[rest + skipped(rest)];
  }

  /**
   * The number of members of {@code first} that precede the {@code rest}-th other member, by id.
   */
  private int skipped(int rest) {
    int low = 0;
    int high = gaps.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (gaps[middle] <= rest) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  @Override
  public int size() {
    return members.length;
  }

  @Override
  public int indexOf(Object node) {
    int position = first.indexOf(node);
    if (position >= 0 || !(node instanceof NodeId id)) return position;
    int number = Arrays.binarySearch(members, id);
    return number < 0 ? -1 : first.size() + number - firstBefore(number);
  }

  private int firstBefore(int number) {
    int count = 0;
    while (count < gaps.length && gaps[count] + count < number) count++;
    return count;
  }

  @Override
  public boolean contains(Object node) {
    return indexOf(node) >= 0;
  }
}
