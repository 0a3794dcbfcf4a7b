package io.gramme.http.admin;

import io.gramme.api.limits.Limits;
import io.gramme.documents.RingExchange;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.ring.RingAdmin;
import java.util.List;

/** Ring changes by operators, and the exchange of ring state between nodes. Thread-safe. */
public final class RingResource {

  private final RingAdmin ring;
  private final OperatorRequests requests;

  public RingResource(RingAdmin ring, Limits limits) {
    this.ring = ring;
    this.requests = new OperatorRequests(limits);
  }

  /** {@code POST /admin/ring/create {"members": ["host:port", ...]}}. */
  public DeferredResponse create(Request request) {
    return requests.posted(
        request, List.of("members"), document -> ring.createRing(document.endpoints("members")));
  }

  /** {@code POST /admin/ring/join {"seed": "host:port"}}. */
  public DeferredResponse join(Request request) {
    return requests.posted(
        request, List.of("seed"), document -> ring.join(document.endpoint("seed")));
  }

  /** {@code GET /admin/ring/changes}: the staged changes. */
  public DeferredResponse staged(Request request) {
    return OperatorRequests.answered(ring.staged());
  }

  /**
   * {@code POST /admin/ring/changes {"change": "leave", "node": "n2"}}, or another change with
   * {@code by}, {@code capacity} or {@code zone}.
   */
  public DeferredResponse stage(Request request) {
    return requests.posted(
        request,
        List.of("change", "node", "by", "capacity", "zone"),
        document -> ring.stage(document.request()));
  }

  /** {@code DELETE /admin/ring/changes}: drops the staged changes. */
  public DeferredResponse clear(Request request) {
    return OperatorRequests.answered(ring.clear());
  }

  /** {@code GET /admin/plan}. */
  public DeferredResponse plan(Request request) {
    return OperatorRequests.answered(ring.plan());
  }

  /** {@code POST /admin/ring/commit {"plan": "id", "force": false}}. */
  public DeferredResponse commit(Request request) {
    return requests.posted(
        request,
        List.of("plan", "force"),
        document -> ring.commit(document.text("plan"), document.flag("force")));
  }

  /** {@code GET /admin/transfers}. */
  public DeferredResponse transfers(Request request) {
    return DeferredResponse.now(Response.document(ring.transfers()));
  }

  /** {@code POST /admin/transfers/pause}. */
  public DeferredResponse pause(Request request) {
    return requests.posted(request, List.of(), document -> ring.pause());
  }

  /** {@code POST /admin/transfers/resume}. */
  public DeferredResponse resume(Request request) {
    return requests.posted(request, List.of(), document -> ring.resume());
  }

  /** {@code GET /internal/ring}: the ring state. */
  public DeferredResponse snapshot(Request request) {
    return OperatorRequests.answered(ring.ringSnapshot());
  }

  /** {@code POST /internal/ring}: merges the ring state of another node. */
  public DeferredResponse accept(Request request) {
    return requests.postedByNode(request, RingExchange.class, ring::accept);
  }
}
