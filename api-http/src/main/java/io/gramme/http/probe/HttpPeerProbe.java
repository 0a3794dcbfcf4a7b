package io.gramme.http.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Status;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The HTTP client for other nodes. It probes peers ({@code GET /internal/self}) and sends requests
 * to nodes without a ring. Thread-safe. Its threads end with {@link #close}, and do not keep the
 * process alive.
 */
public final class HttpPeerProbe implements AutoCloseable {

  private static final int MAX_BYTES = 64 * 1024;
  private static final int MAX_RING_BYTES = 1024 * 1024;
  private static final String SELF = "/internal/self";
  private static final String PING = "/ping";
  private static final int REQUEST_TIMEOUT_FACTOR = 4;
  private static final int THREADS = 2;

  /** For a first contact, whose handshake takes seconds on a busy machine. */
  private static final Duration FIRST_CONTACT = Duration.ofSeconds(15);

  private final Duration timeout;
  private final Map<String, String> httpOverrides;
  private final Optional<NodeTls> tls;
  private final PeerScheme scheme;
  private final PeerHandshakes handshakes = new PeerHandshakes();
  private final NameLookups names = new NameLookups(InetAddress::getByName);
  private final ExecutorService threads;
  private volatile Connected connected;

  /** A client with the certificate that it uses; empty without one. */
  private record Connected(Optional<SSLContext> context, HttpClient client) {}

  /**
   * @param timeout the timeout of one probe, including the connection
   * @param httpOverrides the actual address by advertised address; only for tests with network
   *     faults
   * @param tls TLS between nodes; empty without a certificate
   */
  public HttpPeerProbe(Duration timeout, Map<String, String> httpOverrides, Optional<NodeTls> tls) {
    this.timeout = timeout;
    this.httpOverrides = Map.copyOf(httpOverrides);
    this.tls = tls;
    this.scheme = new PeerScheme(tls);
    this.threads =
        Executors.newFixedThreadPool(
            THREADS,
            new ThreadFactoryBuilder().setNameFormat("gramme-peer-probe").setDaemon(true).build());
    this.connected = connect(context());
  }

  private Optional<SSLContext> context() {
    return tls.map(it -> it.certificates().context());
  }

  private Connected connect(Optional<SSLContext> context) {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(context.isPresent() ? PeerHandshakes.TIMEOUT : timeout)
            .executor(threads);
    return new Connected(
        context, builder.sslContext(context.orElseGet(HttpPeerProbe::withoutTrust)).build());
  }

  /**
   * The context of a node that sends no request over https. Java's default context would read all
   * certificate authorities of the JVM, which delays the start.
   */
  private static SSLContext withoutTrust() {
    try {
      SSLContext none = SSLContext.getInstance("TLS");
      none.init(new KeyManager[0], new TrustManager[0], null);
      return none;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM has no TLS", e);
    }
  }

  /** The client. It keeps its certificate, so a new one replaces it after a reload. */
  private HttpClient client() {
    Connected now = connected;
    Optional<SSLContext> context = context();
    if (!now.context().equals(context)) {
      now = connect(context);
      connected = now;
    }
    return now.client();
  }

  /**
   * The response of a peer.
   *
   * @param status the HTTP status code
   * @param tree the JSON object in the body; a missing node if there is none
   */
  public record PeerResponse(int status, JsonNode tree) {

    /** The document of a request that the peer has performed; empty if it is invalid. */
    public <T extends Record> Optional<T> document(Class<T> type) {
      return isOk() ? Documents.tryRead(tree, type) : Optional.empty();
    }

    /** Whether the peer has performed the request. */
    public boolean isOk() {
      return status == Status.OK;
    }
  }

  /**
   * Probes one node.
   *
   * @param asker the id of this node, so that the peer can probe it in return
   * @param hostPort the address of the peer, for example {@code 10.0.0.7:8098} or {@code
   *     [::1]:8098}
   * @return completes within the timeout and never fails: the response of the peer, at most 64 KiB;
   *     empty if the peer does not respond with one
   */
  public CompletionStage<Optional<NodeSelf>> probe(String hostPort, NodeId asker) {
    return sendTo(hostPort, SELF + "?from=" + asker, HttpRequest.Builder::GET, timeout, MAX_BYTES)
        .thenApply(HttpPeerProbe::selfIn);
  }

  /** Reads how a node describes itself, as {@link #get} does. The node does not probe in return. */
  public CompletionStage<Optional<NodeSelf>> self(String hostPort) {
    return get(hostPort, SELF).thenApply(HttpPeerProbe::selfIn);
  }

  /** The same for a node that may just have started. It completes within 30 s. */
  CompletionStage<Optional<NodeSelf>> meet(String hostPort) {
    return sendTo(hostPort, SELF, HttpRequest.Builder::GET, FIRST_CONTACT, MAX_BYTES)
        .thenApply(HttpPeerProbe::selfIn);
  }

  private static Optional<NodeSelf> selfIn(Optional<PeerResponse> response) {
    return response.flatMap(it -> it.document(NodeSelf.class));
  }

  /**
   * Sends a GET request for a JSON object of at most 1 MiB. A node with an operator port receives
   * it there.
   *
   * @param path the path with the query
   * @return completes within twelve times the timeout and never fails; empty if the node does not
   *     respond
   */
  public CompletionStage<Optional<PeerResponse>> get(String hostPort, String path) {
    return send(hostPort, path, HttpRequest.Builder::GET);
  }

  /**
   * Sends a POST request with a JSON document, as {@link #get} does.
   *
   * @param path the path with the query
   * @return as for {@link #get}
   */
  public CompletionStage<Optional<PeerResponse>> post(
      String hostPort, String path, Record document) {
    return send(hostPort, path, posting(document));
  }

  /** The same, but never over http. */
  CompletionStage<Optional<PeerResponse>> postSecret(
      String hostPort, String path, Record document) {
    UnaryOperator<HttpRequest.Builder> form = posting(document);
    return send(
        hostPort,
        path,
        request -> {
          if (request.copy().build().uri().getScheme().equals("https")) return form.apply(request);
          throw new IllegalArgumentException("a secret needs https");
        });
  }

  /**
   * Sends a POST request over a connection of its own, which trusts other servers than this node.
   *
   * @return completes within 15 s, and fails if the server does not respond or is not trusted
   */
  CompletionStage<Optional<PeerResponse>> postWith(
      SSLContext trust, String hostPort, String path, Record document) {
    HttpClient client = connect(Optional.of(trust)).client();
    return CompletableFuture.supplyAsync(
            () -> posting(document).apply(request("https://", hostPort, path)), threads)
        .thenCompose(request ->
            client.sendAsync(
                request.timeout(FIRST_CONTACT).build(), head -> new BoundedBody(MAX_BYTES)))
        .orTimeout(FIRST_CONTACT.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(response -> read(response.statusCode(), response.body()));
  }

  private static UnaryOperator<HttpRequest.Builder> posting(Record document) {
    return posting(Documents.tree(document));
  }

  static UnaryOperator<HttpRequest.Builder> posting(JsonNode document) {
    byte[] body = new Json(document).bytes().bytes();
    return request ->
        request
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
  }

  /**
   * The reason why a peer and this node cannot be in one ring, if the last requests to it have
   * shown a problem with certificates; empty otherwise.
   */
  public Optional<String> certificateProblem(String hostPort) {
    return scheme.problem(hostPort);
  }

  /**
   * Sends a request. If the client port does not have the path, the request goes to the operator
   * port.
   */
  private CompletionStage<Optional<PeerResponse>> send(
      String hostPort, String path, UnaryOperator<HttpRequest.Builder> form) {
    return send(hostPort, path, form, requestTimeout());
  }

  /** The same, with another timeout for each of these requests. */
  CompletionStage<Optional<PeerResponse>> send(
      String hostPort, String path, UnaryOperator<HttpRequest.Builder> form, Duration limit) {
    return sendTo(hostPort, path, form, limit, MAX_RING_BYTES)
        .thenCompose(response ->
            response.filter(it -> it.status() == Status.NOT_FOUND).isEmpty()
                ? CompletableFuture.completedFuture(response)
                : sendToOperatorPort(hostPort, path, form, limit, response));
  }

  private CompletionStage<Optional<PeerResponse>> sendToOperatorPort(
      String hostPort,
      String path,
      UnaryOperator<HttpRequest.Builder> form,
      Duration limit,
      Optional<PeerResponse> notFound) {
    return sendTo(hostPort, SELF, HttpRequest.Builder::GET, limit, MAX_BYTES)
        .thenCompose(self ->
            selfIn(self)
                .flatMap(it -> it.operatorAddress(hostPort))
                .map(address -> sendTo(address, path, form, limit, MAX_RING_BYTES))
                .orElseGet(() -> CompletableFuture.completedFuture(notFound)));
  }

  private Duration requestTimeout() {
    return timeout.multipliedBy(REQUEST_TIMEOUT_FACTOR);
  }

  private CompletionStage<Optional<PeerResponse>> sendTo(
      String hostPort,
      String path,
      UnaryOperator<HttpRequest.Builder> form,
      Duration limit,
      int maxBytes) {
    if (!scheme.isEncrypted(hostPort))
      return sendTo("http://", hostPort, path, form, limit, maxBytes);
    long end = System.nanoTime() + limit.toNanos();
    return handshakes
        .awaitEnd(hostPort, limit)
        .thenCompose(isReady -> {
          Duration left = Duration.ofNanos(end - System.nanoTime());
          return isReady && !left.isNegative() && !left.isZero()
              ? sendTo("https://", hostPort, path, form, left, maxBytes)
              : CompletableFuture.completedFuture(Optional.empty());
        })
        .thenCompose(response ->
            response.isPresent() || !scheme.mayBePlain()
                ? CompletableFuture.completedFuture(response)
                : sendTo("http://", hostPort, path, form, limit, maxBytes));
  }

  private CompletionStage<Optional<PeerResponse>> sendTo(
      String protocol,
      String hostPort,
      String path,
      UnaryOperator<HttpRequest.Builder> form,
      Duration limit,
      int maxBytes) {
    HttpRequest request;
    try {
      request = form.apply(request(protocol, hostPort, path).timeout(limit)).build();
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    long end = System.nanoTime() + limit.toNanos();
    return names
        .exists(request.uri().getHost(), limit)
        .thenCompose(exists ->
            exists
                ? exchange(hostPort, request, end - System.nanoTime(), maxBytes)
                : CompletableFuture.completedStage(Optional.empty()));
  }

  private CompletionStage<Optional<PeerResponse>> exchange(
      String hostPort, HttpRequest request, long limitNanos, int maxBytes) {
    CompletableFuture<HttpResponse<Optional<Blob>>> exchange =
        client().sendAsync(request, head -> new BoundedBody(maxBytes));
    return exchange
        .copy()
        .orTimeout(limitNanos, TimeUnit.NANOSECONDS)
        .handle((response, failure) -> {
          if (failure != null) {
            exchange.cancel(true);
            if (request.uri().getScheme().equals("https")) onFailure(hostPort, failure);
            return Optional.empty();
          }
          if (response.sslSession().isPresent()) scheme.onEncryptedResponse(hostPort);
          Optional<PeerResponse> read = read(response.statusCode(), response.body());
          Optional<NodeSelf> self =
              request.uri().getPath().equals(SELF) ? selfIn(read) : Optional.empty();
          scheme.onResponse(
              hostPort, response.statusCode(), self.flatMap(NodeSelf::tls).isPresent());
          self.ifPresent(it -> receive(response, it));
          return read;
        });
  }

  private HttpRequest.Builder request(String protocol, String hostPort, String path) {
    String address = httpOverrides.getOrDefault(hostPort, hostPort);
    return HttpRequest.newBuilder(URI.create(protocol + address + path));
  }

  /** After a timeout, the next requests wait for a connection. */
  private void onFailure(String hostPort, Throwable failure) {
    scheme.onFailure(hostPort, failure);
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof TimeoutException || cause instanceof HttpTimeoutException)
      handshakes.begin(
          hostPort,
          () ->
              client()
                  .sendAsync(
                      request("https://", hostPort, PING).timeout(PeerHandshakes.TIMEOUT).build(),
                      BodyHandlers.discarding()));
  }

  /** Reads the level of the peer. A response over http has no session and does not count. */
  private void receive(HttpResponse<?> response, NodeSelf self) {
    tls.ifPresent(it -> response.sslSession().ifPresent(session -> it.receive(session, self)));
  }

  /** Parses a response. A status of 404 is valid even if the body is not JSON. */
  private static Optional<PeerResponse> read(int status, Optional<Blob> body) {
    Optional<JsonNode> tree = body.map(Blob::bytes).flatMap(Documents::parse);
    return (status == Status.NOT_FOUND
            ? tree.or(() -> Optional.of(MissingNode.getInstance()))
            : tree)
        .map(fields -> new PeerResponse(status, fields));
  }

  /** Ends the threads. The results of probes in flight are empty. */
  @Override
  public void close() {
    names.close();
    threads.shutdownNow();
  }
}
