package io.gramme.simulation;

/** The kinds of faults. A {@link Scenario} selects some, and the {@link Nemesis} injects them. */
public enum Fault {
  KILL,
  /** A machine keeps only what it has synced, and perhaps a torn write. */
  LOSE_POWER,
  /** All machines lose their power at once. */
  BLACK_OUT,
  /** A node stops cleanly. Sometimes a version without indexes runs before the next start. */
  STOP,
  PAUSE,
  /** Nodes pause between two steps of a request, see {@link Stalls}. */
  STALL,
  /** The network has two sides, perhaps with a bridge or with messages in one direction. */
  SPLIT,
  /** One node is cut off from all others. */
  ISOLATE,
  /** Messages are lost, late or repeated for a while. */
  STORM,
  /** A node suspects a running peer until its next probe. */
  SUSPECT,
  /** Some nodes take a running peer for down. */
  DISTRUST,
  WIPE,
  DAMAGE,
  RESTORE,
  /** A node starts with a copy of its disk from before a tombstone was reaped. */
  OLD_DISK,
  FULL_DISK,
  FAILING_DISK,
  /** One sync fails. The reopened engine has its batch, or lacks earlier ones without a sync. */
  FAILING_SYNC,
  SLOW_DISK,
  /** A clock gets another error, within the limit of the scenario. */
  SKEW_CLOCK,
  /** One clock, a minority or all are wrong by two hours for a while. */
  JUMP_CLOCK,
  /** Up to half of the machines start with wrong clocks, cut off or while another is down. */
  BOOT_WITH_WRONG_CLOCK,
  /** Nodes restart at new addresses, or at each other's. */
  MOVE,
  /** Members join, leave, are replaced or are removed by force. */
  CHANGE_MEMBERS,
  DELAY_GOSSIP,
  /** The clients that own a bucket inject this fault and the next. */
  CHANGE_N_VAL,
  /** A feed is turned off, and on again. */
  RESTART_FEED
}
