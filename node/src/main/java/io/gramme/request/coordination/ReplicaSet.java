package io.gramme.request.coordination;

import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.Stage;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.List;
import java.util.stream.Stream;

/**
 * The nodes that store a key for one request.
 *
 * <p>While the partition moves from the replicas S to the replicas T:
 *
 * <pre>
 *   pending   primaries S        one group       learners T without S
 *   joint     primaries S and T  S, and T        none
 *   settled   primaries T        one group       none
 * </pre>
 *
 * @param primaries nodes that read and store the key, in the order of the preference list; at least
 *     one
 * @param groups slots of the primaries; each group must reach the quorum by itself
 * @param learners nodes that receive writes but do not count toward a quorum
 * @param stamp ring stamp of this view; a later ring has a greater one. Replicas reject requests
 *     with a stamp below their fence
 */
public record ReplicaSet(
    List<NodeId> primaries, List<Group> groups, List<NodeId> learners, long stamp) {

  public ReplicaSet {
    primaries = List.copyOf(primaries);
    groups = List.copyOf(groups);
    learners = List.copyOf(learners);
    if (primaries.isEmpty()) throw new IllegalArgumentException("a key needs at least one primary");
    for (Group group : groups) {
      for (int slot : group.slots()) {
        if (slot < 0 || slot >= primaries.size())
          throw new IllegalArgumentException(
              "slot " + slot + " of " + primaries.size() + " primaries");
      }
    }
  }

  /** The replica set of the keys with {@code n} replicas, or fewer in a smaller ring. */
  public static ReplicaSet of(Ring ring, int partition, int n) {
    List<NodeId> all = ring.replicaNodes(partition, n);
    long stamp = ring.stamp(partition);
    if (ring.stage(partition) == Stage.SETTLED) return singleGroup(all, List.of(), stamp);
    List<List<NodeId>> groups = ring.groups(partition, n);
    if (ring.stage(partition) == Stage.JOINT) return jointGroups(all, groups, stamp);
    List<NodeId> before = groups.get(0);
    return singleGroup(before, all.subList(before.size(), all.size()), stamp);
  }

  /**
   * The first {@code n} replicas may stay the same although the partition moves. Then one group is
   * sufficient.
   */
  private static ReplicaSet jointGroups(List<NodeId> all, List<List<NodeId>> groups, long stamp) {
    boolean isSame = groups.stream().allMatch(group -> group.size() == all.size());
    if (isSame) return singleGroup(all, List.of(), stamp);
    List<Group> slotGroups =
        groups.stream().map(group -> new Group(group.stream().map(all::indexOf).toList())).toList();
    return new ReplicaSet(all, slotGroups, List.of(), stamp);
  }

  private static ReplicaSet singleGroup(List<NodeId> primaries, List<NodeId> learners, long stamp) {
    return new ReplicaSet(primaries, Group.ofAll(primaries.size()), learners, stamp);
  }

  /** A replica set for a partition that does not move, without a ring stamp. */
  public static ReplicaSet unfenced(List<NodeId> primaries) {
    return new ReplicaSet(
        primaries, Group.ofAll(primaries.size()), List.of(), VnodeProtocol.UNFENCED);
  }

  /** The set in which a quorum is one of both sets. It has no learners, and the earlier stamp. */
  public ReplicaSet and(ReplicaSet other) {
    List<NodeId> all =
        Stream.concat(primaries.stream(), other.primaries.stream()).distinct().toList();
    List<Group> both = Stream.concat(groupsAmong(all), other.groupsAmong(all)).distinct().toList();
    return new ReplicaSet(all, both, List.of(), Math.min(stamp, other.stamp));
  }

  private Stream<Group> groupsAmong(List<NodeId> all) {
    return groups.stream()
        .map(it -> new Group(it.slots().stream().map(primaries::get).map(all::indexOf).toList()));
  }

  /** The size of the larger group. Quorum words such as "quorum" and "all" refer to it. */
  public int replicas() {
    int max = 0;
    for (Group group : groups) max = Math.max(max, group.size());
    return max;
  }
}
