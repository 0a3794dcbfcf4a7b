package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of {@link DiskCheck} for a node that is restored from a backup. Such a node knows that
 * its data can be outdated, so it waits until its members have judged it. Not thread-safe.
 */
final class BackupWait {

  private static final Logger LOG = LoggerFactory.getLogger(BackupWait.class);

  private final NodeId self;
  private final OwnDisk disk;
  private boolean showsMark;
  private int roundsOfCause;

  BackupWait(NodeId self, OwnDisk disk) {
    this.self = self;
    this.disk = disk;
  }

  /** No member may rely on a backup while a member that has not answered can be newer. */
  boolean hidesMark() {
    return disk.isUnjudgedBackup() && !showsMark;
  }

  /** Whether the node has started with a backup, which may be judged by now. */
  boolean hasBegun() {
    return disk.isUnjudgedBackup() || showsMark;
  }

  /**
   * Only a member that has kept its disk knows all reapings, and one with a lower mark has not. If
   * all members have answered and none has, the backup is the best that the ring has. It then shows
   * its mark, and waits until each older member has seen that, and so sends it no deleted key. One
   * that has fallen silent may only be cut off from this node's probes, so it counts too.
   *
   * @param members the last answer of each member that has given one
   * @return false while the node must wait
   */
  boolean mayOpen(Collection<ProbeAnswer> members, boolean haveAllAnswered) {
    if (!disk.isUnjudgedBackup()) return true;
    ReapMark own = disk.mark();
    if (!showsMark && (haveAllAnswered || members.stream().anyMatch(it -> canJudge(it, own)))) {
      showsMark = true;
      roundsOfCause = 0;
    }
    List<NodeId> unaware =
        members.stream().filter(it -> isUnaware(it.mark(), own)).map(ProbeAnswer::id).toList();
    if (showsMark && unaware.isEmpty()) {
      disk.onBackupJudged();
      return true;
    }
    disk.hold();
    if (++roundsOfCause == DiskCheck.ROUNDS_WITHOUT_ANSWER) log(unaware);
    return false;
  }

  private static boolean canJudge(ProbeAnswer member, ReapMark own) {
    return !member.isEmptied() && member.mark().stored() >= Math.max(1, own.stored());
  }

  private static boolean isUnaware(ReapMark member, ReapMark own) {
    return member.isOlderThan(own.agreed()) && member.agreed() < own.agreed();
  }

  private void log(List<NodeId> unaware) {
    if (showsMark)
      LOG.warn(
          "Node {} is restored from a backup, and serves nothing until the members with older data"
              + " have noticed it: {}. If one has stopped, start it",
          self,
          unaware);
    else
      LOG.warn(
          "Node {} is restored from a backup, and serves nothing until a member with data responds,"
              + " or all members do. Start them, or restore this node with --force; deleted keys"
              + " can then return",
          self);
  }
}
