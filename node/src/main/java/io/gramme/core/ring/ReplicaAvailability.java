package io.gramme.core.ring;

import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.function.Predicate;

/**
 * How many replicas of the keys are available. While a partition moves, its quorum groups count.
 *
 * @param lowest the lowest number of available replicas of any key
 * @param incomplete the number of partitions without all replicas
 * @param withoutQuorum the number of partitions without a majority of their replicas
 */
public record ReplicaAvailability(int lowest, int incomplete, int withoutQuorum) {

  /**
   * Counts the available replicas of all partitions.
   *
   * @param replicas the number of replicas of the keys
   * @param isAvailable whether a node serves its replicas
   */
  public static ReplicaAvailability of(Ring ring, int replicas, Predicate<NodeId> isAvailable) {
    int lowest = Integer.MAX_VALUE;
    int incomplete = 0;
    int withoutQuorum = 0;
    for (int partition = 0; partition < ring.partitions(); partition++) {
      boolean isComplete = true;
      boolean hasQuorum = true;
      for (List<NodeId> group : ring.groups(partition, replicas)) {
        int available = (int) group.stream().filter(isAvailable).count();
        lowest = Math.min(lowest, available);
        isComplete &= available == group.size();
        hasQuorum &= 2 * available > group.size();
      }
      if (!isComplete) incomplete++;
      if (!hasQuorum) withoutQuorum++;
    }
    return new ReplicaAvailability(lowest, incomplete, withoutQuorum);
  }
}
