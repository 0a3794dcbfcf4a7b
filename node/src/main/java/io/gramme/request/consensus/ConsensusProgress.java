package io.gramme.request.consensus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The data that all states of a {@link ConsensusRound} share.
 *
 * @param endNanos end of the request, by the monotonic clock
 * @param isConfirmed whether the round may propose the request's own value
 * @param attempts number of attempts that have begun
 * @param proposed revisions with which the request has proposed its value, in ascending order
 * @param valueBytes size of a value that the round needs and that responses have omitted, or 0
 */
public record ConsensusProgress(
    ConsensusLimits limits,
    long endNanos,
    boolean isConfirmed,
    int attempts,
    List<Long> proposed,
    long valueBytes) {

  public ConsensusProgress {
    proposed = List.copyOf(proposed);
  }

  ConsensusProgress confirmed() {
    return new ConsensusProgress(limits, endNanos, true, attempts, proposed, valueBytes);
  }

  ConsensusProgress attempted() {
    return new ConsensusProgress(limits, endNanos, isConfirmed, attempts + 1, proposed, valueBytes);
  }

  ConsensusProgress proposing(long revision) {
    List<Long> all = new ArrayList<>(proposed);
    all.add(revision);
    return new ConsensusProgress(limits, endNanos, isConfirmed, attempts, all, valueBytes);
  }

  ConsensusProgress needing(long bytes) {
    return new ConsensusProgress(limits, endNanos, isConfirmed, attempts, proposed, bytes);
  }

  boolean hasProposed() {
    return !proposed.isEmpty();
  }

  boolean hasEnded(long nowNanos) {
    return nowNanos - endNanos >= 0;
  }

  boolean canRetry(long nowNanos) {
    return attempts < limits.attempts() && !hasEnded(nowNanos);
  }

  /** The time of a phase that begins now. */
  Duration phaseTime(long nowNanos) {
    return Duration.ofNanos(Math.min(limits.phase().toNanos(), endNanos - nowNanos));
  }
}
