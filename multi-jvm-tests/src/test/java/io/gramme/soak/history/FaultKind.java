package io.gramme.soak.history;

/** The faults of a soak run. */
public enum FaultKind {
  /** A node pauses for longer than the replica timeout, but hardly long enough to be noticed. */
  SHORT_PAUSE,
  /** One or two nodes pause until the others count them as unreachable. */
  LONG_PAUSE,
  KILL,
  /** One, several or all members lose power at once, and with it what they have not synced. */
  POWER_LOSS,
  /** A part of a loss of power: it leaves a node's last write with zeros in place of its end. */
  GARBLED_LOG,
  /** One sync of a node's records fails. */
  FAILED_SYNC,
  PARTITION,
  /** A node is killed and starts without its data directory. */
  LOST_DISK,
  LEAVE,
  JOIN,
  /** A node with an empty disk takes the place of a member that has lost its disk for good. */
  REPLACEMENT
}
