package io.gramme.documents;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;

/**
 * {@code GET /admin/hints}: the hints that one node stores.
 *
 * @param isCounted whether the hints of earlier starts are counted; until then the node stores no
 *     hints
 * @param hints the number of all hints
 * @param bytes their size
 * @param bytesLimit their maximum size
 * @param targets the nodes that have hints, or had some since the node started
 * @param partitionsPendingRepair the partitions that missed a write without a hint, by target
 */
public record HintStatus(
    boolean isCounted,
    long hints,
    long bytes,
    long bytesLimit,
    Map<String, Target> targets,
    Map<String, List<Integer>> partitionsPendingRepair) {

  /**
   * The hints of one target.
   *
   * @param hints the number of hints, with those being written or removed
   * @param bytes the size of the hints
   * @param oldestSinceMillis a time before which no hint was stored, in milliseconds since 1970; 0
   *     if there are no hints
   * @param delivered the number of delivered hints since the node started
   * @param damaged the number of unreadable hints since the start of the node or of the buffer; a
   *     range repair replaces each
   * @param refused the number of hints that the ring refuses, because this node has left and they
   *     could bring back deleted values
   * @param isDelivering whether a delivery pass is active
   * @param lastError the error that stopped the last pass; empty if there was none
   * @param nextAttemptMillis the earliest start of the next pass, in milliseconds since 1970
   */
  public record Target(
      long hints,
      long bytes,
      long oldestSinceMillis,
      long delivered,
      long damaged,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long refused,
      boolean isDelivering,
      String lastError,
      long nextAttemptMillis) {

    /** A target that has never had hints. */
    public static final Target NONE = new Target(0, 0, 0, 0, 0, 0, false, "", 0);
  }

  /** The number of hints that the node will still deliver. */
  public long deliverable() {
    return hints - targets.values().stream().mapToLong(Target::refused).sum();
  }
}
