package io.gramme.platform.stats;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * The requests of clients that failed through no mistake of their own, by cause. A request that
 * succeeds does not touch this object. Thread-safe.
 */
public final class FailedRequests {

  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private final Map<Cause, LongAdder> counts = new EnumMap<>(Cause.class);
  private final Map<Cause, String> lastBuckets = new ConcurrentHashMap<>();
  private final List<Counter> included = new CopyOnWriteArrayList<>();
  private final Map<Cause, Long> sampled = new EnumMap<>(Cause.class);
  private final Deque<Sample> samples = new ArrayDeque<>();
  private long sampledRequests;

  /** The causes, each with its own repair. The names are part of a member's report. */
  public enum Cause {
    QUORUM,
    TIMEOUT,
    OVERLOAD,
    DISK,
    NOT_READY,
    INTERNAL
  }

  /**
   * The failures of the last minute.
   *
   * @param failed the number of failed requests, at least 1
   * @param requests the number of all requests, at least {@code failed}
   * @param seconds the number of samples with a failure
   * @param sinceLast the time since the latest of these samples
   * @param cause the most frequent cause in that sample
   * @param bucket the bucket of the latest failure with this cause; empty if it is unknown
   */
  public record Minute(
      long failed, long requests, int seconds, Duration sinceLast, Cause cause, String bucket) {}

  private record Counter(Cause cause, LongSupplier total) {}

  /** The requests since the previous sample, and the causes that had failures. */
  private record Sample(long nanos, long requests, Map<Cause, Failures> failed) {}

  private record Failures(long count, String lastBucket) {}

  public FailedRequests() {
    for (Cause cause : Cause.values()) {
      counts.put(cause, new LongAdder());
      sampled.put(cause, 0L);
    }
  }

  /**
   * Counts a failed request.
   *
   * @param bucket the name of its bucket for operators; empty if it is unknown
   */
  public void add(Cause cause, String bucket) {
    lastBuckets.put(cause, bucket);
    counts.get(cause).increment();
  }

  /** Includes the failures that another component counts, from 0 at the start of the node. */
  public void include(Cause cause, LongSupplier total) {
    included.add(new Counter(cause, total));
  }

  /** The number of failures since the start of the node. */
  public long total() {
    long total = 0;
    for (Cause cause : Cause.values()) total += total(cause);
    return total;
  }

  private long total(Cause cause) {
    long total = counts.get(cause).sum();
    for (Counter each : included) if (each.cause() == cause) total += each.total().getAsLong();
    return total;
  }

  /**
   * Samples the counts. Call it about once a second.
   *
   * @param requests the number of all requests since the start of the node
   */
  synchronized void sample(long requests, long nowNanos) {
    Map<Cause, Failures> failed = new EnumMap<>(Cause.class);
    for (Cause cause : Cause.values()) {
      long total = total(cause);
      long added = total - sampled.put(cause, total);
      if (added > 0)
        failed.put(cause, new Failures(added, Objects.toString(lastBuckets.remove(cause), "")));
    }
    samples.add(new Sample(nowNanos, requests - sampledRequests, failed));
    sampledRequests = requests;
    while (nowNanos - samples.getFirst().nanos() >= MINUTE_NANOS) samples.removeFirst();
  }

  /** The failures of the last minute, up to the last sample; empty if there are none. */
  public synchronized Optional<Minute> lastMinute(long nowNanos) {
    List<Sample> failing = samples.stream().filter(each -> !each.failed().isEmpty()).toList();
    if (failing.isEmpty()) return Optional.empty();
    long failed =
        failing.stream()
            .flatMap(each -> each.failed().values().stream())
            .mapToLong(Failures::count)
            .sum();
    Sample last = failing.get(failing.size() - 1);
    Cause cause =
        Collections.max(
            last.failed().keySet(), Comparator.comparing(it -> last.failed().get(it).count()));
    return Optional.of(
        new Minute(
            failed,
            Math.max(failed, samples.stream().mapToLong(Sample::requests).sum()),
            failing.size(),
            Duration.ofNanos(nowNanos - last.nanos()),
            cause,
            last.failed().get(cause).lastBucket()));
  }
}
