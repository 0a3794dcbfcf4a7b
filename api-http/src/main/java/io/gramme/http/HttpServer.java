package io.gramme.http;

import io.gramme.api.access.AccessCheck;
import io.gramme.api.access.AuditLog;
import io.gramme.api.access.PlainRequests;
import io.gramme.api.limits.MemoryBudget;
import io.gramme.api.limits.RequestsInFlight;
import io.gramme.api.socket.ServerTls;
import io.gramme.http.admin.SecurityCounts;
import io.gramme.http.connection.Binding;
import io.gramme.http.connection.Listener;
import io.gramme.http.route.CurrentResources;
import io.gramme.http.route.HostNames;
import io.gramme.http.route.Resources;
import io.gramme.http.route.Router;
import io.gramme.http.route.Services;
import io.gramme.metrics.MetricSample;
import io.gramme.model.Host;
import io.gramme.service.status.Admin;
import io.gramme.stats.Metric;
import io.gramme.stats.SlowRequests;
import io.gramme.tls.Certificates;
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
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * The HTTP server of one node.
 *
 * @param system the actor system in which the server runs
 * @param settings the settings of the server
 * @param services the services of the node
 * @param certificates the certificate of the node; without one, the server accepts only plain HTTP
 * @param ports the ports of the process
 * @param isRestarting whether another server follows when the actor system ends
 */
public record HttpServer(
    ActorSystem<?> system,
    HttpSettings settings,
    Services services,
    Optional<Certificates> certificates,
    HttpPorts ports,
    BooleanSupplier isRestarting) {

  /** The part of the shutdown timeout that is left for the delivery of the last responses. */
  private static final Duration DELIVERY_TIME = Duration.ofMillis(500);

  /** The time in which equal entries of the audit log become one line. */
  private static final Duration AUDIT_EVERY = Duration.ofSeconds(10);

  /**
   * Starts to listen at the client port, and at the operator port if there is one. The stage fails
   * if an address is in use. At shutdown, the server first stops to accept connections and then
   * waits for the requests in flight. At a restart, the ports stay open.
   *
   * @return the binding of the client port
   */
  public CompletionStage<Binding> bind() {
    Admin admin = services.admin();
    AuditLog audit = new AuditLog(admin.self().id(), services.store()::nowMillis);
    writeEvery(audit);
    PlainRequests plain = new PlainRequests(System.nanoTime());
    OperatorPort operators = settings.operators();
    MemoryBudget memory = MemoryBudget.of(settings.bytesInFlightLimit());
    SecurityCounts counts = new SecurityCounts(audit, plain);
    CurrentResources resources =
        new CurrentResources(
            services.reload()::limits,
            limits ->
                Resources.of(
                    services, counts, operators.port(), settings.hasPage(), limits, memory));
    Router forClients = new Router(resources, audit, names(settings.host()), !operators.isOpen());
    ResponseWriter responses =
        new ResponseWriter(
            new RingHeader(admin::ringEpoch),
            new ResponseDate(services.store()::nowMillis),
            memory.responses(),
            settings.bodyTimeout(),
            system);
    AccessCheck access =
        new AccessCheck(
            services.security().access(),
            services.security().nodes()::level,
            this::isMember,
            audit);
    RequestHandler handler =
        new RequestHandler(forClients, access, audit, settings, memory, responses, system);
    services.metrics().add(handler::samples);
    handler.reportTo(admin.failedRequests());
    services
        .metrics()
        .add(() -> List.of(MetricSample.of(Metric.READY, admin.readiness().isReady() ? 1 : 0)));
    Optional<ServerTls> tls = certificates.map(ServerTls::new);
    CompletionStage<Binding> clients = bind(settings.host(), settings.port(), handler, tls, plain);
    if (!operators.isOpen()) return clients;
    Router forOperators = new Router(resources, audit, names(operators.host()), true);
    return clients.thenCompose(
        binding ->
            bind(operators.host(), operators.port(), handler.with(forOperators), tls, plain)
                .thenApply(bound -> binding));
  }

  private boolean isMember(String node) {
    return services.admin().members().stream().anyMatch(member -> node.equals(member.id()));
  }

  /** Writes the audit log now and then, and at shutdown after the last request. */
  private void writeEvery(AuditLog audit) {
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
            "http-audit",
            () -> {
              audit.write();
              return CompletableFuture.completedFuture(Done.getInstance());
            });
  }

  private HostNames names(Host host) {
    return new HostNames(
        host.text(), settings.names(), services.admin()::addresses, services.admin()::ringEpoch);
  }

  private CompletionStage<Binding> bind(
      Host host,
      int port,
      RequestHandler handler,
      Optional<ServerTls> tls,
      PlainRequests plainRequests) {
    SlowRequests slow = services.admin().slowRequests();
    Listener listener =
        new Listener(system, settings.listener(), handler, tls, plainRequests, slow);
    return ports
        .bind(listener, host, port)
        .thenApply(binding -> endedWithSystem(binding, handler.inFlight()));
  }

  /**
   * Waits for the requests in flight, and responds with 503 to those that take too long. The server
   * does not wait for clients that leave their side open. Only the first task asks whether the node
   * restarts, so that both tasks agree.
   */
  private Binding endedWithSystem(Binding binding, RequestsInFlight inFlight) {
    AtomicBoolean isKept = new AtomicBoolean();
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceUnbind(),
        "http-unbind",
        () -> {
          isKept.set(isRestarting.getAsBoolean());
          return isKept.get()
              ? CompletableFuture.completedStage(Done.getInstance())
              : binding.unbind();
        });
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceRequestsDone(),
        "http-end",
        () -> {
          Duration limit = settings.shutdownTimeout();
          Duration forRequests = limit.minus(DELIVERY_TIME);
          CompletableFuture.delayedExecutor(forRequests.toMillis(), TimeUnit.MILLISECONDS)
              .execute(binding::giveUp);
          // From now on, each response closes its connection.
          CompletionStage<Void> finished = within(forRequests, inFlight.whenFinished(), null);
          return within(
              limit,
              isKept.get() ? binding.pause() : finished.thenCompose(all -> binding.end()),
              Done.getInstance());
        });
    return binding;
  }

  private static <T> CompletionStage<T> within(
      Duration limit, CompletionStage<T> stage, T otherwise) {
    return stage
        .toCompletableFuture()
        .completeOnTimeout(otherwise, limit.toMillis(), TimeUnit.MILLISECONDS);
  }
}
