package io.gramme.pb;

import io.gramme.api.socket.Sockets;
import io.gramme.metrics.MetricSample;
import io.gramme.pb.connection.Acceptor;
import io.gramme.pb.connection.ConnectionSettings;
import io.gramme.pb.connection.Connections;
import io.gramme.pb.exchange.PortServices;
import io.gramme.stats.FailedRequests;
import io.gramme.stats.Metric;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.stream.SystemMaterializer;

/**
 * The Protocol Buffers server of one node.
 *
 * @param system the actor system in which the server runs
 * @param port the port of the process
 * @param settings the timeouts and limits of connections
 * @param services the services of the node
 * @param isRestarting whether another server follows when the actor system ends
 */
public record PbServer(
    ActorSystem<?> system,
    PbPort port,
    ConnectionSettings settings,
    PortServices services,
    BooleanSupplier isRestarting) {

  /** The part of the shutdown timeout that is left for the delivery of the last responses. */
  private static final Duration DELIVERY_TIME = Duration.ofMillis(500);

  /**
   * Starts to serve, if the process has the port. At shutdown, the server stops to accept
   * connections, and closes each after its request in flight. At a restart, they stay open.
   *
   * @throws io.gramme.config.SettingRefusedException if a port that the operator has set is in use
   */
  public CompletionStage<Done> bind() {
    Optional<Acceptor> acceptor =
        port.open(services.shared().files().connections(port.settings().maxConnections()));
    services
        .metrics()
        .add(() -> List.of(MetricSample.of(Metric.PB_CONNECTIONS, port.connections())));
    return acceptor.map(this::serve).orElseGet(PbServer::done);
  }

  private CompletionStage<Done> serve(Acceptor acceptor) {
    long before = acceptor.rejected();
    services
        .admin()
        .failedRequests()
        .include(FailedRequests.Cause.OVERLOAD, () -> acceptor.rejected() - before);
    return Sockets.of(Adapter.toClassic(system), List.of())
        .thenApplyAsync(
            sockets -> {
              var materializer = SystemMaterializer.get(system).materializer();
              var connections =
                  new Connections(acceptor, settings, services, sockets, materializer);
              acceptor.serve(connections);
              endWithSystem(acceptor, connections);
              return Done.getInstance();
            });
  }

  /** Only the first task asks whether the node restarts, so that both tasks agree. */
  private void endWithSystem(Acceptor acceptor, Connections connections) {
    AtomicBoolean isKept = new AtomicBoolean();
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceUnbind(),
        "pb-unbind",
        () -> {
          isKept.set(isRestarting.getAsBoolean());
          if (isKept.get()) acceptor.pause();
          else acceptor.close();
          return done();
        });
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceRequestsDone(),
        "pb-end",
        () -> {
          Duration limit = settings.shutdownTimeout();
          CompletableFuture.delayedExecutor(
                  limit.minus(DELIVERY_TIME).toMillis(), TimeUnit.MILLISECONDS)
              .execute(connections::giveUp);
          return (isKept.get() ? connections.leave() : connections.finish())
              .thenApply(all -> Done.getInstance())
              .toCompletableFuture()
              .completeOnTimeout(Done.getInstance(), limit.toMillis(), TimeUnit.MILLISECONDS);
        });
  }

  private static CompletionStage<Done> done() {
    return CompletableFuture.completedStage(Done.getInstance());
  }
}
