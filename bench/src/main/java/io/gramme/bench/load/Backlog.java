package io.gramme.bench.load;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One consumer that is behind. It requests page after page, and returns to its first cursor at the
 * end of the feed. Not thread-safe.
 */
final class Backlog {

  /**
   * The work of a ring in one turn.
   *
   * @param perSecond keys per second
   * @param serverMicros the CPU time of all nodes per key
   * @param eventsPerKey above 1 if a feed repeats keys
   * @param failed the number of failed requests
   */
  record Speed(double perSecond, double serverMicros, double eventsPerKey, long failed) {

    static Speed of(Measurement reads) {
      return new Speed(
          reads.operationsPerSecond(), reads.serverMicrosPerOperation(), 1, reads.failed());
    }
  }

  private final List<LoadedNode> nodes;
  private final FeedBucket bucket;
  private final String first;
  private final Set<String> seen = new HashSet<>();
  private String cursor;

  /**
   * Creates a consumer.
   *
   * @param first a cursor after which each key was written once
   */
  Backlog(List<LoadedNode> nodes, FeedBucket bucket, String first) {
    this.nodes = nodes;
    this.bucket = bucket;
    this.first = first;
    this.cursor = first;
  }

  /** Reads pages for some time. An event that repeats a key is no change. */
  Speed read(int maxKeys, Duration length) throws IOException {
    long cpuMicros = LoadedNode.cpuMicros(nodes);
    long beginNanos = System.nanoTime();
    long events = 0;
    long changes = 0;
    do {
      FeedBucket.Page page = bucket.page(cursor, maxKeys, 0);
      events += page.keys().size();
      for (String key : page.keys()) if (seen.add(key)) changes++;
      cursor = page.isComplete() ? first : page.cursor();
      if (page.isComplete()) seen.clear();
    } while (System.nanoTime() - beginNanos < length.toNanos());
    double seconds = (System.nanoTime() - beginNanos) / 1e9;
    double divisor = Math.max(1, changes);
    return new Speed(
        changes / seconds,
        (LoadedNode.cpuMicros(nodes) - cpuMicros) / divisor,
        events / divisor,
        0);
  }
}
