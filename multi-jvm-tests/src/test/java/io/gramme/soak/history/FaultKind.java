package io.gramme.soak.history;

/** The faults of a soak run. */
public enum FaultKind {
  /** A node pauses for longer than the replica timeout, but hardly long enough to be noticed. */
  SHORT_PAUSE,
  /** One or two nodes pause until the others count them as unreachable. */
  LONG_PAUSE,
  KILL,
  PARTITION,
  /** A node is killed and starts without its data directory. */
  LOST_DISK,
  LEAVE,
  JOIN,
  /** A node with an empty disk takes the place of a member that has lost its disk for good. */
  REPLACEMENT
}
