package io.gramme.service.backup;

/**
 * What the sender of a {@link RecordBatch} demands.
 *
 * @param untilMillis the time of the node's clock after which the batch must have no effect
 * @param isSynced whether replicas sync its records, whatever the durability of their buckets
 */
public record BatchTerms(long untilMillis, boolean isSynced) {

  public static final BatchTerms NONE = new BatchTerms(Long.MAX_VALUE, false);
}
