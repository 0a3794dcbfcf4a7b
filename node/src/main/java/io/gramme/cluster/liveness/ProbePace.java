package io.gramme.cluster.liveness;

import java.time.Duration;

/**
 * Decides when the next round of probes begins, and whether it asks all peers. A node searches
 * often for a missing member. That is no reason to ask the others more often. Not thread-safe.
 */
final class ProbePace {

  /** What the last round has shown. */
  enum State {
    /** This node is not ready, or in no cluster. Its next step depends on all answers. */
    JOINING,
    /** Its cluster lacks a member of the ring. */
    SEARCHING,
    /** Its cluster contains the whole ring. */
    WHOLE
  }

  /** The factor between the probe intervals of a whole and an incomplete cluster. */
  private static final int WHOLE_CLUSTER_FACTOR = 4;

  private final Duration shortPause;
  private final Duration longPause;
  private State state = State.JOINING;
  private long fullRoundMillis;

  ProbePace(Duration probeEvery) {
    shortPause = probeEvery;
    longPause = probeEvery.multipliedBy(WHOLE_CLUSTER_FACTOR);
  }

  /** Begins a round, and returns whether it also asks the peers that are known to be well. */
  boolean beginsFullRound(long nowMillis) {
    if (state == State.SEARCHING && nowMillis - fullRoundMillis < longPause.toMillis())
      return false;
    fullRoundMillis = nowMillis;
    return true;
  }

  /**
   * Ends a round, and returns the time until the next one. The long pause varies, because members
   * that probe in step would all be busy at the same moment.
   *
   * @param random a random number from 0 to 1
   */
  Duration pauseAfter(State found, double random) {
    state = found;
    return found == State.WHOLE
        ? longPause.minusMillis((long) (random * shortPause.toMillis()))
        : shortPause;
  }
}
