package io.gramme.platform.stats;

import java.time.Duration;

/** A sliding time window of a fixed number of buckets, which it reuses. Not thread-safe. */
final class SlidingWindow {

  private final TimeBucket[] buckets;
  private final long bucketNanos;
  private int current;
  private long currentSince;

  SlidingWindow(int count, Duration length, long nowNanos) {
    buckets = new TimeBucket[count];
    for (int i = 0; i < count; i++) buckets[i] = new TimeBucket();
    bucketNanos = length.toNanos();
    currentSince = nowNanos;
  }

  /** The current bucket, after a reset of all outdated ones. */
  TimeBucket at(long nowNanos) {
    long behind = Math.max(0, Math.min(buckets.length, (nowNanos - currentSince) / bucketNanos));
    for (long i = 0; i < behind; i++) {
      current = (current + 1) % buckets.length;
      buckets[current].reset();
    }
    if (behind == buckets.length) currentSince = nowNanos;
    else currentSince += behind * bucketNanos;
    return buckets[current];
  }

  /** The sum of all buckets. */
  TimeBucket sum() {
    TimeBucket sum = new TimeBucket();
    for (TimeBucket bucket : buckets) sum.add(bucket);
    return sum;
  }

  /** The sum of the buckets that began after this time. */
  TimeBucket sumAfter(long nanos) {
    TimeBucket sum = new TimeBucket();
    for (int age = 0; age < buckets.length; age++) {
      if (currentSince - age * bucketNanos - nanos <= 0) break;
      sum.add(buckets[Math.floorMod(current - age, buckets.length)]);
    }
    return sum;
  }
}
