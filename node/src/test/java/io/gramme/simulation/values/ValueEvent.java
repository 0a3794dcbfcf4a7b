package io.gramme.simulation.values;

/** What the checks of values count, to show that they had something to check. */
public enum ValueEvent {
  VERSIONS,
  ACKNOWLEDGED_WRITES,
  /** Writes that had to succeed, by I3. */
  REQUIRED_WRITES,
  REQUIRED_WRITES_OF_BATCHES,
  /** Versions that are not the first of their request. */
  REPEATED_VERSIONS,
  DATA_TYPE_UPDATES,
  /** Acknowledged writes whose last safe copy a fault has taken. */
  EXCUSED_WRITES,
  /** Reads that had to return all acknowledged writes, by I5. */
  FRESH_READS,
  /** Those of them that fallbacks could have answered. */
  FRESH_READS_BESIDE_HINTS,
  /** Writes that had to win over the earlier ones of a majority, by I8. */
  ORDERED_WRITES,
  /** Versions with a time that an origin has raised. */
  RAISED_WRITES,
  CHECKED_REAPS,
  /** Results that queries had to return, by I9. */
  PROMISED_RESULTS,
  RESULTS_OF_FIELDS,
  DESCENDING_RESULTS,
  /** Pairs of indexes that the two sides of a split have declared. */
  DECLARATIONS_DURING_SPLITS,
  BATCHED_KEYS,
  /** Reads of queries whose replicas differed. */
  DISPUTED_ENTRIES,
  /** Reads whose token required something, by I10. */
  SATISFIED_TOKENS,
  REFUSED_TOKENS,
  TOKENS_AFTER_REAPING,
  /** This and the following events happen while their partition moves. */
  WRITES_DURING_MOVES,
  REQUIRED_WRITES_DURING_MOVES,
  UPDATES_DURING_MOVES,
  FRESH_READS_DURING_MOVES,
  RESULTS_DURING_MOVES,
  TOKENS_DURING_MOVES,
  /** Requests that a replica has rejected for their old ring. */
  FENCED_READS,
  FENCED_WRITES,
  FENCED_SEARCHES
}
