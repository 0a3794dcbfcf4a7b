package io.gramme.platform.stats;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * The counters of the last hour, one for each minute with events. Within a minute, counting takes
 * no lock. Thread-safe.
 *
 * @param <C> the thread-safe counter of one minute
 */
public final class LastHour<C> {

  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();
  private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

  private record Minute<C>(long startNanos, C counter) {}

  private final Supplier<C> newCounter;

  /** The newest is the last. Guarded by this. */
  private final Deque<Minute<C>> minutes = new ArrayDeque<>();

  private volatile Minute<C> current;

  /**
   * @param nowNanos the time by any clock; the other methods need the same clock
   */
  public LastHour(Supplier<C> newCounter, long nowNanos) {
    this.newCounter = newCounter;
    current = new Minute<>(nowNanos, newCounter.get());
    minutes.add(current);
  }

  /** The counter for an event that happens now. */
  public C at(long nowNanos) {
    Minute<C> minute = current;
    return (nowNanos - minute.startNanos() < MINUTE_NANOS ? minute : next(nowNanos)).counter();
  }

  /** The counters of all minutes that have begun within the last hour. */
  public synchronized List<C> all(long nowNanos) {
    removeOld(nowNanos);
    return minutes.stream().map(Minute::counter).toList();
  }

  private synchronized Minute<C> next(long nowNanos) {
    if (nowNanos - current.startNanos() >= MINUTE_NANOS) {
      current = new Minute<>(nowNanos, newCounter.get());
      minutes.add(current);
      removeOld(nowNanos);
    }
    return current;
  }

  private void removeOld(long nowNanos) {
    minutes.removeIf(minute -> nowNanos - minute.startNanos() >= HOUR_NANOS);
  }
}
