package io.gramme.recipes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gramme.cli.LocalRing;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Three members as a client sees them, of which one dies at a chosen request for a key. Each is a
 * proxy of a real member, so that the death can fall directly before or after the effect.
 */
final class DyingNodes implements AutoCloseable {

  /** The moment of a death, within its request. */
  enum Moment {
    BEFORE_EFFECT,
    AFTER_EFFECT
  }

  private static final Set<String> OF_CONNECTION =
      Set.of("host", "connection", "content-length", "transfer-encoding");

  private final List<HttpServer> proxies = new ArrayList<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final int fatalRequest;
  private final Moment moment;

  /**
   * @param fatalRequest the number of the request at which its node dies, from 1
   */
  DyingNodes(LocalRing ring, int fatalRequest, Moment moment) throws IOException {
    this.fatalRequest = fatalRequest;
    this.moment = moment;
    for (int member = 0; member < 3; member++) {
      var address = new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0);
      HttpServer proxy = HttpServer.create(address, 0);
      String target = ring.address(member);
      proxy.createContext("/", exchange -> serve(proxy, target, exchange));
      // A stop waits for the server's own thread, so no request may run there.
      proxy.setExecutor(threads);
      proxy.start();
      proxies.add(proxy);
    }
  }

  String[] addresses() {
    return proxies.stream()
        .map(proxy -> "127.0.0.1:" + proxy.getAddress().getPort())
        .toArray(String[]::new);
  }

  boolean hasDeath() {
    return requests.get() >= fatalRequest;
  }

  private void serve(HttpServer proxy, String target, HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean isFatal =
          exchange.getRequestURI().getPath().startsWith("/types/")
              && requests.incrementAndGet() == fatalRequest;
      if (!isFatal) {
        respond(exchange, forward(target, exchange));
        return;
      }
      if (moment == Moment.AFTER_EFFECT) forward(target, exchange);
      proxy.stop(0);
    }
  }

  private static ObjectResponse forward(String target, HttpExchange exchange) throws IOException {
    ObjectRequest request =
        ObjectRequest.of(exchange.getRequestMethod(), exchange.getRequestURI().toString())
            .with(exchange.getRequestBody().readAllBytes());
    for (Map.Entry<String, List<String>> header : exchange.getRequestHeaders().entrySet())
      if (OF_CONNECTION.stream().noneMatch(header.getKey()::equalsIgnoreCase))
        request = request.with(header.getKey(), header.getValue().get(0));
    try {
      return LocalRing.CLIENT.exchange(target, request);
    } catch (NodeUnreachableException e) {
      throw new IOException(e);
    }
  }

  private static void respond(HttpExchange exchange, ObjectResponse response) throws IOException {
    response
        .headers()
        .forEach((name, text) -> {
          if (!OF_CONNECTION.contains(name)) exchange.getResponseHeaders().set(name, text);
        });
    int length = response.body().length;
    exchange.sendResponseHeaders(response.status(), length == 0 ? -1 : length);
    if (length > 0) exchange.getResponseBody().write(response.body());
  }

  @Override
  public void close() {
    proxies.forEach(proxy -> proxy.stop(0));
    threads.shutdown();
  }
}
