package io.gramme.http;

import io.gramme.api.SharedByPorts;
import io.gramme.api.limits.MemoryBudget;
import io.gramme.http.access.RequestAudit;
import io.gramme.http.admin.SecurityCounts;
import io.gramme.http.connection.Binding;
import io.gramme.http.connection.Listener;
import io.gramme.http.route.CurrentResources;
import io.gramme.http.route.HostNames;
import io.gramme.http.route.Resources;
import io.gramme.http.route.Router;
import io.gramme.http.route.Services;
import io.gramme.model.Host;
import io.gramme.service.status.Admin;
import io.gramme.stats.SlowRequests;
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
 * The HTTP server of one node.
 *
 * @param system the actor system in which the server runs
 * @param settings the settings of the server
 * @param services the services of the node
 * @param shared what the server has in common with other ports
 * @param ports the ports of the process
 * @param isRestarting whether another server follows when the actor system ends
 */
public record HttpServer(
    ActorSystem<?> system,
    HttpSettings settings,
    Services services,
    SharedByPorts shared,
    HttpPorts ports,
    BooleanSupplier isRestarting) {

  /** The part of the shutdown timeout that is left for the delivery of the last responses. */
  private static final Duration DELIVERY_TIME = Duration.ofMillis(500);

  /**
   * Starts to listen at the client port, and at the operator port if there is one. The stage fails
   * if an address is in use. At shutdown, the server first stops to accept connections and then
   * waits for the requests in flight. At a restart, the ports stay open.
   *
   * @return the binding of the client port
   */
  public CompletionStage<Binding> bind() {
    Admin admin = services.admin();
    RequestAudit audit = new RequestAudit(shared.audit());
    OperatorPort operators = settings.operators();
    MemoryBudget memory = shared.memory();
    SecurityCounts counts = new SecurityCounts(shared.audit(), shared.plain());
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
    RequestHandler handler = new RequestHandler(forClients, shared, settings, responses, system);
    handler.reportTo(admin.failedRequests());
    CompletionStage<Binding> clients = bind(settings.host(), settings.port(), handler);
    if (!operators.isOpen()) return clients;
    Router forOperators = new Router(resources, audit, names(operators.host()), true);
    return clients.thenCompose(
        binding ->
            bind(operators.host(), operators.port(), handler.with(forOperators))
                .thenApply(bound -> binding));
  }

  private HostNames names(Host host) {
    return new HostNames(
        host.text(), settings.names(), services.admin()::addresses, services.admin()::ringEpoch);
  }

  private CompletionStage<Binding> bind(Host host, int port, RequestHandler handler) {
    SlowRequests slow = services.admin().slowRequests();
    Listener listener =
        new Listener(
            system,
            settings.listener(),
            handler,
            shared.tls(),
            shared.plain(),
            slow,
            shared.files());
    return ports.bind(listener, host, port).thenApply(this::endedWithSystem);
  }

  /**
   * Waits for the requests in flight, and responds with 503 to those that take too long. The server
   * does not wait for clients that leave their side open. Only the first task asks whether the node
   * restarts, so that both tasks agree.
   */
  private Binding endedWithSystem(Binding binding) {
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
          CompletionStage<Void> finished =
              within(forRequests, shared.inFlight().whenFinished(), null);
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
