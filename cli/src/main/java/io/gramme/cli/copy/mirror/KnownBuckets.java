package io.gramme.cli.copy.mirror;

/**
 * The time up to which a mirror knows every bucket with keys. No feed names a new bucket, so the
 * target is never complete beyond this time. Not thread-safe.
 */
final class KnownBuckets {

  /** A ring with many types and partitions lists its buckets for at most this part of the time. */
  private static final int LISTING_PART = 3;

  private long untilMillis;
  private long nextListNanos = System.nanoTime();

  /** The target's clock at the start of the last round that has missed no bucket. */
  long untilMillis() {
    return untilMillis;
  }

  boolean needsList() {
    return System.nanoTime() - nextListNanos >= 0;
  }

  /** Lists the buckets of the source. */
  Survey list(Link link) {
    long startNanos = System.nanoTime();
    try {
      return Survey.of(link.source(), link.selection());
    } finally {
      nextListNanos = startNanos + LISTING_PART * (System.nanoTime() - startNanos);
    }
  }

  /** A round has begun each bucket of its survey, or has counted a conflict for it. */
  void advance(long startMillis) {
    untilMillis = startMillis;
  }
}
