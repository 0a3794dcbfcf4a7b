package io.gramme.http.system;

import io.gramme.documents.OperatorAddress;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.GzipEncoding;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.overview.Overview;
import io.gramme.service.status.Admin;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of all members. Thread-safe. */
public final class OverviewResource {

  private static final String METHODS = "GET, HEAD";

  private final Admin admin;
  private final Overview overview;
  private final int operatorPort;
  private volatile Optional<Shared> last = Optional.empty();
  private volatile Optional<Report> lastReport = Optional.empty();

  /**
   * The response that all pages of this node receive within a second.
   *
   * @param tree its source
   * @param compressed for clients that prefer gzip
   */
  private record Shared(SortedMap<String, Object> tree, Response plain, Response compressed) {}

  /** The response that all members receive until this node updates its report. */
  private record Report(SortedMap<String, Object> tree, Response response) {}

  /**
   * @param operatorPort the port for operators; 0 without one
   */
  public OverviewResource(Admin admin, Overview overview, int operatorPort) {
    this.admin = admin;
    this.overview = overview;
    this.operatorPort = operatorPort;
  }

  /** {@code GET /admin/overview}: all members, with the problems in sentences. */
  public DeferredResponse cluster(Request request) {
    return request.isRead()
        ? DeferredResponse.later(overview.cluster(), tree -> response(request, tree))
        : DeferredResponse.now(Response.notAllowed(request, METHODS));
  }

  /** Compression needs most of the time of a response. */
  private Response response(Request request, SortedMap<String, Object> tree) {
    Optional<Shared> known = last.filter(it -> it.tree() == tree);
    Response plain = known.map(Shared::plain).orElseGet(() -> Response.json(200, tree));
    if (!new GzipEncoding(request).isFor(plain)) return plain;
    if (known.isPresent()) return known.get().compressed();
    Response compressed = plain.adaptedTo(request);
    last = Optional.of(new Shared(tree, plain, compressed));
    return compressed;
  }

  /**
   * {@code GET /internal/overview?from=ID}: the report of this node for another member. As for
   * probes, a disconnected peer receives 503.
   */
  public DeferredResponse report(Request request) {
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, METHODS));
    if (!SystemResource.isConnected(request, admin))
      return DeferredResponse.now(SystemResource.CUT_OFF);
    SortedMap<String, Object> tree = overview.report();
    Report report =
        lastReport.filter(it -> it.tree() == tree).orElseGet(() -> new Report(tree, json(tree)));
    lastReport = Optional.of(report);
    return DeferredResponse.now(report.response());
  }

  private Response json(SortedMap<String, Object> tree) {
    SortedMap<String, Object> report = new TreeMap<>(tree);
    report.put(OperatorAddress.FIELD, operatorPort);
    return Response.json(200, report);
  }
}
