package io.gramme.service.data;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Runs the requests for many keys in their order, a few at a time. It returns the results of the
 * first keys, without a gap. The other keys were not begun, or their results were too large to
 * keep. An instance runs once. Thread-safe.
 *
 * @param <T> the result for one key
 */
public final class KeyWindow<T extends KeyWindow.Result> {

  /** The requests in flight if each can have a large value. */
  public static final int NARROW = 16;

  /** The requests in flight if they write small values. More of them share a sync. */
  public static final int WIDE = 128;

  /** A write that begins later would probably end with an unknown outcome. */
  private static final Duration LAST_START = Duration.ofSeconds(1);

  /** What the window needs to know about a result. */
  public interface Result {

    /** The memory that it occupies. If all results have 0, as those of writes, none is dropped. */
    long bytes();

    /** Whether the later keys are of no use. */
    default boolean isLast() {
      return false;
    }
  }

  /** Begins the request for one key, which must end by its timeout. */
  @FunctionalInterface
  public interface Request<T> {
    CompletionStage<T> begin(int place, Duration timeout);
  }

  /**
   * The limits of one window.
   *
   * @param keys the number of keys
   * @param maxBytes the results end with the one that reaches this size
   * @param inFlight {@link #NARROW} or {@link #WIDE}
   */
  public record Bounds(int keys, long maxBytes, Duration timeout, int inFlight) {

    /** The limits of a narrow window. */
    public Bounds(int keys, long maxBytes, Duration timeout) {
      this(keys, maxBytes, timeout, NARROW);
    }
  }

  /**
   * What a window shares with the others of its node.
   *
   * @param places one for each request in flight, except the first of each window
   * @param memory reserves the size of all results so far, and returns whether there is room
   */
  public record Room(Semaphore places, LongPredicate memory, LongSupplier nanos) {}

  private final Bounds bounds;
  private final Room room;
  private final Request<T> request;
  private final long deadlineNanos;
  private final NavigableMap<Integer, T> results = new TreeMap<>();
  private final CompletableFuture<Queue<T>> finished = new CompletableFuture<>();

  /** The first place whose result is not returned. */
  private int end;

  private int next;
  private int inFlight;
  private long bytes;
  private boolean isBeginning = true;

  public KeyWindow(Bounds bounds, Room room, Request<T> request) {
    this.bounds = bounds;
    this.room = room;
    this.request = request;
    this.deadlineNanos = room.nanos().getAsLong() + bounds.timeout().toNanos();
    this.end = bounds.keys();
  }

  /** Completes when no request is in flight any more. */
  public CompletionStage<Queue<T>> run() {
    beginRequests();
    return finished;
  }

  /** Begins no further request. */
  public synchronized void stop() {
    end = Math.min(end, next);
  }

  /** One thread at a time runs this loop, so requests that end at once do not deepen the stack. */
  private void beginRequests() {
    for (OptionalInt each = takePlace(); each.isPresent(); each = takePlace()) {
      int place = each.getAsInt();
      Duration left = Duration.ofMillis(Math.max(1, TimeUnit.NANOSECONDS.toMillis(leftNanos())));
      CompletableFuture.completedStage(left)
          .thenCompose(timeout -> request.begin(place, timeout))
          .whenComplete((result, failure) -> {
            if (failure != null) finished.completeExceptionally(failure);
            if (onEnd(place, Optional.ofNullable(result))) beginRequests();
          });
    }
    takeResults().ifPresent(finished::complete);
  }

  private synchronized OptionalInt takePlace() {
    long leastNanos = Math.min(LAST_START.toNanos(), bounds.timeout().toNanos() / 2);
    if (next > 0 && (bytes >= bounds.maxBytes() || leftNanos() < leastNanos)) stop();
    isBeginning =
        next < end && inFlight < bounds.inFlight() && (inFlight == 0 || room.places().tryAcquire());
    if (!isBeginning) return OptionalInt.empty();
    inFlight++;
    return OptionalInt.of(next++);
  }

  /**
   * Returns whether the caller begins the next requests. Those that begin together share frames.
   */
  private synchronized boolean onEnd(int place, Optional<T> result) {
    if (--inFlight > 0) room.places().release();
    if (result.isEmpty() || result.get().isLast()) stop();
    if (place < end) result.ifPresent(it -> keep(place, it));
    if (isBeginning || inFlight > bounds.inFlight() / 2) return false;
    isBeginning = true;
    return true;
  }

  private void keep(int place, T result) {
    results.put(place, result);
    bytes += result.bytes();
    while (bytes > 0
        && (bytes - results.lastEntry().getValue().bytes() >= bounds.maxBytes()
            || !room.memory().test(bytes))) {
      end = results.lastKey();
      bytes -= results.remove(end).bytes();
    }
  }

  /** Returns the results once, and keeps no reference to them. */
  private synchronized Optional<Queue<T>> takeResults() {
    if (inFlight > 0 || isBeginning) return Optional.empty();
    isBeginning = true;
    Queue<T> all = new ArrayDeque<>(results.values());
    results.clear();
    return Optional.of(all);
  }

  private long leftNanos() {
    return deadlineNanos - room.nanos().getAsLong();
  }
}
