package io.gramme.http.route;

import io.gramme.http.exchange.ContentMd5;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Route;
import java.util.Optional;
import java.util.function.Supplier;

/** Passes the requests of one port to their resources. Thread-safe. */
public final class Router {

  private static final Response AT_OPERATOR_PORT =
      Response.text(
          404,
          "no such resource on the port for clients; operators use the port in"
              + " gramme.operators.port\n");

  private final Supplier<Resources> current;
  private final AuditedRequests audited;
  private final SameOrigin origin;
  private final RecipientCheck recipient;
  private final boolean servesOperators;

  /**
   * @param hosts the accepted host names
   * @param servesOperators whether the port has all routes; otherwise it has only those for clients
   */
  public Router(
      Supplier<Resources> current,
      AuditedRequests audited,
      HostNames hosts,
      RecipientCheck recipient,
      boolean servesOperators) {
    this.current = current;
    this.audited = audited;
    this.recipient = recipient;
    this.origin = new SameOrigin(hosts);
    this.servesOperators = servesOperators;
  }

  /**
   * The response to a request that a browser sends for another site, or that names another
   * recipient; empty for all others.
   *
   * @param head the request, with or without its body
   */
  public Optional<Response> refusal(Request head) {
    Optional<Response> refusal = origin.refusal(head, head.route().isData());
    return refusal.isPresent() ? refusal : recipient.refusal(head);
  }

  /** The response to a request without a {@link #refusal}. An unknown path results in 404. */
  public DeferredResponse deferred(Request request) {
    if (!servesOperators && !RouteTable.isForClients(request))
      return DeferredResponse.now(AT_OPERATOR_PORT);
    Resources resources = current.get();
    Route route = request.route();
    Optional<Row> row = RouteTable.row(route);
    Optional<Response> obstacle =
        bodyProblem(request)
            .or(() -> route.isData() ? resources.incomplete() : Optional.empty())
            .or(() -> resources.fence().refusal(request))
            .or(() -> row.flatMap(it -> it.obstacle().apply(resources)))
            .or(() -> partWithoutEffect(request, row).map(it -> Response.text(400, it + "\n")));
    if (obstacle.isPresent()) return DeferredResponse.now(obstacle.get());
    if (route.isData()) return new DataRequest(request, resources, audited).deferred();
    if (route instanceof Route.Server) return resources.system().server(request);
    return row.map(it -> audited.changed(request, it.path(), it.deferred(request, resources)))
        .orElseGet(() -> DeferredResponse.now(Response.noSuchResource()));
  }

  /**
   * A success must mean that each part of the request has had its effect. A member of a later
   * version can send more than this node knows, and a browser asks for the files of the console.
   */
  private static Optional<String> partWithoutEffect(Request request, Optional<Row> row) {
    Route route = request.route();
    if (request.method().equals("OPTIONS") || route instanceof Route.Nothing)
      return Optional.empty();
    if (!route.isData() && row.filter(it -> it.checksParts(request)).isEmpty())
      return Optional.empty();
    if (route.isData() && request.method().equals("DELETE") && request.body().size() > 0)
      return Optional.of("the body of a DELETE has no effect; leave it out");
    return row.map(Row::parameters)
        .orElseGet(() -> KnownParameters.ofData(request))
        .problemIn(request)
        .or(() -> KnownHeaders.problemIn(request));
  }

  private static Optional<Response> bodyProblem(Request request) {
    return request.isRead() ? Optional.empty() : new ContentMd5(request).problem();
  }
}
