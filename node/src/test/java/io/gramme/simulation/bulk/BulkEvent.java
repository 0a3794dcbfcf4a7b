package io.gramme.simulation.bulk;

/** What the bulk clients count, to show that their histories contain it. */
public enum BulkEvent {
  /** Results of a batch that had to show an acknowledged version. */
  PROMISED_KEYS_OF_BATCHES,
  PROMISED_KEYS_OF_RANGES,
  KEYS_LEFT_TO_SINGLE_READS,
  /** Responses that have only some parts of their bundle, because a vnode was late. */
  PARTIAL_RESPONSES_TO_BUNDLES,
  RANGES_DURING_MOVES,
  KEYS_DELETED_BY_RANGES,
  /** Writes between the read of a range and its tombstones. */
  WRITES_DURING_DELETES,
  /** Siblings that last-write-wins had hidden. */
  SIBLINGS_REPLACED_BY_PUTS,
  SIBLINGS_REPLACED_BY_DELETES,
  SIBLINGS_REPLACED_BY_RANGES,
  SIBLINGS_REPLACED_BY_IMPORTS,
  SIBLINGS_REPLACED_BY_BLIND_WRITES,
  SIBLINGS_KEPT_AFTER_LAST_WRITE_WINS
}
