package io.gramme.recipes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A server that responds to requests as scripted, and then with 204. */
final class ScriptedNode implements AutoCloseable {

  /** A request other than a ping. Its identity has the words of {@code X-Gramme-Write}. */
  record Request(List<String> identity, int clientPort, long nanos) {}

  /** Sets the headers of a response, and returns its status. */
  interface Step {
    int respond(HttpExchange exchange);
  }

  final List<Request> requests = new CopyOnWriteArrayList<>();
  final AtomicInteger pings = new AtomicInteger();

  private final Queue<Step> script;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private boolean isSilent;

  ScriptedNode(Step... steps) throws IOException {
    script = new ConcurrentLinkedQueue<>(List.of(steps));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext("/", this::serve);
    server.setExecutor(threads);
    server.start();
  }

  /** A response with headers of the form {@code Name: value}. */
  static Step response(int status, String... headers) {
    return exchange -> {
      for (String header : headers) {
        String[] parts = header.split(": ", 2);
        exchange.getResponseHeaders().set(parts[0], parts[1]);
      }
      return status;
    };
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  void then(Step step) {
    script.add(step);
  }

  /** A silent node keeps its connections open, as a paused process or a host without power does. */
  synchronized void setSilent(boolean isSilent) {
    this.isSilent = isSilent;
    notifyAll();
  }

  private synchronized void awaitSpeech() throws InterruptedException {
    while (isSilent) wait();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      int status = 204;
      if (exchange.getRequestURI().getPath().equals("/ping")) pings.incrementAndGet();
      else {
        String identity = exchange.getRequestHeaders().getFirst("X-Gramme-Write");
        requests.add(
            new Request(
                identity == null ? List.of() : List.of(identity.split(" ")),
                exchange.getRemoteAddress().getPort(),
                System.nanoTime()));
        Step step = script.poll();
        if (step != null) status = step.respond(exchange);
      }
      awaitSpeech();
      exchange.sendResponseHeaders(status, -1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
