package io.gramme.service.data;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The requests that wait for their coordinator. A request without a response, for example while the
 * node stops, times out.
 *
 * <p>One timer checks all requests twice a second. With a timer for each request, the scheduler of
 * a busy node would hold a hundred thousand timers of completed requests.
 */
final class AwaitedRequests {

  private static final Duration CHECK_EVERY = Duration.ofMillis(500);

  private final Set<Awaited> requests = ConcurrentHashMap.newKeySet();

  /**
   * A request in progress.
   *
   * @param untilNanos its deadline by {@link System#nanoTime}
   */
  record Awaited(long untilNanos, Runnable onTimeout) {}

  AwaitedRequests(ActorSystem<?> system) {
    system
        .scheduler()
        .scheduleWithFixedDelay(
            CHECK_EVERY, CHECK_EVERY, this::timeOutExpired, system.executionContext());
  }

  /** Adds a request, which times out unless {@link #remove} follows before. */
  Awaited await(Duration time, Runnable onTimeout) {
    Awaited request = new Awaited(System.nanoTime() + time.toNanos(), onTimeout);
    requests.add(request);
    return request;
  }

  void remove(Awaited request) {
    requests.remove(request);
  }

  private void timeOutExpired() {
    long now = System.nanoTime();
    for (Awaited request : requests) {
      if (now - request.untilNanos() >= 0 && requests.remove(request)) request.onTimeout().run();
    }
  }
}
