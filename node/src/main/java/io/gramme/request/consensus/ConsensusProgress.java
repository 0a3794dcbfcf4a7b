package io.gramme.request.consensus;

import io.gramme.core.causality.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The data that all states of a {@link ConsensusRound} share.
 *
 * @param endNanos end of the request, by the monotonic clock
 * @param isConfirmed whether the round may propose the request's own value
 * @param attempts number of attempts that have begun
 * @param proposed revisions with which the request has proposed a value, in ascending order
 * @param valueBytes size of a value that the round needs and that responses have omitted, or 0
 */
public record ConsensusProgress(
    ConsensusLimits limits,
    long endNanos,
    boolean isConfirmed,
    int attempts,
    List<Proposed> proposed,
    long valueBytes) {

  /**
   * A proposal of the request.
   *
   * @param outcome the outcome if this revision is chosen
   */
  public record Proposed(long revision, Version proposal, Decision outcome) {}

  public ConsensusProgress {
    proposed = List.copyOf(proposed);
  }

  ConsensusProgress confirmed() {
    return new ConsensusProgress(limits, endNanos, true, attempts, proposed, valueBytes);
  }

  ConsensusProgress attempted() {
    return new ConsensusProgress(limits, endNanos, isConfirmed, attempts + 1, proposed, valueBytes);
  }

  ConsensusProgress proposing(long revision, Version proposal, Decision outcome) {
    List<Proposed> all = new ArrayList<>(proposed);
    all.add(new Proposed(revision, proposal, outcome));
    return new ConsensusProgress(limits, endNanos, isConfirmed, attempts, all, valueBytes);
  }

  ConsensusProgress needing(long bytes) {
    return new ConsensusProgress(limits, endNanos, isConfirmed, attempts, proposed, bytes);
  }

  /** Empty if the request has not proposed this revision. */
  Optional<Decision> outcomeOf(long revision) {
    for (Proposed each : proposed)
      if (each.revision() == revision) return Optional.of(each.outcome());
    return Optional.empty();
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
