package io.gramme.cluster.liveness;

import io.gramme.core.model.ReapMark;
import java.util.List;

/**
 * Compares the data of a node with that of the members that have answered.
 *
 * @param own the reap mark of this node
 * @param members the answers of other members of the ring
 */
record DiskComparison(ReapMark own, List<ProbeAnswer> members) {

  /** The result of the comparison. */
  enum Age {
    /** No member has answered. */
    UNKNOWN,
    /** The disk has followed all reaped deletes. */
    CURRENT,
    /** The disk lacks a reaped delete, and each partition has a replica with newer data. */
    OUTDATED,
    /**
     * The disk lacks a reaped delete, and so many other members do too, or are empty, that it may
     * have the only copy of a partition.
     */
    OUTDATED_LIKE_OTHERS,
    /** The disk lacks a reaped delete, and the missing members decide what follows. */
    UNDECIDED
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
   * Several disks can be lost or outdated, and each node decides alone. The data therefore goes
   * only when so many members are current that each partition has one.
   *
   * @param ringSize the number of members, with this node
   */
  Age age(int ringSize, int replicas) {
    if (!own.isOlderThan(agreed())) return members.isEmpty() ? Age.UNKNOWN : Age.CURRENT;
    int dispensable = Math.min(replicas, ringSize) - 1;
    if (lacking() >= dispensable) return Age.OUTDATED_LIKE_OTHERS;
    return members.size() - lacking() >= ringSize - dispensable ? Age.OUTDATED : Age.UNDECIDED;
  }

  /** The latest ring that a member has. */
  long ringEpoch() {
    return members.stream().mapToLong(ProbeAnswer::ringEpoch).max().orElse(0);
  }

  /** The number of members that are empty or outdated. */
  private long lacking() {
    return members.stream().filter(it -> it.isEmptied() || it.mark().isOlderThan(agreed())).count();
  }
}
