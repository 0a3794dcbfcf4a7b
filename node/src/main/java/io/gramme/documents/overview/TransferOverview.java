package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Optional;

/**
 * The transfers of a cluster.
 *
 * @param isPaused whether any member has paused its transfers
 * @param moves the transfers in progress, by their partitions
 */
public record TransferOverview(
    boolean isPaused, List<Receiver> receivers, List<MoveProgress> moves) {

  /**
   * The planned transfers to one member, with the complete ones.
   *
   * @param to the id of the member
   * @param bytes the size of the received records
   * @param etaSeconds the remaining time; empty while it receives nothing
   */
  public record Receiver(
      String to,
      int partitions,
      int partitionsLeft,
      long bytes,
      long bytesTotal,
      @JsonInclude(Include.ALWAYS) Optional<Long> etaSeconds) {}

  /** A {@link Move} with the size of its partition. */
  public record MoveProgress(
      int partition,
      List<String> from,
      String to,
      String stage,
      long bytes,
      long bytesTotal,
      String lastError) {

    public MoveProgress {
      from = List.copyOf(from);
    }
  }

  public TransferOverview {
    receivers = List.copyOf(receivers);
    moves = List.copyOf(moves);
  }
}
