package io.gramme.cli.session;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.terminal.JsonOutline;
import io.gramme.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats the explanation of a request that a node sends in a header.
 *
 * @param header the value of the header; empty if the response has none
 */
public record Explanation(String header) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns a table of the events. Other JSON is returned as an outline, other text unchanged. */
  public List<String> lines() {
    if (header.isEmpty()) return List.of("The node sent no explanation.");
    try {
      JsonNode tree = JSON.readTree(header);
      return tree.path("events").isArray() ? events(tree) : new JsonOutline(tree).lines();
    } catch (JsonProcessingException e) {
      return List.of(header);
    }
  }

  private static List<String> events(JsonNode tree) {
    Table table = Table.of("ms", "event", "node", "detail");
    for (JsonNode each : tree.path("events"))
      table =
          table.row(
              each.path("ms").asText(),
              each.path("type").asText(),
              each.path("node").asText(),
              each.path("detail").asText());
    List<String> lines = new ArrayList<>(table.lines());
    if (tree.has("cut")) lines.add("… and " + tree.path("cut").asText() + " events more.");
    return lines;
  }
}
