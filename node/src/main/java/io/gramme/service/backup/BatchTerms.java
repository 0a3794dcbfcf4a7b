package io.gramme.service.backup;

/**
 * What the sender of a {@link RecordBatch} demands.
 *
 * @param untilMillis the time of the node's clock after which the batch must have no effect
 * @param isSynced whether replicas sync its records, whatever the durability of their buckets
 * @param isConfirmation whether a read of this ring has returned the records. A replica that has
 *     one then only syncs it
 */
public record BatchTerms(long untilMillis, boolean isSynced, boolean isConfirmation) {

  public static final BatchTerms NONE = new BatchTerms(Long.MAX_VALUE, false);

  /** The terms for new records. */
  public BatchTerms(long untilMillis, boolean isSynced) {
    this(untilMillis, isSynced, false);
  }

  /** The terms for records that a read of this ring has returned. */
  public static BatchTerms ofConfirmation(long untilMillis) {
    return new BatchTerms(untilMillis, true, true);
  }
}
