package io.gramme.api;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Ends a port with its actor system. The port first stops to accept connections, then waits for its
 * requests in flight, and rejects those that take too long.
 *
 * @param timeout the time for all of it
 * @param isRestarting whether the port stays open for another actor system
 */
public record PortShutdown(Duration timeout, BooleanSupplier isRestarting) {

  /** The part of the timeout that is left for the delivery of the last responses. */
  private static final Duration DELIVERY_TIME = Duration.ofMillis(500);

  /** A step of a port. */
  public interface Step {

    /**
     * @param isKept whether the port and its idle connections stay open
     */
    CompletionStage<?> run(boolean isKept);
  }

  /** The time in which the requests in flight can finish. */
  public Duration forRequests() {
    return timeout.minus(DELIVERY_TIME);
  }

  /**
   * Adds the tasks of a port. Only the first asks whether the node restarts, so that both agree.
   *
   * @param unbind stops to accept connections
   * @param end completes when no connection has a stream
   * @param giveUp rejects the requests in flight
   */
  public void register(ActorSystem<?> system, String port, Step unbind, Step end, Runnable giveUp) {
    AtomicBoolean isKept = new AtomicBoolean();
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceUnbind(),
        port + "-unbind",
        () -> {
          isKept.set(isRestarting.getAsBoolean());
          return unbind.run(isKept.get()).thenApply(unbound -> Done.getInstance());
        });
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceRequestsDone(),
        port + "-end",
        () -> {
          CompletableFuture.delayedExecutor(forRequests().toMillis(), TimeUnit.MILLISECONDS)
              .execute(giveUp);
          return end.run(isKept.get())
              .thenApply(ended -> Done.getInstance())
              .toCompletableFuture()
              .completeOnTimeout(Done.getInstance(), timeout.toMillis(), TimeUnit.MILLISECONDS);
        });
  }
}
