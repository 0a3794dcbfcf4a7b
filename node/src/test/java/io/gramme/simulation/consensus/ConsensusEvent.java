package io.gramme.simulation.consensus;

/** What the clients of consistent keys count, to show that their histories contain it. */
public enum ConsensusEvent {
  CONSISTENT_READS,
  CONSISTENT_WRITES,
  FAILED_CONDITIONS,
  REFUSED_REQUESTS,
  UNKNOWN_WRITES,
  REPEATED_WRITES,
  OUTBID_BALLOTS,
  FENCED_BALLOTS,
  REPORTED_COPIES,
  JOINT_PROPOSALS,
  READS_OF_EXPIRED_LEASES,
  WRITES_AFTER_REAPING,
  INCREMENTS,
  MERGE_PATCHES,
  CONSISTENT_RENEWALS,
  UNKNOWN_CHANGES,
  /** Changes whose result has the revision of an earlier one. */
  SHARED_BALLOTS
}
