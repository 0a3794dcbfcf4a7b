package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.AdminFields;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Quantity;
import io.gramme.cli.terminal.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Formats the state of background work as lines for a terminal.
 *
 * @param tree the responses of all members, as {@link NodeSession#sendToAll} returns them
 */
record BackgroundView(JsonNode tree) {

  /** Formats the hints and the range repairs that wait for unreachable nodes. */
  List<String> hints() {
    Table table = Table.of("at", "for", "hints", "bytes", "oldest", "delivering", "last error");
    List<String> notes = new ArrayList<>();
    for (JsonNode node : tree.path("nodes")) {
      String id = node.path("id").asText();
      if (node.has("error")) notes.add(id + ": " + node.path("error").asText());
      JsonNode response = node.path("answer");
      for (Map.Entry<String, JsonNode> each : AdminFields.read(response, "targets").properties())
        if (isShown(each.getValue())) table = table.row(hint(id, each.getKey(), each.getValue()));
      for (Map.Entry<String, JsonNode> each :
          AdminFields.read(response, "partitions_pending_repair").properties())
        notes.add(
            "%s has %d partitions to repair with %s."
                .formatted(id, each.getValue().size(), each.getKey()));
    }
    return lines(table, notes, "No hints are kept.");
  }

  /** Hides targets without hints. A node reports them for some time after the delivery. */
  private static boolean isShown(JsonNode usage) {
    return usage.path("hints").asLong() > 0 || !usage.path("last_error").asText().isEmpty();
  }

  private static Object[] hint(String node, String target, JsonNode usage) {
    long since = usage.path("oldest_since_millis").asLong();
    String age =
        since == 0
            ? "-"
            : new Quantity(
                    Math.max(
                        0,
                        Duration.between(Instant.ofEpochMilli(since), Instant.now()).toSeconds()))
                .time();
    return new Object[] {
      node,
      target,
      usage.path("hints").asText(),
      new Quantity(usage.path("bytes").asLong()).bytes(),
      age,
      usage.path("delivering").asBoolean() ? "yes" : "no",
      usage.path("last_error").asText()
    };
  }

  /** Returns the number of hints on all members. */
  long hintCount() {
    long count = 0;
    for (JsonNode node : tree.path("nodes")) count += node.path("answer").path("hints").asLong();
    return count;
  }

  /** Formats the state of anti-entropy and of admission control. */
  List<String> antiEntropy() {
    Table table =
        Table.of(
            "node",
            "running",
            "in doubt", // released column, an alias of "unverified"
            "sessions",
            "compared",
            "sent",
            "tombstones",
            "slices/s",
            "why");
    List<String> notes = new ArrayList<>();
    for (JsonNode node : tree.path("nodes")) {
      String id = node.path("id").asText();
      if (node.has("error")) {
        notes.add(id + ": " + node.path("error").asText());
      } else {
        JsonNode response = node.path("answer");
        table =
            table.row(
                id,
                response.path("running").asText(),
                String.valueOf(AdminFields.read(response, "partitions_unverified").size()),
                response.path("totals").path("sessions").asText(),
                response.path("totals").path("keys_compared").asText(),
                new Quantity(response.path("totals").path("bytes_sent").asLong()).bytes(),
                response.path("tombstones").path("count").asText(),
                response.path("admission").path("slices_per_second").asText(),
                AdminFields.read(response.path("admission"), "reason").asText());
      }
    }
    return lines(table, notes, "This node has no ring yet: create one, or join one.");
  }

  private static List<String> lines(Table table, List<String> notes, String emptyText) {
    List<String> lines = new ArrayList<>(table.lines());
    if (lines.isEmpty() && notes.isEmpty()) lines.add(emptyText);
    lines.addAll(notes);
    return lines;
  }
}
