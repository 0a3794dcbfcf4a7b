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
    /** No member that stores reap marks has answered. */
    UNKNOWN,
    /** The disk has followed all reaped deletes. */
    CURRENT,
    /** The disk lacks a reaped delete, and all other members have newer data. */
    OUTDATED,
    /**
     * The disk lacks a reaped delete, and another member does too or is empty. The data may be the
     * only copy, for example after a restore of all nodes.
     */
    OUTDATED_LIKE_OTHERS
  }

  DiskComparison {
    members = members.stream().filter(member -> member.mark().isKnown()).toList();
  }

  /** The highest mark that all members have stored. */
  long agreed() {
    return members.stream().mapToLong(member -> member.mark().agreed()).max().orElse(0);
  }

  /** The highest mark that any member has stored. */
  long stored() {
    return members.stream().mapToLong(member -> member.mark().stored()).max().orElse(0);
  }

  Age age() {
    if (members.isEmpty()) return Age.UNKNOWN;
    if (!own.isOlderThan(agreed())) return Age.CURRENT;
    boolean isAlone =
        members.stream()
            .noneMatch(member -> member.isEmptied() || member.mark().isOlderThan(agreed()));
    return isAlone ? Age.OUTDATED : Age.OUTDATED_LIKE_OTHERS;
  }
}
