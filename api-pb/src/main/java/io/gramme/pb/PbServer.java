package io.gramme.pb;

import io.gramme.api.PortShutdown;
import io.gramme.api.limits.SharedLimit;
import io.gramme.api.socket.OpenFiles;
import io.gramme.api.socket.Sockets;
import io.gramme.pb.connection.Acceptor;
import io.gramme.pb.connection.ConnectionSettings;
import io.gramme.pb.connection.Connections;
import io.gramme.pb.exchange.PortServices;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.platform.stats.Metric;
import io.gramme.service.metrics.MetricSample;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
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

  private static final Duration CHECK_EVERY = Duration.ofMillis(500);

  /**
   * Starts to serve, if the process has the port. At shutdown, the server stops to accept
   * connections, and closes each after its request in flight. At a restart, they stay open.
   *
   * @throws io.gramme.config.SettingRefusedException if a port that the operator has set is in use
   */
  public CompletionStage<Done> bind() {
    OpenFiles files = services.shared().files();
    int limit = files.connections(port.settings().maxConnections());
    Optional<Acceptor> acceptor = port.open(new SharedLimit(limit, files.marginPerPort()));
    services
        .metrics()
        .add(() -> List.of(MetricSample.of(Metric.PROTOBUF_CONNECTIONS, port.connections())));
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
              system
                  .scheduler()
                  .scheduleWithFixedDelay(
                      CHECK_EVERY, CHECK_EVERY, connections::endOverdue, system.executionContext());
              endWithSystem(acceptor, connections);
              return Done.getInstance();
            });
  }

  private void endWithSystem(Acceptor acceptor, Connections connections) {
    new PortShutdown(settings.shutdownTimeout(), isRestarting)
        .register(
            system,
            "pb",
            isKept -> {
              if (isKept) acceptor.pause();
              else acceptor.close();
              return done();
            },
            isKept -> isKept ? connections.leave() : connections.finish(),
            connections::giveUp);
  }

  private static CompletionStage<Done> done() {
    return CompletableFuture.completedStage(Done.getInstance());
  }
}
