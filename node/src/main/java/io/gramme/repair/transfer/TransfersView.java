package io.gramme.repair.transfer;

import io.gramme.core.model.NodeId;
import io.gramme.documents.TransferStatus;
import io.gramme.documents.TransferStatus.Outgoing;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The state of a node's transfers, for operators.
 *
 * @param isPaused whether an operator has paused them
 * @param incoming the partitions that this node gains, in order
 * @param outgoing the records that this node no longer replicates
 */
public record TransfersView(boolean isPaused, List<Incoming> incoming, Outgoing outgoing) {

  /** The view before the ring is read. */
  public static final TransfersView NONE =
      new TransfersView(false, List.of(), new Outgoing(0, 0, 0, ""));

  public TransfersView {
    incoming = List.copyOf(incoming);
  }

  /** The current rate of all incoming partitions together; 0 without a transfer. */
  public long bytesPerSecond() {
    return incoming.stream().mapToLong(Incoming::bytesPerSecond).sum();
  }

  /** The same state as a document. */
  public TransferStatus document() {
    return new TransferStatus(
        isPaused, incoming.stream().map(Incoming::document).toList(), outgoing);
  }

  /** The current step of a transfer. */
  public enum Phase {
    /** Waits for a place in the fetch queue. */
    QUEUED,
    /** Fetches the partition. */
    FETCHING,
    /** Waits for a retry after a failure. */
    PAUSING,
    /** Compares this replica with all others. */
    COMPARING,
    /** Stores the partition and waits for the other new replicas. */
    READY,
    /** Sets the fences of the old replicas. */
    FENCING,
    /** Compares this replica once more after the fences are set. */
    CONFIRMING,
    /** Enrols this replica, in place of that comparison, because a consistent type exists. */
    ENROLLING,
    /** Has finished and waits for the other new replicas. */
    COMPLETE
  }

  /**
   * A partition that this node gains.
   *
   * @param from the old replicas; during the fetch, its source
   * @param to this node
   * @param keys number of fetched keys
   * @param bytes encoded size of their records
   * @param bytesPerSecond average rate since the start of the current fetch; 0 without a fetch
   * @param etaSeconds estimated time until the fetch ends; -1 if unknown
   * @param lastError message of the last failure; empty if there is none
   */
  public record Incoming(
      int partition,
      List<NodeId> from,
      NodeId to,
      Phase phase,
      long keys,
      long bytes,
      long bytesPerSecond,
      long etaSeconds,
      String lastError) {

    public Incoming {
      from = List.copyOf(from);
    }

    private TransferStatus.Incoming document() {
      return new TransferStatus.Incoming(
          partition,
          from.stream().map(NodeId::value).collect(Collectors.joining(",")),
          to.value(),
          phase.name().toLowerCase(Locale.ROOT),
          keys,
          bytes,
          bytesPerSecond,
          etaSeconds,
          lastError);
    }
  }
}
