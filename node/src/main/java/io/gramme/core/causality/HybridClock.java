package io.gramme.core.causality;

import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A hybrid logical clock (Kulkarni et al. 2014). It follows the times of other nodes unless they
 * are too far ahead of the wall clock. It goes back only with a large step of that clock: a time
 * from before the correction would end the data types that it updates.
 *
 * <p>Thread-safe.
 */
public final class HybridClock {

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
    return new HybridTime(last.updateAndGet(this::after));
  }

  /** It reads the wall clock last, so that a pause of the thread does not look like a step. */
  private long after(long previous) {
    long millis = time.getAsLong();
    long wall = HybridTime.ofMillis(millis).packed();
    boolean hasStepped = new HybridTime(previous).millis() - millis > maxLeadMillis();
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
    if (foreign.millis() > time.getAsLong() + maxDriftMillis) {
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
