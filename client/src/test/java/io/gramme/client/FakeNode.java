package io.gramme.client;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** An HTTP server with responses that a test defines. It records the requests for keys. */
final class FakeNode implements AutoCloseable {

  /** A request for a key or a list. */
  record Asked(String method, String path, String context, String expiresIn, String body) {}

  /** A response. The status 0 closes the connection instead. */
  record Answer(int status, Map<String, String> headers, byte[] body) {

    static Answer of(int status, String body) {
      return new Answer(status, Map.of(), body.getBytes(StandardCharsets.UTF_8));
    }

    /** An error with its reason. */
    static Answer error(int status, String reason) {
      return of(status, reason.replace('_', ' ') + "\n").with("X-Gramme-Reason", reason);
    }

    Answer with(String name, String value) {
      Map<String, String> more = new HashMap<>(headers);
      more.put(name, value);
      return new Answer(status, more, body);
    }
  }

  /** Closes the connection without a response. */
  static final Answer CUT = Answer.of(0, "");

  static final Answer NOT_FOUND = Answer.error(404, "not_found");
  static final Answer DONE = Answer.of(204, "");

  /** Requests a certificate from the client, but does not require one, like a node. */
  private static final class Configurator extends HttpsConfigurator {

    Configurator(SSLContext context) {
      super(context);
    }

    @Override
    public void configure(HttpsParameters connection) {
      SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
      parameters.setWantClientAuth(true);
      connection.setSSLParameters(parameters);
    }
  }

  private static final String RECIPIENT = "X-Gramme-Recipient";

  /** Its ring and directory; empty for another server, which ignores recipients. */
  volatile String identity = "ring/first";

  /** Whether it accepts requests and never responds. */
  volatile boolean isSilent;

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  final List<Asked> asked = new CopyOnWriteArrayList<>();

  /** The headers of the last request for a key. */
  volatile Headers headers = new Headers();

  private volatile Function<Asked, Answer> answer = any -> NOT_FOUND;
  private volatile String ring = "{}";
  final AtomicInteger ringReads = new AtomicInteger();

  /** The name in the client's certificate at the last request for a key. */
  volatile String certificate = "";

  private FakeNode(HttpServer server) {
    this.server = server;
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  static FakeNode start() {
    try {
      return new FakeNode(HttpServer.create(anyPort(), 0));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Starts a node that serves https only. */
  static FakeNode start(SSLContext context) {
    try {
      HttpsServer server = HttpsServer.create(anyPort(), 0);
      server.setHttpsConfigurator(new Configurator(context));
      return new FakeNode(server);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static InetSocketAddress anyPort() throws IOException {
    return new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0);
  }

  /** The host and port, without a scheme, as in the ring. */
  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  Endpoint endpoint() {
    return new Endpoint(address());
  }

  /** A client that sends all requests to this node and retries soon. */
  GrammeClient connect() {
    return GrammeClient.connect(
        ClientSettings.of(address())
            .with(Coordination.SERVER_DRIVEN)
            .with(new Backoff(Duration.ofMillis(1), Duration.ofMillis(2), 4)));
  }

  /** Sets the response to all requests for keys. */
  FakeNode answering(Function<Asked, Answer> responses) {
    answer = responses;
    return this;
  }

  /** Sets the responses to the next requests. The last one is repeated. */
  FakeNode answering(Answer... turns) {
    int before = asked.size();
    return answering(any -> turns[Math.min(asked.size() - 1 - before, turns.length - 1)]);
  }

  /** Sets the ring that this node returns. */
  void setRing(String document) {
    ring = document;
  }

  private void serve(HttpExchange exchange) throws IOException {
    if (isSilent) return;
    try (exchange) {
      String path = exchange.getRequestURI().toString();
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      String recipient = exchange.getRequestHeaders().getFirst(RECIPIENT);
      boolean checks = recipient != null && !identity.isEmpty();
      if (checks && !isNamedBy(recipient)) {
        send(exchange, Answer.error(421, "wrong_recipient"));
        return;
      }
      if (path.equals("/ping")) {
        send(exchange, checks ? DONE.with(RECIPIENT, recipient) : DONE);
        return;
      }
      if (path.equals("/admin/ring")) {
        ringReads.incrementAndGet();
        send(exchange, Answer.of(200, ring));
        return;
      }
      headers = exchange.getRequestHeaders();
      if (exchange instanceof HttpsExchange https) certificate = peer(https.getSSLSession());
      String context = headers.getOrDefault("X-Riak-Vclock", List.of("")).get(0);
      String expires = headers.getOrDefault("X-Gramme-Expires-In", List.of("")).get(0);
      Asked mine = new Asked(exchange.getRequestMethod(), path, context, expires, body);
      asked.add(mine);
      send(exchange, answer.apply(mine));
    }
  }

  private boolean isNamedBy(String recipient) {
    return recipient.startsWith("/")
        ? identity.endsWith(recipient)
        : identity.startsWith(recipient);
  }

  private static String peer(SSLSession session) {
    try {
      return session.getPeerPrincipal().getName();
    } catch (SSLPeerUnverifiedException e) {
      return "";
    }
  }

  private static void send(HttpExchange exchange, Answer response) throws IOException {
    if (response.status() == 0) return;
    response.headers().forEach(exchange.getResponseHeaders()::set);
    boolean isEmpty = response.body().length == 0;
    exchange.sendResponseHeaders(response.status(), isEmpty ? -1 : response.body().length);
    if (!isEmpty) exchange.getResponseBody().write(response.body());
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
