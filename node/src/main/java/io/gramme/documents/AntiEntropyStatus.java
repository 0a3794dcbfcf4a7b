package io.gramme.documents;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code GET /admin/anti-entropy}: the background work of one node.
 *
 * @param running the number of sessions that the node runs
 * @param pendingRepairStarts the starts of the node after which data may be missing
 * @param owedBecause the reasons for these repairs
 * @param partitionsUnverified the partitions whose "not found" does not count toward a quorum
 * @param pairs of the node's replicas and those of its peers
 * @param admission absent until admission control has started
 */
public record AntiEntropyStatus(
    int running,
    List<Integer> pendingRepairStarts,
    List<String> owedBecause,
    List<Integer> partitionsUnverified,
    Totals totals,
    Tombstones tombstones,
    List<Pair> pairs,
    Optional<Admission> admission) {

  /** The sums over all sessions since the node started. */
  public record Totals(
      long sessions,
      long complete,
      long keysCompared,
      long keysSent,
      long keysReceived,
      long bytesSent,
      long bytesReceived) {

    /** The sums before the first session. */
    public static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0);

    public Totals plus(Totals other) {
      return new Totals(
          sessions + other.sessions,
          complete + other.complete,
          keysCompared + other.keysCompared,
          keysSent + other.keysSent,
          keysReceived + other.keysReceived,
          bytesSent + other.bytesSent,
          bytesReceived + other.bytesReceived);
    }
  }

  /**
   * The tombstones in the partitions that the node owns.
   *
   * @param oldestMillis the time at which the oldest was written; absent if there is none
   * @param roundsBlocked the reap rounds that did not confirm the tombstones on all replicas
   * @param lastBlockReason the reason of the last of these rounds; empty if there is none
   */
  public record Tombstones(
      long count, Optional<Long> oldestMillis, long roundsBlocked, String lastBlockReason) {}

  /**
   * Two replicas of a partition.
   *
   * @param isRunning whether the node compares them now
   * @param isDue whether a comparison is urgent, or follows the return of the peer
   * @param lastEqualMillis the time at which a session last left both equal; -1 if none has
   */
  public record Pair(
      int partition,
      String peer,
      boolean isRunning,
      @JsonProperty("is_due") boolean isDue,
      long lastEqualMillis) {}

  /**
   * The limit of background work.
   *
   * @param reason for this rate
   * @param throttledSeconds the time since the rate fell below its maximum
   * @param work the queue of each kind of work
   */
  public record Admission(
      int slicesPerSecond, String reason, long throttledSeconds, Map<String, Queue> work) {}

  /**
   * The requests of one kind of work for slices.
   *
   * @param refused the requests that found the queue full
   */
  public record Queue(int waiting, long granted, long refused) {}
}
