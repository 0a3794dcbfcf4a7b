package io.gramme.platform.admission;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A token bucket of slices. It fills at the rate of the {@link SlicePlan} and holds the slices of
 * {@link #BURST}, at least one.
 *
 * @param rate slices per second
 * @param credit the content of the bucket; one slice counts 1,000,000,000, so that integer
 *     arithmetic is exact
 * @param atNanos the time up to which the bucket is filled
 */
record SliceBucket(int rate, long credit, long atNanos) {

  /**
   * The time for which unused slices accumulate. It exceeds the delay of a timer, so that a high
   * rate is possible although timers are coarser than the interval between two slices.
   */
  static final Duration BURST = Duration.ofMillis(25);

  private static final long NANOS_PER_SLICE = TimeUnit.SECONDS.toNanos(1);

  SliceBucket {
    if (rate < 0 || credit < 0) throw new IllegalArgumentException(credit + " at rate " + rate);
  }

  /** A bucket with one slice. */
  static SliceBucket begin(int rate, long nowNanos) {
    return new SliceBucket(rate, NANOS_PER_SLICE, nowNanos);
  }

  /** The bucket at a later time. An earlier time changes nothing. */
  SliceBucket at(long nowNanos) {
    long passedNanos = nowNanos - atNanos;
    if (passedNanos <= 0) return this;
    if (rate == 0) return new SliceBucket(0, credit, nowNanos);
    long capacity = capacity(rate);
    boolean isFull = passedNanos >= (capacity - credit) / rate + 1;
    return new SliceBucket(rate, isFull ? capacity : credit + passedNanos * rate, nowNanos);
  }

  /** The bucket with a new rate from now on. Slices above the new capacity are dropped. */
  SliceBucket withRate(int newRate, long nowNanos) {
    SliceBucket now = at(nowNanos);
    return new SliceBucket(newRate, Math.min(now.credit, capacity(newRate)), now.atNanos);
  }

  boolean hasSlice() {
    return credit >= NANOS_PER_SLICE;
  }

  /** The bucket with one slice less. It must hold a slice. */
  SliceBucket take() {
    return new SliceBucket(rate, credit - NANOS_PER_SLICE, atNanos);
  }

  /** The time until the bucket holds a slice; zero if it holds one. Its rate must not be 0. */
  Duration untilSlice() {
    long missing = Math.max(0, NANOS_PER_SLICE - credit);
    return Duration.ofNanos((missing + rate - 1) / rate);
  }

  private static long capacity(int rate) {
    return Math.max(NANOS_PER_SLICE, rate * BURST.toNanos());
  }
}
