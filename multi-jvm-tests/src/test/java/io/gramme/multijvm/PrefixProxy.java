package io.gramme.multijvm;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A reverse proxy that serves a node below a path. As the default of common proxies, it sends the
 * address of the node as {@code Host}, and forwards all other headers of the browser.
 */
final class PrefixProxy implements AutoCloseable {

  private static final String PREFIX = "/tools/gramme";

  /** The headers of a connection, and those that the client or the server creates. */
  private static final Set<String> OWN =
      Set.of("connection", "host", "content-length", "transfer-encoding", "date");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final StoreClient node;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private PrefixProxy(StoreClient node, HttpServer server) {
    this.node = node;
    this.server = server;
  }

  static PrefixProxy start(StoreClient node) throws IOException {
    InetSocketAddress free = new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0);
    PrefixProxy proxy = new PrefixProxy(node, HttpServer.create(free, 0));
    proxy.server.createContext(PREFIX + "/", proxy::forward);
    proxy.server.setExecutor(proxy.threads);
    proxy.server.start();
    return proxy;
  }

  /** The origin that the browser sees. */
  String origin() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** The address of the node behind the proxy. */
  String address() {
    return origin() + PREFIX;
  }

  private void forward(HttpExchange exchange) throws IOException {
    try (exchange) {
      String target = exchange.getRequestURI().toASCIIString().substring(PREFIX.length());
      HttpRequest.Builder request =
          node.request(target)
              .method(
                  exchange.getRequestMethod(),
                  BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
      exchange
          .getRequestHeaders()
          .forEach((name, texts) -> {
            if (!OWN.contains(name.toLowerCase(Locale.ROOT)))
              texts.forEach(text -> request.header(name, text));
          });
      HttpResponse<byte[]> response = client.send(request.build(), BodyHandlers.ofByteArray());
      response
          .headers()
          .map()
          .forEach((name, texts) -> {
            if (!OWN.contains(name.toLowerCase(Locale.ROOT)))
              exchange.getResponseHeaders().put(name, texts);
          });
      byte[] body = response.body();
      exchange.sendResponseHeaders(response.statusCode(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
