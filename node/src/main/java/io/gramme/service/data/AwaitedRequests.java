package io.gramme.service.data;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The requests that wait for their coordinator. A request without a response, for example while the
 * node stops, times out.
 *
 * <p>One timer checks all requests twice a second. With a timer for each request, the scheduler of
 * a busy node would hold a hundred thousand timers of completed requests.
 */
public final class AwaitedRequests {

  private static final Duration CHECK_EVERY = Duration.ofMillis(500);

  /**
   * The coordinator responds by the deadline. The request is lost if this time has passed as well.
   */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final Set<Awaited> requests = ConcurrentHashMap.newKeySet();

  /**
   * A request in progress.
   *
   * @param untilNanos its deadline by {@link System#nanoTime}
   */
  private record Awaited(long untilNanos, Runnable onTimeout) {}

  public AwaitedRequests(ActorSystem<?> system) {
    system
        .scheduler()
        .scheduleWithFixedDelay(
            CHECK_EVERY, CHECK_EVERY, this::timeOutExpired, system.executionContext());
  }

  /**
   * Sends a request to a coordinator. The stage completes in the thread of the coordinator's actor,
   * which saves a switch of threads.
   *
   * @param ifLost the outcome if the coordinator has not responded shortly after the timeout
   * @param send receives the callback for the outcome
   */
  public <T> CompletionStage<T> ask(Duration timeout, T ifLost, Consumer<Consumer<T>> send) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    long untilNanos = System.nanoTime() + timeout.plus(GRACE).toNanos();
    Awaited request = new Awaited(untilNanos, () -> answer.complete(ifLost));
    requests.add(request);
    send.accept(outcome -> {
      requests.remove(request);
      answer.complete(outcome);
    });
    return answer;
  }

  private void timeOutExpired() {
    long now = System.nanoTime();
    for (Awaited request : requests) {
      if (now - request.untilNanos() >= 0 && requests.remove(request)) request.onTimeout().run();
    }
  }
}
