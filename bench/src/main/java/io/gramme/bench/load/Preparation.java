package io.gramme.bench.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.bench.http.NodeConsole;
import io.gramme.bench.http.OperationFailedException;
import io.gramme.bench.options.Protocol;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Creates the buckets and keys of scenarios, each once. */
final class Preparation {

  private static final int CONNECTIONS = 32;
  // Nodes reject bodies that together exceed a part of their heap.
  private static final int MAX_BYTES_IN_FLIGHT = 8 << 20;

  private final Map<String, Integer> stored = new HashMap<>();
  private final ObjectMapper json = new ObjectMapper();
  private final List<LoadedNode> targets;
  private final Duration requestTimeout;
  private final boolean hasAllKeys;

  /**
   * Prepares the nodes of one cluster.
   *
   * @param hasAllKeys whether an earlier run or an import has stored the keys of all scenarios
   */
  Preparation(List<LoadedNode> targets, Duration requestTimeout, boolean hasAllKeys) {
    this.hasAllKeys = hasAllKeys;
    this.targets = targets;
    this.requestTimeout = requestTimeout;
  }

  /** The number of keys that {@link #prepare} has to store. */
  int missing(Scenario scenario) {
    if (hasAllKeys) return 0;
    return Math.max(0, scenario.keys() - stored.getOrDefault(scenario.bucketPath(), 0));
  }

  /**
   * Sets the bucket's properties and stores all keys, unless this was done before.
   *
   * @throws IOException if the store does not accept them
   */
  void prepare(Scenario scenario) throws IOException {
    if (missing(scenario) == 0) return;
    int from = scenario.keys() - missing(scenario);
    if (scenario.protocol() == Protocol.CASSANDRA) Cql.createTable(targets.get(0), scenario);
    if (scenario.type().isPresent() && !scenario.protocol().isOfOtherStore()) createType(scenario);
    if (from == 0 && (!scenario.properties().isEmpty() || scenario.records().isDeclared()))
      setProperties(scenario);
    RequestSequence.Preload preload = new RequestSequence.Preload(from, scenario.keys());
    Outcomes outcomes = new Outcomes();
    int connections = Math.min(CONNECTIONS, MAX_BYTES_IN_FLIGHT / scenario.valueBytes());
    Scenario loading = scenario.loading(Math.max(1, connections));
    try (var loop =
        new EventLoop(
            targets,
            loading,
            requestTimeout.toNanos(),
            preload,
            ArrivalSchedule.closed(),
            outcomes)) {
      loop.run();
    }
    if (!preload.isComplete())
      throw new IOException("cannot store the keys: " + outcomes.take().errors());
    stored.put(scenario.bucketPath(), scenario.keys());
  }

  private void createType(Scenario scenario) throws IOException {
    try {
      NodeConsole console = targets.get(0).console();
      String type = scenario.type().orElseThrow();
      if (scenario.isConsistent()) console.createConsistentType(type);
      else console.createType(type, scenario.dataType().orElseThrow());
    } catch (OperationFailedException e) {
      throw new IOException(e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private void setProperties(Scenario scenario) throws IOException {
    ObjectNode document = json.createObjectNode();
    ObjectNode properties = document.putObject("props");
    for (Map.Entry<String, String> property : scenario.properties().entrySet()) {
      properties.set(property.getKey(), value(property.getValue()));
    }
    for (int i = 0; scenario.records().isDeclared() && i < scenario.indexes().entries(); i++)
      properties.withObjectProperty("gramme_indexes").put(IndexUse.name(i), "/" + IndexUse.name(i));
    HttpURLConnection http = targets.get(0).open(scenario.bucketPath() + "/props");
    http.setRequestMethod("PUT");
    http.setDoOutput(true);
    http.setRequestProperty("Content-Type", "application/json");
    try (OutputStream out = http.getOutputStream()) {
      out.write(json.writeValueAsBytes(document));
    }
    if (http.getResponseCode() != 204)
      throw new IOException("setting the bucket properties failed with " + http.getResponseCode());
  }

  /** A text as a JSON number or boolean if it is one, else as a JSON string. */
  private JsonNode value(String text) {
    try {
      return json.readTree(text);
    } catch (IOException e) {
      return json.getNodeFactory().textNode(text);
    }
  }
}
