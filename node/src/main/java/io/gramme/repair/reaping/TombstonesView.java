package io.gramme.repair.reaping;

/**
 * The tombstones in the partitions that this node owns, at the last scan.
 *
 * @param count number of tombstones in these partitions
 * @param oldestMillis time at which the oldest was written; {@link Long#MAX_VALUE} if there is none
 * @param blockedRounds reap rounds since the node started that did not confirm the tombstones on
 *     all replicas
 * @param lastBlockReason reason of the last of these rounds; empty if there is none
 */
public record TombstonesView(
    long count, long oldestMillis, long blockedRounds, String lastBlockReason) {

  /** The view before the first scan. */
  public static final TombstonesView NONE = new TombstonesView(0, Long.MAX_VALUE, 0, "");
}
