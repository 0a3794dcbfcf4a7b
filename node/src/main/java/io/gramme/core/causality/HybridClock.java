package io.gramme.core.causality;

import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * A hybrid logical clock (Kulkarni et al. 2014). It never goes back, and it follows the times of
 * other nodes unless they are too far ahead of the wall clock.
 *
 * <p>Thread-safe.
 */
public final class HybridClock {

  private static final long MILLIS = 1_000;

  private final LongSupplier wallMillis;
  private final LongUnaryOperator expiryStart;
  private final long maxDriftMillis;
  private final AtomicLong last = new AtomicLong();
  private final AtomicLong ignored = new AtomicLong();

  /**
   * @param wallMillis wall clock, in milliseconds since 1970
   * @param maxDriftMillis largest difference to the wall clock at which this clock follows a
   *     foreign time
   */
  public HybridClock(LongSupplier wallMillis, long maxDriftMillis) {
    this(wallMillis, lifetime -> wallMillis.getAsLong(), maxDriftMillis);
  }

  /** A clock that uses the node's time. */
  public HybridClock(SteadyClock time, long maxDriftMillis) {
    this(time, time::expiryStart, maxDriftMillis);
  }

  private HybridClock(LongSupplier wallMillis, LongUnaryOperator expiryStart, long maxDriftMillis) {
    this.wallMillis = wallMillis;
    this.expiryStart = expiryStart;
    this.maxDriftMillis = maxDriftMillis;
  }

  /** A time later than all earlier ones. */
  public HybridTime now() {
    long wall = HybridTime.ofMillis(wallMillis.getAsLong()).packed();
    return new HybridTime(last.updateAndGet(previous -> Math.max(previous + 1, wall)));
  }

  /**
   * The time from which the lifetime of a new value counts, see {@link SteadyClock#expiryStart}.
   */
  public long expiryStartMillis(Payload payload) {
    if (payload instanceof DataTypeUpdate update)
      return expiryStart.applyAsLong(update.lifetime().seconds() * MILLIS);
    boolean expires = payload instanceof Value value && value.expiry() instanceof Expiry.After;
    return expiryStart.applyAsLong(
        expires ? ((Expiry.After) ((Value) payload).expiry()).seconds() * MILLIS : 0);
  }

  /** The same for a lifetime in milliseconds. */
  public long expiryStartMillis(long lifetimeMillis) {
    return expiryStart.applyAsLong(lifetimeMillis);
  }

  /**
   * Makes later times follow {@code foreign}. A time that is too far ahead is ignored and counted.
   */
  public void observe(HybridTime foreign) {
    if (foreign.millis() > wallMillis.getAsLong() + maxDriftMillis) {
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
