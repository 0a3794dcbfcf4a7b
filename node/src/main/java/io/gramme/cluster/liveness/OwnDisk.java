package io.gramme.cluster.liveness;

import io.gramme.core.model.ReapMark;

/** The disk of this node, as {@link DiskCheck} uses it. */
public interface OwnDisk {

  /** The highest reap mark that the disk stores. */
  ReapMark mark();

  /** Whether the node started without data and its peers have not restored it yet. */
  boolean isEmptied();

  /** Whether it has kept outdated data under a new mark, and its peers have not repaired it yet. */
  boolean hasUnrepairedOutdatedData();

  /** Whether it is the restored backup of one node, which no member with data has judged yet. */
  boolean isUnjudgedBackup();

  /** Ends {@link #isUnjudgedBackup}. Does not block. */
  void onBackupJudged();

  /** Whether the backup has no reap mark, but is too young to lack a reaped delete. */
  boolean isCurrentByTime();

  /** The number of replicas of each partition in the ring. */
  int replicas();

  /** Whether the node is a member of the ring or joins it. */
  boolean isParticipant();

  /** Whether this start, or one since a restore, has acknowledged writes that others may lack. */
  boolean hasAcknowledgedWrites();

  /**
   * Whether an earlier start has acknowledged writes before all members had judged the disk. A
   * snapshot from that time says so too, although the ring has all its writes.
   */
  boolean hasEarlierWrites();

  /** Records for later starts whether this one has acknowledged writes. Does not block. */
  void rememberWrites();

  /** Undoes {@link #rememberWrites}, because all members have judged the disk. Does not block. */
  void forgetWrites();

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

  /** Sets the data aside and restarts the node. */
  void setAside(String reason);
}
