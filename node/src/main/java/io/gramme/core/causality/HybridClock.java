package io.gramme.core.causality;

import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A hybrid logical clock (Kulkarni et al. 2014). It follows the times of other nodes unless they
 * are too far ahead of the wall clock. It goes back only with a large step of that clock: a time
 * from before the correction would end the data types that it updates. While the wall clock is
 * disputed, it advances only to the {@linkplain NodeTime#earliestMillis earliest time}: a replica
 * corrects a write that is too early, but one from the future wins for hours.
 *
 * <p>Thread-safe.
 */
public final class HybridClock {

  /** No clock that merely has the wrong time zone differs by this much. */
  public static final long MAX_ERROR_MILLIS = Duration.ofDays(1).toMillis();

  private static final long MILLIS = 1_000;

  private final NodeTime time;
  private final long maxDriftMillis;
  private final AtomicLong last = new AtomicLong();
  private final AtomicLong ignored = new AtomicLong();

  /**
   * @param time the wall clock
   * @param maxDriftMillis largest difference to the wall clock at which this clock follows a
   *     foreign time
   */
  public HybridClock(NodeTime time, long maxDriftMillis) {
    this.time = time;
    this.maxDriftMillis = maxDriftMillis;
  }

  /** The wall clock. */
  public NodeTime time() {
    return time;
  }

  /** How far a right time can be ahead: a node that is ahead follows one that is ahead of it. */
  public long maxLeadMillis() {
    return 2 * Math.max(ClockState.MAX_STEP, maxDriftMillis);
  }

  /** A time later than all earlier ones that are within the {@link #maxLeadMillis}. */
  public HybridTime now() {
    return new HybridTime(last.updateAndGet(this::next));
  }

  /** A time that is later than {@code stored} too. Later times of this node exceed it. */
  public HybridTime after(HybridTime stored) {
    follow(stored);
    return now().atLeastAfter(stored);
  }

  /** Microseconds since 1970, which no other call returns. Later times of this node exceed them. */
  public long uniqueMicros() {
    long packed =
        last.updateAndGet(it -> HybridTime.ofMicros(new HybridTime(next(it)).micros()).packed());
    return new HybridTime(packed).micros();
  }

  /** It reads the wall clock last, so that a pause of the thread does not look like a step. */
  private long next(long previous) {
    long millis = time.earliestMillis();
    long wall = HybridTime.ofMillis(millis).packed();
    long previousMillis = new HybridTime(previous).millis();
    boolean hasStepped =
        previousMillis - millis > maxLeadMillis()
            && !(time.isDisputed() && previousMillis - time.getAsLong() <= MAX_ERROR_MILLIS);
    return hasStepped ? wall : Math.max(previous + 1, wall);
  }

  /**
   * The time from which the lifetime of a new value counts, see {@link SteadyClock#expiryStart}.
   */
  public long expiryStartMillis(Payload payload) {
    if (payload instanceof DataTypeUpdate update)
      return time.expiryStart(update.lifetime().seconds() * MILLIS);
    boolean expires = payload instanceof Value value && value.expiry() instanceof Expiry.After;
    return time.expiryStart(
        expires ? ((Expiry.After) ((Value) payload).expiry()).seconds() * MILLIS : 0);
  }

  /**
   * Makes later times follow {@code foreign}. A time that is too far ahead is ignored and counted.
   */
  public void observe(HybridTime foreign) {
    advanceTo(foreign, maxDriftMillis);
  }

  /**
   * Makes later times follow one that a write of this node exceeds. A disputed clock may be slow,
   * so it follows much further. Otherwise the next write of this node would be earlier.
   */
  public void follow(HybridTime used) {
    advanceTo(used, time.isDisputed() ? MAX_ERROR_MILLIS : maxDriftMillis);
  }

  private void advanceTo(HybridTime foreign, long leadLimitMillis) {
    if (foreign.millis() > time.getAsLong() + leadLimitMillis) {
      ignored.incrementAndGet();
    } else {
      last.accumulateAndGet(foreign.packed(), Math::max);
    }
  }

  /** The number of foreign times that were too far ahead. It indicates a wrong clock. */
  public long ignoredReadings() {
    return ignored.get();
  }
}
