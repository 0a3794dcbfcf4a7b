package io.gramme.platform.stats;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The latest requests that took longer than a threshold, and what delayed them. Thread-safe. */
public final class SlowRequests {

  /** The maximum number of requests. A new one replaces the oldest. */
  static final int MAX_REQUESTS = 200;

  private final Duration threshold;
  private final Delays delays = new Delays();
  private final Deque<SlowRequest> latest = new ArrayDeque<>();
  private long total;

  public SlowRequests(Duration threshold) {
    this.threshold = threshold;
  }

  /** The duration above which a request is slow. */
  public Duration threshold() {
    return threshold;
  }

  /** The periods in which requests had to wait. */
  public Delays delays() {
    return delays;
  }

  /** Whether a duration is above the threshold. */
  public boolean isSlow(long nanos) {
    return nanos > threshold.toNanos();
  }

  public synchronized void add(SlowRequest request) {
    total++;
    if (latest.size() == MAX_REQUESTS) latest.removeFirst();
    latest.addLast(request);
  }

  /** The latest requests in the order of their end. */
  public synchronized List<SlowRequest> latest() {
    return List.copyOf(latest);
  }

  /** The number of slow requests since the start of the node. */
  public synchronized long total() {
    return total;
  }
}
