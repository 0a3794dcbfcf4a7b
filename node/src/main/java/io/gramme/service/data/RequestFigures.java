package io.gramme.service.data;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import io.gramme.platform.stats.Latency;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import java.time.Duration;

/** Records the latencies and the failures of the requests of clients. Thread-safe. */
record RequestFigures(NodeStats stats) {

  /**
   * @param startNanos arrival of the request, as {@link System#nanoTime}
   */
  void readEnded(Key key, ReadOutcome outcome, long startNanos, Duration timeout) {
    long tookNanos = System.nanoTime() - startNanos;
    if (outcome instanceof ReadOutcome.Refused refused) {
      stats.count(Metric.READS_REFUSED);
      recordRefused(stats.reads(), tookNanos, failed(key, refused.why()), timeout);
    } else {
      stats.reads().record(tookNanos);
    }
  }

  /** A failed condition is a result. */
  void writeEnded(Key key, WriteOutcome outcome, long startNanos, Duration timeout) {
    long tookNanos = System.nanoTime() - startNanos;
    if (outcome instanceof WriteOutcome.Refused refused && !refused.why().isFailedCondition()) {
      stats.count(Metric.WRITES_REFUSED);
      recordRefused(stats.writes(), tookNanos, failed(key, refused.why()), timeout);
    } else {
      stats.writes().record(tookNanos);
    }
  }

  /** Counts a refusal as a failure, unless the client has caused it, and returns it. */
  Refusal failed(Key key, Refusal why) {
    why.cause().ifPresent(cause -> stats.failed().add(cause, name(key.bucket())));
    return why;
  }

  private static String name(Bucket bucket) {
    String type = bucket.type().equals(Bucket.DEFAULT_TYPE) ? "" : bucket.type() + "/";
    return type + new Excerpt(bucket.name().text());
  }

  /**
   * A rejected request takes no time, and a short deadline ends a slow request early. Neither may
   * count as a fast request.
   */
  private static void recordRefused(
      Latency latency, long tookNanos, Refusal why, Duration timeout) {
    if (why instanceof Refusal.Overloaded || why instanceof Refusal.DiskError)
      latency.recordRejected();
    else if (Duration.ofNanos(tookNanos).compareTo(timeout) >= 0) latency.recordLate(tookNanos);
    else latency.record(tookNanos);
  }
}
