package io.gramme.cli.copy.importing;

import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Limits the number of keys per second. A pause earns no burst. Not thread-safe. */
final class Pace {

  private static final int BATCHES_PER_SECOND = 10;

  private final OptionalInt rate;
  private long nextNanos = System.nanoTime();

  Pace(OptionalInt rate) {
    this.rate = rate;
  }

  /** The number of keys in a batch. A low rate has small batches, so that the load is even. */
  int batchSize(int max) {
    int even = rate.orElse(Integer.MAX_VALUE) / BATCHES_PER_SECOND;
    return Math.max(1, Math.min(max, even));
  }

  /** Waits until the rate allows the next keys. */
  void await(int keys) {
    if (rate.isEmpty()) return;
    long nowNanos = System.nanoTime();
    if (nowNanos - nextNanos > 0) nextNanos = nowNanos;
    while (nextNanos - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted())
      LockSupport.parkNanos(nextNanos - System.nanoTime());
    nextNanos += TimeUnit.SECONDS.toNanos(keys) / rate.getAsInt();
  }
}
