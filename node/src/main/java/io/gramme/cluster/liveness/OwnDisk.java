package io.gramme.cluster.liveness;

import io.gramme.core.model.ReapMark;

/** The disk of this node, as {@link DiskCheck} uses it. */
public interface OwnDisk {

  /** The highest reap mark that the disk stores. */
  ReapMark mark();

  /** Whether the node started without data and its peers have not restored it yet. */
  boolean isEmptied();

  /** Whether the data comes from a backup, and was not compared with all its replicas yet. */
  boolean isRestored();

  /** Whether the backup has no reap mark, but is too young to lack a reaped delete. */
  boolean isCurrentByTime();

  /** The number of replicas of each partition in the ring. */
  int replicas();

  /** Whether the node is a member of the ring or joins it. */
  boolean isParticipant();

  /** Whether this start, or one since a restore, has acknowledged writes that others may lack. */
  boolean hasAcknowledgedWrites();

  /** Makes {@link #hasAcknowledgedWrites} outlast this start, if it is true. Does not block. */
  void rememberWrites();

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

  /** Sets the data aside and restarts the node. */
  void setAside(String reason);
}
