package io.gramme.platform.stats;

/** How a request for a consistent key has ended: a label of {@link Metric#CONSENSUS_ROUNDS}. */
public enum ConsensusOutcome {
  READ,
  WRITTEN,
  /** The function of a change has run, whether or not it has changed the value. */
  APPLIED,
  CONDITION_FAILED,
  NOTHING_TO_DELETE,
  /** The request has changed nothing. */
  REFUSED,
  /** The write takes effect at most once, perhaps later. */
  UNKNOWN
}
