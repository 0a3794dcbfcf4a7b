package io.gramme.documents;

import java.util.List;

/**
 * {@code GET /admin/transfers}: the transfers of one node.
 *
 * @param isPaused whether an operator has paused them
 * @param transfers the partitions that the node gains, in order
 */
public record TransferStatus(boolean isPaused, List<Incoming> transfers, Outgoing outgoing) {

  /**
   * A partition that the node gains.
   *
   * @param from the old replicas, separated by commas; during the fetch, its source
   * @param stage the current step
   * @param keys the number of fetched keys
   * @param bytes the encoded size of their records
   * @param etaSeconds the estimated time until the fetch ends; -1 if it is unknown
   * @param lastError the message of the last failure; empty if there is none
   */
  public record Incoming(
      int partition,
      String from,
      String to,
      String stage,
      long keys,
      long bytes,
      long bytesPerSecond,
      long etaSeconds,
      String lastError) {}

  /**
   * The cleanup of records that the node no longer replicates.
   *
   * @param partitionsNotChecked the partitions that were not checked since the ring changed
   * @param partitionsUnfinished the partitions that still store such records
   * @param recordsCleanedUp the deleted records since the node started
   * @param lastError the reason why records remain; empty if none do
   */
  public record Outgoing(
      int partitionsNotChecked,
      int partitionsUnfinished,
      long recordsCleanedUp,
      String lastError) {}
}
