package io.gramme.simulation.values;

/** What the clients of sessions count, to show that their histories contain it. */
public enum SessionEvent {
  RENEWALS,
  FAILED_RENEWALS,
  LOGOUTS,
  LOGOUTS_AFTER_EXPIRY,
  /** Renewals of a key that has two plain versions with equal times. */
  RENEWALS_IN_TIES,
  /** Sessions whose end is checked, because no majority of the disks was lost. */
  CHECKED_SESSIONS
}
