package io.gramme.http;

import io.gramme.api.PortShutdown;
import io.gramme.api.SharedByPorts;
import io.gramme.api.limits.MemoryBudget;
import io.gramme.core.model.Host;
import io.gramme.http.access.RequestAudit;
import io.gramme.http.admin.SecurityCounts;
import io.gramme.http.connection.Binding;
import io.gramme.http.connection.Listener;
import io.gramme.http.route.CurrentResources;
import io.gramme.http.route.HostNames;
import io.gramme.http.route.RecipientCheck;
import io.gramme.http.route.Resources;
import io.gramme.http.route.Router;
import io.gramme.http.route.Services;
import io.gramme.platform.stats.SlowRequests;
import io.gramme.service.status.Admin;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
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
    var recipient = new RecipientCheck(admin::ringIdentity, admin.self().identity().directory());
    Router forClients =
        new Router(resources, audit, names(settings.host()), recipient, !operators.isOpen());
    ResponseWriter responses =
        new ResponseWriter(
            new RingHeader(admin::ringEpoch, admin::lateMembers),
            new ResponseDate(services.store()::nowMillis),
            memory.responses(),
            settings.bodyTimeout(),
            system);
    RequestHandler handler =
        new RequestHandler(forClients, shared, settings, responses, admin::isLeaving, system);
    handler.reportTo(admin.failedRequests());
    CompletionStage<Binding> clients = bind(settings.host(), settings.port(), handler);
    if (!operators.isOpen()) return clients;
    Router forOperators = new Router(resources, audit, names(operators.host()), recipient, true);
    return clients.thenCompose(binding ->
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
            shared.memory().connections(),
            shared.plain(),
            slow,
            shared.files());
    return ports.bind(listener, host, port).thenApply(this::endedWithSystem);
  }

  /** The server does not wait for clients that leave their side open. */
  private Binding endedWithSystem(Binding binding) {
    PortShutdown shutdown = new PortShutdown(settings.shutdownTimeout(), isRestarting);
    shutdown.register(
        system,
        "http",
        isKept -> isKept ? CompletableFuture.completedStage(Done.getInstance()) : binding.unbind(),
        isKept -> {
          // From now on, each response closes its connection.
          CompletionStage<Void> finished =
              shared
                  .inFlight()
                  .whenFinished()
                  .toCompletableFuture()
                  .completeOnTimeout(
                      null, shutdown.forRequests().toMillis(), TimeUnit.MILLISECONDS);
          return isKept ? binding.pause() : finished.thenCompose(all -> binding.end());
        },
        binding::giveUp);
    return binding;
  }
}
