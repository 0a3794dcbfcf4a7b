package io.gramme.http.system;

import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.MemberReport;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.GzipEncoding;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.overview.Overview;
import io.gramme.service.status.Admin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The state of all members. Thread-safe. */
public final class OverviewResource {

  private final Admin admin;
  private final Overview overview;
  private final int operatorPort;
  private volatile Optional<Shared> last = Optional.empty();
  private volatile Optional<Sent> lastReport = Optional.empty();

  /**
   * The response that all pages of this node receive within a second.
   *
   * @param source its content
   * @param compressed for clients that prefer gzip
   */
  private record Shared(ClusterOverview source, Response plain, Response compressed) {}

  /** The response that all members receive until this node updates its report. */
  private record Sent(MemberReport source, Response response) {}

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
    return DeferredResponse.later(overview.cluster(), current -> response(request, current));
  }

  /**
   * {@code /health/settled}: as {@code /health/ready}, from the moment at which the node has caught
   * up after its start, until it begins to leave.
   */
  public DeferredResponse settled(Request request) {
    return DeferredResponse.later(overview.settled(), SystemResource::responseTo);
  }

  /** {@code /health/may-stop}: 200 if this node may stop now, else 503 with the reasons. */
  public DeferredResponse mayStop(Request request) {
    return DeferredResponse.later(overview.reasonsAgainstStop(), OverviewResource::responseTo);
  }

  private static Response responseTo(List<String> reasons) {
    if (reasons.isEmpty()) return Response.json(200, Map.of("status", "may stop"));
    return Response.json(503, new TreeMap<>(Map.of("status", "must not stop", "reasons", reasons)))
        .with("Retry-After", "1");
  }

  /** Compression needs most of the time of a response. */
  private Response response(Request request, ClusterOverview current) {
    Optional<Shared> known = last.filter(it -> it.source() == current);
    Response plain =
        known.map(Shared::plain).orElseGet(() -> json(current.withOperatorPort(operatorPort)));
    if (!new GzipEncoding(request).isFor(plain)) return plain;
    if (known.isPresent()) return known.get().compressed();
    Response compressed = plain.adaptedTo(request);
    last = Optional.of(new Shared(current, plain, compressed));
    return compressed;
  }

  /**
   * {@code GET /internal/overview?from=ID}: the report of this node for another member. As for
   * probes, a disconnected peer receives 503.
   */
  public DeferredResponse report(Request request) {
    if (!SystemResource.isConnected(request, admin))
      return DeferredResponse.now(SystemResource.CUT_OFF);
    MemberReport current = overview.report();
    Sent sent =
        lastReport
            .filter(it -> it.source() == current)
            .orElseGet(() -> new Sent(current, json(current.withOperatorPort(operatorPort))));
    lastReport = Optional.of(sent);
    return DeferredResponse.now(sent.response());
  }

  private static Response json(Record document) {
    return Response.document(document);
  }
}
