package io.gramme.simulation.values;

/** What the clients of sessions count, to show that their histories contain it. */
public enum SessionEvent {
  RENEWALS,
  FAILED_RENEWALS,
  LOGOUTS,
  LOGOUTS_AFTER_EXPIRY,
  /** Merges of two versions with equal times, of which one is a renewal. */
  RENEWALS_IN_TIES,
  /** Sessions during which no disk was lost, so that their end is checked. */
  CHECKED_SESSIONS
}
