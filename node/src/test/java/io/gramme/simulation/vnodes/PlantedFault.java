package io.gramme.simulation.vnodes;

import io.gramme.simulation.vnodes.Scenario.Theme;
import java.util.Locale;

/** Faults that the simulation must find. It plants them in the disks, clocks and messages. */
enum PlantedFault {
  NONE(Theme.ANYTHING),
  /** The disk ignores the sync of a vote. */
  VOTES_NOT_SYNCED(Theme.CRASH_AFTER_RESPONSE),
  /** A start finds the ceiling 0. */
  PROMISES_LOST_AT_START(Theme.CRASH_AFTER_RESPONSE),
  /** A replica with a new disk votes at once. */
  EMPTY_DISK_VOTES(Theme.DISK_LOST_AFTER_VOTE),
  /** An enrolment does not wait for the end of open phases. */
  ENROLMENT_WITHOUT_WAIT(Theme.DISK_LOST_AFTER_VOTE),
  /** An enrolment takes 0 for the promises of the other replicas. */
  ENROLMENT_WITHOUT_PROMISES(Theme.DISK_LOST_AFTER_PROMISE),
  /** A replica reports every record as voted. */
  COPY_COUNTS_AS_VOTE(Theme.STRANDED_PROPOSALS),
  /** An old replica confirms a fence and does not set it. */
  NO_FENCE(Theme.MOVES),
  /** A write whose proposal had no majority begins again as a new one. */
  RETRY_FORGETS_PROPOSAL(Theme.DUELS),
  /** A coordinator takes the tombstone of an expired value for chosen. */
  EXPIRY_WITHOUT_VOTE(Theme.LEASES),
  /** A replica reports a vote whose sync is under way. */
  VOTE_REPORTED_BEFORE_SYNC(Theme.CRASH_BEFORE_SYNC),
  /** A replica continues to vote after damage. */
  DAMAGE_KEEPS_VOTER_ENTRY(Theme.DISK_LOST_AFTER_VOTE);

  private final Theme theme;

  PlantedFault(Theme theme) {
    this.theme = theme;
  }

  /** The histories that reveal the fault most often. */
  Theme theme() {
    return theme;
  }

  /** The name on the command line. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
