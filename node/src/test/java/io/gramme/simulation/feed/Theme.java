package io.gramme.simulation.feed;

import io.gramme.simulation.Fault;
import java.util.List;

/** The situation that a history of a feed makes likely. The seeds take the themes in turn. */
enum Theme {
  ANYTHING,
  /** No fault happens, so no page may return 410. */
  HEALTHY,
  CRASHES(Fault.KILL, Fault.LOSE_POWER),
  SPLITS(Fault.SPLIT, Fault.DISTRUST),
  LOST_DISKS(Fault.WIPE, Fault.DAMAGE, Fault.RESTORE, Fault.SPLIT),
  MOVES(Fault.CHANGE_MEMBERS, Fault.SPLIT),
  /** A key has one replica, so each lost log matters, also that of a new node. */
  SINGLE_REPLICAS(Fault.CHANGE_MEMBERS, Fault.DAMAGE),
  PROPERTIES(Fault.CHANGE_N_VAL, Fault.RESTART_FEED, Fault.DELAY_GOSSIP),
  EXPIRY(Fault.SKEW_CLOCK),
  /** The consumer is absent for longer than the retention. */
  SLOW_CONSUMER,
  /** Logs are read between the numbering of an entry and its submission. */
  CONCURRENT_VNODES,
  CONSISTENT_KEYS(Fault.DISTRUST),
  /** This and the following themes are the scripts of {@link ScriptedAbsence}. */
  MEMBERS_LOSE_DISKS,
  JOINED_NODES_LOSE_DISKS,
  STALE_NODE_LOSES_DISK,
  JOINED_NODES_ARE_DAMAGED;

  final List<Fault> faults;

  Theme(Fault... faults) {
    this.faults = List.of(faults);
  }

  static Theme of(long seed) {
    return values()[Math.floorMod(seed, values().length)];
  }

  /** The n-th seed with this theme, from 0. */
  long seed(int n) {
    return (long) n * values().length + ordinal();
  }

  boolean hasScript() {
    return compareTo(MEMBERS_LOSE_DISKS) >= 0;
  }

  /** Whether the history has no random faults. */
  boolean isScripted() {
    return this == HEALTHY || hasScript();
  }

  boolean hasJoins() {
    return this == JOINED_NODES_LOSE_DISKS || this == JOINED_NODES_ARE_DAMAGED;
  }

  boolean hasThreeReplicas() {
    return this == CONSISTENT_KEYS
        || this == JOINED_NODES_LOSE_DISKS
        || this == STALE_NODE_LOSES_DISK;
  }
}
