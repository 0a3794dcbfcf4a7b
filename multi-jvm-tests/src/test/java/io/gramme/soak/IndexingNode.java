package io.gramme.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A model of a node with one bucket, in which each key is written once. A declaration begins a
 * build from the values of that moment. All indexes share their entries.
 */
final class IndexingNode implements AutoCloseable {

  /** The simulation plants faults of the same names around the product's replicas. */
  enum PlantedFault {
    NONE,
    /** A query during the build returns the entries that exist. */
    UNBUILT_INDEX_ANSWERS,
    /** A write during the build adds no entry. */
    WRITE_MISSES_DECLARATION
  }

  private static final ObjectMapper JSON = new ObjectMapper();

  private final PlantedFault fault;
  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final Map<String, String> keysByValue = new TreeMap<>();
  private final Map<String, String> entries = new TreeMap<>();
  private Map<String, String> unbuilt = Map.of();
  private JsonNode properties = JSON.createObjectNode();

  IndexingNode(PlantedFault fault) throws IOException {
    this.fault = fault;
    server.createContext("/", this::serve);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  synchronized void finishBuild() {
    entries.putAll(unbuilt);
    unbuilt = Map.of();
  }

  private synchronized void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String resource = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
      if (exchange.getRequestMethod().equals("PUT")) {
        JsonNode body = JSON.readTree(exchange.getRequestBody());
        if (resource.equals("props")) declare(body);
        else write(resource, body.asText());
        exchange.sendResponseHeaders(204, -1);
      } else if (resource.equals("props")) {
        respond(exchange, properties);
      } else if (unbuilt.isEmpty() || fault == PlantedFault.UNBUILT_INDEX_ANSWERS) {
        respond(exchange, Map.of("results", List.copyOf(entries.entrySet())));
      } else {
        exchange.sendResponseHeaders(503, -1);
      }
    }
  }

  private void declare(JsonNode declared) {
    properties = declared;
    entries.clear();
    unbuilt = Map.copyOf(keysByValue);
  }

  private void write(String key, String value) {
    keysByValue.put(value, key);
    if (unbuilt.isEmpty() || fault != PlantedFault.WRITE_MISSES_DECLARATION)
      entries.put(value, key);
  }

  private static void respond(HttpExchange exchange, Object document) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    JSON.writeValue(exchange.getResponseBody(), document);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
