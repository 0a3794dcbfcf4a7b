package io.gramme.api.connection;

import io.gramme.api.PortServices;
import io.gramme.api.PortShutdown;
import io.gramme.api.socket.Sockets;
import io.gramme.platform.stats.FailedRequests;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.stream.SystemMaterializer;

/**
 * Serves the connections of a binary port in one actor system.
 *
 * @param isRestarting whether another server follows when the actor system ends
 */
public record PortServer(
    ActorSystem<?> system,
    ConnectionSettings settings,
    PortServices services,
    BooleanSupplier isRestarting) {

  private static final Duration CHECK_EVERY = Duration.ofMillis(500);

  /**
   * Starts to serve. At shutdown, the server stops to accept connections, and closes each after its
   * requests in flight. At a restart, they stay open.
   */
  public <S extends ClientState> CompletionStage<Done> serve(
      Acceptor<S> acceptor, Conversation.Factory<S> conversations) {
    long before = acceptor.rejected();
    services
        .admin()
        .failedRequests()
        .include(FailedRequests.Cause.OVERLOAD, () -> acceptor.rejected() - before);
    return Sockets.of(Adapter.toClassic(system), List.of())
        .thenApplyAsync(sockets -> {
          var materializer = SystemMaterializer.get(system).materializer();
          var connections =
              new Connections<>(acceptor, settings, services, sockets, materializer, conversations);
          acceptor.serve(connections);
          repeat(connections::endOverdue);
          endWithSystem(acceptor, connections);
          return Done.getInstance();
        });
  }

  /** Runs a check twice a second, until the actor system ends. */
  public void repeat(Runnable check) {
    system
        .scheduler()
        .scheduleWithFixedDelay(CHECK_EVERY, CHECK_EVERY, check, system.executionContext());
  }

  private void endWithSystem(Acceptor<?> acceptor, Connections<?> connections) {
    new PortShutdown(settings.shutdownTimeout(), isRestarting)
        .register(
            system,
            acceptor.name(),
            isKept -> {
              if (isKept) acceptor.pause();
              else acceptor.close();
              return CompletableFuture.completedStage(Done.getInstance());
            },
            isKept -> isKept ? connections.leave() : connections.finish(),
            connections::giveUp);
  }
}
