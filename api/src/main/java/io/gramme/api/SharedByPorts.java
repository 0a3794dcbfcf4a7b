package io.gramme.api;

import io.gramme.api.access.AccessCheck;
import io.gramme.api.access.AuditLog;
import io.gramme.api.access.PlainRequests;
import io.gramme.api.limits.MemoryBudget;
import io.gramme.api.limits.RequestsInFlight;
import io.gramme.api.metrics.Metrics;
import io.gramme.api.socket.OpenFiles;
import io.gramme.api.socket.ServerTls;
import io.gramme.api.waiting.WaitingRequests;
import io.gramme.cluster.tls.Certificates;
import io.gramme.node.NodeServices;
import io.gramme.platform.stats.FailedRequests.Cause;
import io.gramme.platform.stats.Metric;
import io.gramme.service.metrics.MetricSample;
import io.gramme.service.metrics.MetricSource;
import io.gramme.service.security.Access;
import io.gramme.service.security.NodeLevels;
import io.gramme.service.status.Admin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * What exists once for all ports of a node, from its start to its end. Thread-safe.
 *
 * @param plain counts the requests that are not encrypted
 * @param tls empty for a node without a certificate
 */
public record SharedByPorts(
    MemoryBudget memory,
    RequestsInFlight inFlight,
    WaitingRequests waiting,
    AccessCheck access,
    AuditLog audit,
    PlainRequests plain,
    Optional<ServerTls> tls,
    Metrics metrics,
    OpenFiles files) {

  /** The time in which equal entries of the audit log become one line. */
  private static final Duration AUDIT_EVERY = Duration.ofSeconds(10);

  /**
   * The services of a node that the shared parts read.
   *
   * @param millis the clock of the node
   */
  public record Sources(
      Admin admin, Access access, NodeLevels nodes, MetricSource metrics, LongSupplier millis) {

    public static Sources of(NodeServices node) {
      return new Sources(
          node.admin(),
          node.access(),
          node.nodeLevels(),
          node.metrics(),
          node.keyValue()::nowMillis);
    }

    private boolean isMember(String node) {
      return admin.members().stream().anyMatch(member -> node.equals(member.id()));
    }
  }

  /**
   * Creates the parts, adds them to the metrics of the node, and starts to write the audit log.
   *
   * @param bytesInFlightLimit the size of all large requests and responses
   */
  public static SharedByPorts open(
      ActorSystem<?> system,
      Sources node,
      long bytesInFlightLimit,
      Optional<Certificates> certificates,
      OpenFiles files) {
    AuditLog audit = new AuditLog(node.admin().self().id(), node.millis());
    SharedByPorts shared =
        new SharedByPorts(
            MemoryBudget.of(bytesInFlightLimit),
            new RequestsInFlight(),
            new WaitingRequests(new SystemTimer(system)),
            new AccessCheck(node.access(), node.nodes()::level, node::isMember, audit),
            audit,
            new PlainRequests(System.nanoTime()),
            certificates.map(ServerTls::new),
            new Metrics(node.metrics()),
            files);
    shared.reportTo(node.admin());
    shared.writeAuditLog(system);
    shared.endWaitsAtShutdown(system);
    return shared;
  }

  private void reportTo(Admin admin) {
    admin.failedRequests().include(Cause.OVERLOAD, memory::rejected);
    admin.failedRequests().include(Cause.OVERLOAD, memory.connections()::displaced);
    admin.failedRequests().include(Cause.OVERLOAD, waiting::rejected);
    admin.failedRequests().include(Cause.INTERNAL, inFlight::internalErrors);
    metrics.add(() ->
        List.of(
            MetricSample.of(Metric.HTTP_REQUESTS_IN_FLIGHT, inFlight.count()),
            MetricSample.of(Metric.HTTP_REQUESTS_WAITING, waiting.count()),
            MetricSample.of(Metric.HTTP_BODIES_IN_FLIGHT_BYTES, memory.taken()),
            MetricSample.of(Metric.HTTP_BODIES_REFUSED, memory.rejected()),
            MetricSample.of(Metric.HTTP_INTERNAL_ERRORS, inFlight.internalErrors()),
            MetricSample.of(Metric.READY, admin.readiness().isReady() ? 1 : 0)));
  }

  /** Ends the waiting requests before the ports wait for their requests in flight. */
  private void endWaitsAtShutdown(ActorSystem<?> system) {
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceUnbind(),
            "waiting-requests",
            () -> {
              waiting.stop();
              return CompletableFuture.completedFuture(Done.getInstance());
            });
  }

  /** Writes the audit log now and then, and at shutdown after the last request. */
  private void writeAuditLog(ActorSystem<?> system) {
    system
        .scheduler()
        .scheduleWithFixedDelay(
            AUDIT_EVERY,
            AUDIT_EVERY,
            audit::write,
            system.dispatchers().lookup(DispatcherSelector.blocking()));
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceStop(),
            "audit-log",
            () -> {
              audit.write();
              return CompletableFuture.completedFuture(Done.getInstance());
            });
  }
}
