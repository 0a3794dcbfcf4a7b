package io.gramme.pb;

import io.gramme.api.PortServices;
import io.gramme.api.connection.Acceptor;
import io.gramme.api.connection.ConnectionSettings;
import io.gramme.api.connection.PortServer;
import io.gramme.api.limits.SharedLimit;
import io.gramme.api.socket.OpenFiles;
import io.gramme.pb.connection.PbClient;
import io.gramme.pb.connection.PbConversation;
import io.gramme.platform.stats.Metric;
import io.gramme.service.metrics.MetricSample;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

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

  /**
   * Starts to serve, if the process has the port. At shutdown, the server stops to accept
   * connections, and closes each after its request in flight. At a restart, they stay open.
   *
   * @throws io.gramme.config.SettingRefusedException if a port that the operator has set is in use
   */
  public CompletionStage<Done> bind() {
    OpenFiles files = services.shared().files();
    int limit = files.connections(port.settings().maxConnections());
    Optional<Acceptor<PbClient>> acceptor =
        port.open(new SharedLimit(limit, files.marginPerPort()));
    services
        .metrics()
        .add(() -> List.of(MetricSample.of(Metric.PROTOBUF_CONNECTIONS, port.connections())));
    var server = new PortServer(system, settings, services, isRestarting);
    return acceptor
        .map(it -> server.serve(it, PbConversation::new))
        .orElseGet(() -> CompletableFuture.completedStage(Done.getInstance()));
  }
}
