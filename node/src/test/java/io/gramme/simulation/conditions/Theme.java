package io.gramme.simulation.conditions;

import io.gramme.simulation.Fault;
import java.util.List;

/** The situation that a history of conditions makes likely. The seeds take the themes in turn. */
enum Theme {
  ANYTHING,
  /** Several coordinators compete, and many proposals reach only a minority. */
  DUELS(Fault.DISTRUST),
  /** Replicas lose their power after a promise or a vote. */
  CRASHES(Fault.BLACK_OUT),
  /** The clients pause until their tombstones are reaped, at some replicas. */
  REAPING(Fault.DISTRUST),
  /** The reaping of other keys raises the horizon of some replicas. */
  HORIZONS(Fault.DISTRUST),
  /** The members change, while one replica misses the writes. */
  MOVES(Fault.CHANGE_MEMBERS),
  LOST_DISKS(Fault.WIPE, Fault.DAMAGE, Fault.RESTORE),
  N_VAL(Fault.CHANGE_N_VAL, Fault.DELAY_GOSSIP, Fault.DISTRUST),
  /** Plain writes stay at one replica, and the rivals name no version. */
  MISSED_WRITES;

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
}
