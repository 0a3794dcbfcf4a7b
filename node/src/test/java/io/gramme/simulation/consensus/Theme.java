package io.gramme.simulation.consensus;

import io.gramme.simulation.Fault;
import java.util.List;

/**
 * The situation that a history of consistent keys makes likely. The seeds take the themes in turn.
 */
enum Theme {
  ANYTHING(20_000),
  /** Several coordinators compete, and many proposals reach only a minority. */
  DUELS(8_000, Fault.DISTRUST),
  STRANDED_PROPOSALS(8_000),
  /** Most values are leases, and the clocks differ. */
  LEASES(8_000, Fault.SKEW_CLOCK, Fault.DISTRUST),
  /** The clients leave deleted keys alone until their tombstones are reaped. */
  REAPING(8_000),
  /** The members change, and the gossip is late. */
  MOVES(20_000, Fault.CHANGE_MEMBERS, Fault.DISTRUST),
  CRASH_AFTER_RESPONSE(8_000),
  CRASH_BEFORE_SYNC(8_000, Fault.DISTRUST),
  DISK_LOST_AFTER_PROMISE(20_000),
  DISK_LOST_AFTER_VOTE(20_000);

  /** The time during which the clients work. */
  final int durationMillis;

  final List<Fault> faults;

  Theme(int durationMillis, Fault... faults) {
    this.durationMillis = durationMillis;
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
