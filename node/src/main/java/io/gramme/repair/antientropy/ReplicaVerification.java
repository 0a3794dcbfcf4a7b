package io.gramme.repair.antientropy;

import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.storage.files.StorageFailedException;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the comparison of this node's unverified replicas and marks them as verified. After the
 * last one, the full repairs of the node are complete.
 */
final class ReplicaVerification {

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaVerification.class);

  private final SessionScheduler scheduler;
  private final VerifiedReplicas verified;
  private final AntiEntropy.RepairLog repairLog;
  private final SortedSet<Integer> unverified = new TreeSet<>();
  private List<Integer> pendingRepairs = List.of();

  ReplicaVerification(
      SessionScheduler scheduler, VerifiedReplicas verified, AntiEntropy.RepairLog repairLog) {
    this.scheduler = scheduler;
    this.verified = verified;
    this.repairLog = repairLog;
    readPendingRepairs();
  }

  /** The partitions that are unverified. */
  SortedSet<Integer> unverified() {
    return Collections.unmodifiableSortedSet(unverified);
  }

  /** The starts of the node after which data may be missing. */
  List<Integer> pendingRepairs() {
    return pendingRepairs;
  }

  /**
   * Checks all partitions of which this node is a primary.
   *
   * @return whether the results have changed
   */
  boolean checkAll() {
    SortedSet<Integer> primaries = scheduler.primaryPartitions();
    // No session compares a partition that this node has given away.
    boolean hasChanged = unverified.retainAll(primaries);
    for (int partition : primaries) hasChanged |= checkPartition(partition);
    return completeRepairs() || hasChanged;
  }

  /**
   * Checks one partition, after the end of a session.
   *
   * @return whether the results have changed
   */
  boolean check(int partition) {
    boolean hasChanged = scheduler.isPrimary(partition) && checkPartition(partition);
    return completeRepairs() || hasChanged;
  }

  private boolean checkPartition(int partition) {
    int count = verified.lossCount(partition);
    if (verified.isVerified(partition)) return unverified.remove(partition);
    boolean isNew = unverified.add(partition);
    if (isNew) readPendingRepairs();
    if (!scheduler.onUnverified(partition, count)) return isNew;
    verified.markVerified(partition, count);
    if (verified.isVerified(partition)) unverified.remove(partition);
    // A further loss in a partition that was unverified already may have recorded a repair.
    if (unverified.isEmpty()) readPendingRepairs();
    return true;
  }

  /** A read error is temporary: the pending repairs are read again later. */
  private void readPendingRepairs() {
    try {
      pendingRepairs = List.copyOf(repairLog.pending().get());
    } catch (StorageFailedException e) {
      LOG.warn("Cannot read the pending full repairs, will retry: {}", e.getMessage());
    }
  }

  /** Reads the list before it checks the partitions. A repair that is recorded later thus stays. */
  private boolean completeRepairs() {
    if (pendingRepairs.isEmpty()
        || scheduler.primaryPartitions().isEmpty()
        || !unverified.isEmpty()) return false;
    try {
      List<Integer> pending = repairLog.pending().get();
      if (!scheduler.primaryPartitions().stream().allMatch(verified::isVerified)) return false;
      pending.forEach(repairLog.completed()::accept);
      pendingRepairs = List.copyOf(repairLog.pending().get());
      LOG.info("This node has compared all its replicas with those of the other members.");
    } catch (StorageFailedException e) {
      LOG.warn("Cannot record the completed full repair, will retry: {}", e.getMessage());
    }
    return true;
  }
}
