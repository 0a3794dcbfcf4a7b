package io.gramme.http.admin;

import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Limits;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.ring.RingAdmin;

/** Ring changes by operators, and the exchange of ring state between nodes. Thread-safe. */
public final class RingResource {

  private static final String READ = "GET, HEAD";
  private static final String POST = "POST";

  private final RingAdmin ring;
  private final OperatorRequests requests;

  public RingResource(RingAdmin ring, Limits limits) {
    this.ring = ring;
    this.requests = new OperatorRequests(limits);
  }

  /** {@code POST /admin/ring/create {"members": ["host:port", ...]}}. */
  public DeferredResponse create(Request request) {
    return requests.posted(request, document -> ring.createRing(document.endpoints("members")));
  }

  /** {@code POST /admin/ring/join {"seed": "host:port"}}. */
  public DeferredResponse join(Request request) {
    return requests.posted(request, document -> ring.join(document.endpoint("seed")));
  }

  /**
   * {@code /admin/ring/changes}: GET returns the staged changes, DELETE drops them, and POST stages
   * {@code {"change": "leave", "node": "n2"}} or another change with {@code by}, {@code capacity}
   * or {@code zone}.
   */
  public DeferredResponse changes(Request request) {
    return switch (request.method()) {
      case "GET", "HEAD" -> OperatorRequests.answered(ring.staged());
      case "DELETE" -> OperatorRequests.answered(ring.clear());
      case POST -> requests.posted(request, document -> ring.stage(document.request()));
      default -> DeferredResponse.now(Response.notAllowed(request, "GET, HEAD, POST, DELETE"));
    };
  }

  /** {@code GET /admin/plan}. */
  public DeferredResponse plan(Request request) {
    return request.isRead()
        ? OperatorRequests.answered(ring.plan())
        : DeferredResponse.now(Response.notAllowed(request, READ));
  }

  /** {@code POST /admin/ring/commit {"plan": "id", "force": false}}. */
  public DeferredResponse commit(Request request) {
    return requests.posted(
        request, document -> ring.commit(document.text("plan"), document.flag("force")));
  }

  /** {@code GET /admin/transfers}. */
  public DeferredResponse transfers(Request request) {
    return DeferredResponse.now(
        request.isRead()
            ? Response.json(200, DeprecatedFields.added(ring.transfers()))
            : Response.notAllowed(request, READ));
  }

  /** {@code POST /admin/transfers/pause}. */
  public DeferredResponse pause(Request request) {
    return requests.posted(request, document -> ring.pause());
  }

  /** {@code POST /admin/transfers/resume}. */
  public DeferredResponse resume(Request request) {
    return requests.posted(request, document -> ring.resume());
  }

  /** {@code /internal/ring}: GET returns the ring state, POST merges that of another node. */
  public DeferredResponse shared(Request request) {
    return switch (request.method()) {
      case "GET", "HEAD" -> OperatorRequests.answered(ring.ringSnapshot());
      case POST -> requests.posted(request, document -> ring.accept(document.fields()));
      default -> DeferredResponse.now(Response.notAllowed(request, "GET, HEAD, POST"));
    };
  }
}
