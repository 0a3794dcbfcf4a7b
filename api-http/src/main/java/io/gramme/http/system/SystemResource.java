package io.gramme.http.system;

import io.gramme.api.limits.MemoryBudget;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.Recipient;
import io.gramme.http.admin.SecurityCounts;
import io.gramme.http.exchange.Client;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.RefusalResponse;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.status.Admin;
import io.gramme.service.status.Admin.Readiness;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of a node: health, counters, ring and members. Thread-safe. */
public final class SystemResource {

  private static final Set<String> VERSIONS = Set.of("riak_core_version", "riak_kv_version");

  /** The response to a peer from which a test has disconnected this node. */
  static final Response CUT_OFF = Response.text(503, "cut off from you\n");

  private static final Blob OPEN_API = document("openapi.json");

  private final Admin admin;
  private final int operatorPort;
  private final MemoryBudget memory;
  private final SecurityCounts counts;

  /**
   * @param operatorPort the port for operators; 0 without one
   * @param memory the memory of large requests and responses
   * @param counts the counts that other nodes show to operators
   */
  public SystemResource(Admin admin, int operatorPort, MemoryBudget memory, SecurityCounts counts) {
    this.admin = admin;
    this.operatorPort = operatorPort;
    this.memory = memory;
    this.counts = counts;
  }

  /** {@code OPTIONS *}: the methods of all resources. */
  public DeferredResponse server(Request request) {
    return DeferredResponse.now(
        request.method().equals("OPTIONS")
            ? Response.notAllowed(request, "GET, HEAD, POST, PUT, PATCH, DELETE")
            : Response.noSuchResource());
  }

  /** {@code /ping}: 200 while the node responds. */
  public DeferredResponse ping(Request request) {
    Response ok = new Response(200, Response.HTML, List.of(), Blob.utf8("OK"));
    // The header shows that the node has checked the recipient.
    return DeferredResponse.now(
        request.header(Recipient.HEADER).map(named -> ok.with(Recipient.HEADER, named)).orElse(ok));
  }

  /**
   * {@code /stats}: the counters of the node, as JSON or as formatted text. Riak's clients read the
   * version there, so users without the permission {@code observe} receive only that.
   */
  public DeferredResponse stats(Request request) {
    Optional<String> form = request.accept().choose(Response.JSON, Response.TEXT);
    if (form.isEmpty())
      return DeferredResponse.now(Response.notAcceptable("Accept", Response.JSON, Response.TEXT));
    Json stats = new Json(counters(request.client()));
    Blob body = form.get().equals(Response.JSON) ? stats.bytes() : stats.prettyBytes();
    return DeferredResponse.now(new Response(200, form.get(), List.of(), body).varyingBy("Accept"));
  }

  private SortedMap<String, Object> counters(Client client) {
    SortedMap<String, Object> counters = new TreeMap<>(admin.stats());
    if (!client.isObserver()) {
      counters.keySet().retainAll(VERSIONS);
      return counters;
    }
    counters.put("gramme_http_bodies_in_flight_bytes", memory.taken());
    counters.put("gramme_http_bodies_refused", memory.rejected());
    return counters;
  }

  /** {@code /}: the resource index. */
  public DeferredResponse resources(Request request) {
    Optional<String> form = request.accept().choose(Response.JSON, Response.HTML);
    if (form.isEmpty())
      return DeferredResponse.now(Response.notAcceptable("Accept", Response.JSON, Response.HTML));
    Response page =
        form.get().equals(Response.JSON)
            ? Response.json(200, ResourceIndex.byName())
            : new Response(200, Response.HTML, List.of(), ResourceIndex.page());
    return DeferredResponse.now(page.with("Link", ResourceIndex.links()).varyingBy("Accept"));
  }

  /** {@code /health/live}: 200 while the process responds. */
  public DeferredResponse live(Request request) {
    return DeferredResponse.now(Response.json(200, Map.of("status", "live")));
  }

  /**
   * {@code /health/ready}: 200 if the node is ready, else 503 with the reasons. A node without a
   * quorum is ready, so that a load balancer does not remove all nodes.
   */
  public DeferredResponse ready(Request request) {
    return DeferredResponse.now(responseTo(admin.readiness()));
  }

