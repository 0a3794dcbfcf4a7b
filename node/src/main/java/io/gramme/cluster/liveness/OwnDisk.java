package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.util.List;
import java.util.Set;

/** The disk of this node, as {@link DiskCheck} uses it. */
public interface OwnDisk {

  /** The highest reap mark that the disk stores. */
  ReapMark mark();

  /** Whether the node started without data and its peers have not restored it yet. */
  boolean isEmptied();

  /** Whether it has kept outdated data under a new mark, and its peers have not repaired it yet. */
  boolean hasUnrepairedOutdatedData();

  /**
   * Whether it is the backup of a node that lacked records, and its peers have not repaired it yet.
   */
  boolean isIncompleteBackup();

  /** Whether it is the restored backup of one node, which no member with data has judged yet. */
  boolean isUnjudgedBackup();

  /** Ends {@link #isUnjudgedBackup}. Does not block. */
  void onBackupJudged();

  /** Whether the backup has no reap mark, but is too young to lack a reaped delete. */
  boolean isCurrentByTime();

  /** The nodes that store each partition of the ring, with the usual number of replicas. */
  List<List<NodeId>> primaries();

  /** Whether the node is a member of the ring or joins it. */
  boolean isParticipant();

  /**
   * Records that the disk takes writes before all members have judged it, so that {@link #setAside}
   * keeps them, also after a restart. The first call blocks briefly.
   */
  void rememberUse();

  /** Undoes {@link #rememberUse}, because all members have judged the disk. Can block briefly. */
  void forgetUse();

  /** Rejects requests of clients until {@link #serve}. */
  void hold();

  /**
   * Records for the status that deleted keys can return from this disk. Blocks briefly, because a
   * new mark or a restart then hides the cause.
   */
  void reportOutdated();

  /** Allows requests of clients: the disk was compared, or no member answers. */
  void serve();

  /** Stores a higher mark. Does not block. */
  void follow(ReapMark higher);

  /** Stores a mark as agreed that the data lacks, and restarts the node. Blocks briefly. */
  void restartAsOutdated(long agreed);

  /**
   * Sets the data aside and restarts the node. The writes since {@link #rememberUse} stay.
   *
   * @param agreed the mark that the data lacks
   * @param needed the partitions that stay whole
   */
  void setAside(String reason, long agreed, Set<Integer> needed);
}
