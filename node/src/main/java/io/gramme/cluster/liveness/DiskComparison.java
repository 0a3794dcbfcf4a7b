package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the data of a node with that of the members that have answered.
 *
 * @param own the reap mark of this node
 * @param members the answers of other members of the ring
 */
record DiskComparison(ReapMark own, List<ProbeAnswer> members) {

  boolean isOutdated() {
    return own.isOlderThan(agreed());
  }

  /** The highest mark that all members have stored. An outdated disk can have recorded it. */
  long agreed() {
    return members.stream().mapToLong(it -> it.mark().agreed()).reduce(own.agreed(), Math::max);
  }

  /** The highest mark that any member has stored. */
  long stored() {
    return members.stream().mapToLong(member -> member.mark().stored()).max().orElse(0);
  }

  /**
   * The partitions that have no current replica, so that outdated data is the best that the ring
   * has. Several disks can be lost or outdated, and each node decides alone.
   *
   * @param primaries those of each partition
   * @return empty while that depends on a member that has not answered
   */
  Optional<Set<Integer>> withoutCurrentReplica(NodeId self, List<List<NodeId>> primaries) {
    Set<NodeId> current = new HashSet<>();
    Set<NodeId> lacking = new HashSet<>(Set.of(self));
    for (ProbeAnswer member : members)
      (member.isEmptied() || member.mark().isOlderThan(agreed()) ? lacking : current)
          .add(member.id());
    Set<Integer> found = new HashSet<>();
    for (int partition = 0; partition < primaries.size(); partition++) {
      if (lacking.containsAll(primaries.get(partition))) found.add(partition);
      else if (Collections.disjoint(current, primaries.get(partition))) return Optional.empty();
    }
    return Optional.of(found);
  }

  /** The latest ring that a member has. */
  long ringEpoch() {
    return members.stream().mapToLong(ProbeAnswer::ringEpoch).max().orElse(0);
  }
}
