package io.gramme.simulation.vnodes;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** What the simulation counts, to show that its histories contain it. */
enum Event {
  READS,
  WRITES,
  FAILED_CONDITIONS,
  REFUSED_REQUESTS,
  UNKNOWN_WRITES,
  REPEATED_WRITES,
  FORWARDED_REQUESTS,
  OUTBID_BALLOTS,
  FENCED_BALLOTS,
  REPORTED_COPIES,
  KILLS,
  POWER_LOSSES,
  LOST_BATCHES,
  PAUSES,
  SPLITS,
  FALSE_SUSPICIONS,
  AMBUSHES,
  WIPED_DISKS,
  DAMAGED_DISKS,
  RESTORED_DISKS,
  ENROLMENTS,
  JOINS,
  LEAVES,
  REPLACEMENTS,
  REMOVALS_BY_FORCE,
  JOINT_PROPOSALS,
  LATE_GOSSIP,
  CLEANED_UP_RECORDS,
  CLOCK_JUMPS,
  READS_OF_EXPIRED_LEASES,
  LEASES_EXPIRED_BY_SCAN,
  REAPED_TOMBSTONES,
  WRITES_AFTER_REAPING,
  REPAIRED_RECORDS,
  HINTS,
  CHANGES_OF_N_VAL,
  FEEDS_TURNED_OFF,
  KEYS_WITH_LOST_WRITES,
  READS_DURING_WRITES,
  TRIMMED_LOGS,
  LISTINGS,
  FENCED_QUERIES,
  COMPLETE_PAGES,
  INCOMPLETE_PAGES,
  REFUSED_PAGES,
  FORGOTTEN_CURSORS,
  CHANGES,
  REAPED_CHANGES,
  GONE_FOR_LOST_LOGS,
  GONE_FOR_TRIMMING,
  GONE_FOR_OTHER_CAUSES;

  static Set<Event> ofConsensus() {
    return EnumSet.range(READS, REPAIRED_RECORDS);
  }

  static Set<Event> ofFeeds() {
    Set<Event> events = EnumSet.range(REAPED_TOMBSTONES, GONE_FOR_OTHER_CAUSES);
    events.addAll(EnumSet.range(KILLS, CLOCK_JUMPS));
    events.removeAll(Set.of(JOINT_PROPOSALS, WRITES_AFTER_REAPING));
    events.add(WRITES);
    return events;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