  static Response responseTo(Readiness readiness) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("status", readiness.isReady() ? "ready" : "not ready");
    if (!readiness.isReady()) document.put("reasons", readiness.reasons());
    if (!readiness.warnings().isEmpty()) document.put("warnings", readiness.warnings());
    return readiness.isReady()
        ? Response.json(200, document)
        : Response.json(503, document).with("Retry-After", "1");
  }

  /** The response to a request for what this node cannot know yet. */
  public Response notReady() {
    List<String> reasons = admin.readiness().reasons();
    String reason = reasons.isEmpty() ? "this node is starting" : reasons.get(0);
    return new RefusalResponse(new Refusal.NotReady(reason)).response();
  }

  /** {@code /openapi.json}: the description of the routes of keys and for operators. */
  public DeferredResponse openApi(Request request) {
    return DeferredResponse.now(new Response(200, Response.JSON, List.of(), OPEN_API));
  }

  /** {@code /admin/ring}. */
  public DeferredResponse ring(Request request) {
    return DeferredResponse.now(Response.document(admin.ring()));
  }

  /** {@code /admin/members}. */
  public DeferredResponse members(Request request) {
    return DeferredResponse.now(Response.document(admin.members()));
  }

  /** {@code /admin/hints}. */
  public DeferredResponse hints(Request request) {
    return DeferredResponse.now(Response.document(admin.hints()));
  }

  /** {@code /admin/anti-entropy}. */
  public DeferredResponse antiEntropy(Request request) {
    return DeferredResponse.now(Response.document(admin.antiEntropy()));
  }

  /** {@code /admin/slow}. */
  public DeferredResponse slow(Request request) {
    return DeferredResponse.now(Response.document(admin.slow()));
  }

  /** {@code /admin/consistency}. */
  public DeferredResponse consistency(Request request) {
    return DeferredResponse.now(Response.document(admin.consistency()));
  }

  /**
   * {@code /internal/self}: the description of this node for probes of other nodes. They send their
   * id in {@code ?from=}; an invalid id is ignored. A disconnected peer receives 503.
   */
  public DeferredResponse self(Request request) {
    return DeferredResponse.now(
        isConnected(request, admin) ? Response.document(itself(request)) : CUT_OFF);
  }

  /** Whether no test has cut the connection to the node that sends a request. */
  static boolean isConnected(Request request, Admin admin) {
    return request
        .query()
        .first("from")
        .filter(NodeId::isValid)
        .map(NodeId::new)
        .map(admin::noticed)
        .orElse(true);
  }

  private NodeSelf itself(Request request) {
    return admin.self().with(operatorPort, counts.shownTo(request.client()));
  }

  /**
   * {@code PUT /internal/cut?peers=n1,n2}: disconnects this node from exactly these peers. Without
   * {@code gramme.dev.faults} it returns 404.
   */
  public DeferredResponse cut(Request request) {
    Set<NodeId> peers = new HashSet<>();
    for (String name : request.query().first("peers").orElse("").split(",")) {
      if (name.isEmpty()) continue;
      if (!NodeId.isValid(name))
        return DeferredResponse.now(
            Response.text(400, "\"" + new Excerpt(name) + "\" is not the name of a node\n"));
      peers.add(new NodeId(name));
    }
    return DeferredResponse.now(
        admin.cutOff(peers) ? Response.noContent(Response.TEXT) : Response.noSuchResource());
  }

  /**
   * {@code GET /internal/replica?type=&bucket=&key=}: the content of this node's own replica of a
   * key. Without {@code gramme.dev.faults} it returns 404.
   */
  public DeferredResponse replica(Request request) {
    Key key;
    try {
      String type = request.query().first("type").orElse(Bucket.DEFAULT_TYPE);
      Blob bucket = Blob.utf8(request.query().first("bucket").orElse(""));
      key = new Key(new Bucket(type, bucket), Blob.utf8(request.query().first("key").orElse("")));
    } catch (IllegalArgumentException e) {
      return DeferredResponse.now(Response.text(400, e.getMessage() + "\n"));
    }
    return admin
        .replica(key)
        .map(stage -> DeferredResponse.later(stage, Response::document))
        .orElseGet(() -> DeferredResponse.now(Response.noSuchResource()));
  }

  private static Blob document(String name) {
    try (InputStream in = SystemResource.class.getResourceAsStream(name)) {
      return Blob.wrap(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("a document that is part of the program", e);
    }
  }
}
