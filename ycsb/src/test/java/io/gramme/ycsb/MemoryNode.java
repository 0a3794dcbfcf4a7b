package io.gramme.ycsb;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Stores the last value of each key and the registers of each map in memory. */
final class MemoryNode implements AutoCloseable {

  static {
    // Headers and body are two packets. With Nagle's algorithm, each response would take 40 ms.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private static final byte[] NOTHING = {};
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Map<String, byte[]> values = new ConcurrentHashMap<>();
  private final UnaryOperator<byte[]> onWrite;
  private final HttpServer server;

  /**
   * @param onWrite changes each value before it is stored; not the registers of maps
   */
  MemoryNode(UnaryOperator<byte[]> onWrite) throws IOException {
    this.onWrite = onWrite;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (exchange.getRequestMethod().equals("PUT")) {
      values.put(path, onWrite.apply(exchange.getRequestBody().readAllBytes()));
      answer(exchange, 204, NOTHING);
    } else if (exchange.getRequestMethod().equals("POST")) {
      values.put(path, updated(values.get(path), exchange.getRequestBody().readAllBytes()));
      answer(exchange, 204, NOTHING);
    } else {
      byte[] value = values.getOrDefault(path, NOTHING);
      if (value.length == 0) exchange.getResponseHeaders().set("X-Gramme-Reason", "not_found");
      answer(exchange, value.length == 0 ? 404 : 200, value);
    }
  }

  /**
   * The document of a map after an update of registers.
   *
   * @param before null for a new map
   */
  private static byte[] updated(byte[] before, byte[] update) throws IOException {
    ObjectNode document =
        before == null ? JSON.createObjectNode() : (ObjectNode) JSON.readTree(before);
    document.withObject("/value").setAll((ObjectNode) JSON.readTree(update).path("update"));
    return JSON.writeValueAsBytes(document);
  }

  private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.getResponseHeaders().set("X-Riak-Vclock", "1");
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
