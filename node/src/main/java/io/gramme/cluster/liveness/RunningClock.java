package io.gramme.cluster.liveness;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time in which this node could hear its peers. The node judges their silence by it.
 *
 * <p>An actor gives the clock a tick at a fixed interval. While a tick is overdue, the node is
 * <i>stalled</i> and the clock stands still: the process is paused, lacks a processor or collects
 * garbage, or its actors wait in a long queue. The time up to each tick counts, so a node that
 * stalls all the time still notices a dead peer after a fixed number of ticks. Thread-safe.
 */
public final class RunningClock {

  /** Pekko creates failure detectors from settings alone, so they can receive no other clock. */
  public static final RunningClock OF_PROCESS = new RunningClock(System::nanoTime);

  static final Duration TICK_EVERY = Duration.ofMillis(200);

  /** The timers of a healthy node are late too, by up to two ticks of the scheduler. */
  private static final long MAX_STEP_NANOS = TICK_EVERY.plusMillis(100).toNanos();

  private final LongSupplier nanos;
  private boolean awaitsTick;
  private long tickNanos;
  private long stalledBeforeTickNanos;

  /**
   * @param nanos a clock that never goes back
   */
  RunningClock(LongSupplier nanos) {
    this.nanos = nanos;
  }

  synchronized void onTick() {
    long now = nanos.getAsLong();
    stalledBeforeTickNanos = stalledNanos(now);
    tickNanos = now;
    awaitsTick = true;
  }

  /** No further tick comes. All time counts, as it does before the first tick. */
  synchronized void onTicksEnded() {
    onTick();
    awaitsTick = false;
  }

  /** The time without the stalls. It never goes back, and has no fixed origin. */
  synchronized long millis() {
    long now = nanos.getAsLong();
    return TimeUnit.NANOSECONDS.toMillis(now - stalledNanos(now));
  }

  /** The sum of all stalls. It includes one that has just ended, before the late tick arrives. */
  public synchronized long stalledNanos() {
    return stalledNanos(nanos.getAsLong());
  }

  private long stalledNanos(long now) {
    long overdue = awaitsTick ? now - tickNanos - MAX_STEP_NANOS : 0;
    return stalledBeforeTickNanos + Math.max(0, overdue);
  }
}
