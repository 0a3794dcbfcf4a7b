package io.gramme.http.route;

import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Segment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The routes of one port, and the host names for which it serves them. Thread-safe. */
public final class PortRoutes {

  static final Set<String> DATA = Set.of("buckets", "types", "riak");

  /** The first path segments that clients may use. The star is the target of {@code OPTIONS *}. */
  private static final Set<String> CLIENTS = Set.of("", "*", "ping", "health", "openapi.json");

  /** Clients read the ring, and peers read the operator port of a node. */
  private static final Set<List<String>> CLIENT_READS =
      Set.of(List.of("admin", "ring"), List.of("internal", "self"));

  private static final Response AT_OPERATOR_PORT =
      Response.text(
          404,
          "no such resource on the port for clients; operators use the port in"
              + " gramme.operators.port\n");

  private final Supplier<Router> router;
  private final SameOrigin origin;
  private final boolean servesOperators;

  /**
   * @param hosts the accepted host names
   * @param servesOperators whether the port has all routes; otherwise it has only those for clients
   */
  public PortRoutes(Supplier<Router> router, HostNames hosts, boolean servesOperators) {
    this.router = router;
    this.origin = new SameOrigin(hosts);
    this.servesOperators = servesOperators;
  }

  /**
   * The response to a request that a browser sends for another site; empty for all others.
   *
   * @param head the request, with or without its body
   */
  public Optional<Response> refusal(Request head) {
    return origin.refusal(head, DATA.contains(first(head)));
  }

  private static String first(Request request) {
    List<Segment> path = request.target().segments();
    return path.isEmpty() ? "" : path.get(0).text();
  }

  /** The response to a request without a {@link #refusal}. */
  public DeferredResponse deferred(Request request) {
    String first = first(request);
    return DATA.contains(first) || servesOperators || isForClients(request, first)
        ? router.get().deferred(request)
        : DeferredResponse.now(AT_OPERATOR_PORT);
  }

  private static boolean isForClients(Request request, String first) {
    if (CLIENTS.contains(first)) return true;
    List<String> path = request.target().segments().stream().map(Segment::text).toList();
    return request.isRead() && CLIENT_READS.contains(path);
  }
}
