package io.gramme.api.waiting;

import io.gramme.api.access.Requester;
import io.gramme.api.limits.SharedLimit;
import io.gramme.api.waiting.Waiter.Interruption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The requests that wait at the ports of a node. They hold no thread. Thread-safe. */
public final class WaitingRequests {

  /** The number of requests that may wait, as a {@link SharedLimit}. */
  public static final int LIMIT = 256;

  /** The maximum time for which a request waits. */
  public static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

  /** A monotonic clock with timers. */
  public interface Timer {

    long nanos();

    /** Runs a task after a delay, on another thread. The result cancels it, and releases it. */
    Runnable after(Duration delay, Runnable task);
  }

  private final Timer timer;
  private final Map<Wait<?>, Requester> waits = new HashMap<>();
  private final SharedLimit places = new SharedLimit(LIMIT);
  private long rejected;
  private boolean isStopped;

  public WaitingRequests(Timer timer) {
    this.timer = timer;
  }

  /**
   * Makes attempts until a result is final, or until an attempt has ended after {@code time}. A
   * request whose first result is final does not count toward the limit.
   */
  public <T> CompletionStage<T> await(Attempts<T> attempts, Duration time, Waiter<T> waiter) {
    return new Wait<>(this, timer, attempts, waiter, time).begin();
  }

  /** Ends all waiting requests, and lets no further one wait. */
  public void stop() {
    List<Wait<?>> all;
    synchronized (this) {
      isStopped = true;
      all = List.copyOf(waits.keySet());
    }
    all.forEach(wait -> wait.interrupt(Interruption.STOP));
  }

  /** The number of waiting requests. */
  public synchronized int count() {
    return waits.size();
  }

  /** The number of requests that were rejected at the limit. */
  public synchronized long rejected() {
    return rejected;
  }

  /** Counts a request as waiting, or returns why it may not wait. */
  synchronized Optional<Interruption> add(Wait<?> wait, Requester client) {
    if (isStopped) return Optional.of(Interruption.STOP);
    if (!places.tryAdd(client, 1)) {
      rejected++;
      return Optional.of(Interruption.LIMIT);
    }
    waits.put(wait, client);
    return Optional.empty();
  }

  synchronized void remove(Wait<?> wait) {
    Optional.ofNullable(waits.remove(wait)).ifPresent(client -> places.remove(client, 1));
  }
}
