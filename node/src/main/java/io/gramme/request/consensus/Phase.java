package io.gramme.request.consensus;

import io.gramme.core.model.NodeId;
import java.time.Duration;

/**
 * One {@code Prepare} or {@code Accept} to all primaries.
 *
 * @param number distinguishes the responses from those to other phases of the request; at least 1
 * @param endNanos time from which no response counts, by the monotonic clock. A timer would not be
 *     sufficient: after a pause of the process, a response can come before it
 * @param isInGrace whether the timer ends the phase early, because the round can continue without
 *     the missing responses
 */
public record Phase(int number, Votes votes, long endNanos, boolean isInGrace) {

  Phase with(NodeId from, Vote vote) {
    return new Phase(number, votes.with(from, vote), endNanos, isInGrace);
  }

  Phase inGrace() {
    return new Phase(number, votes, endNanos, true);
  }

  boolean hasEnded(long nowNanos) {
    return nowNanos - endNanos >= 0;
  }

  Duration graceTime(ConsensusLimits limits, long nowNanos) {
    return Duration.ofNanos(Math.max(0, Math.min(limits.grace().toNanos(), endNanos - nowNanos)));
  }
}
