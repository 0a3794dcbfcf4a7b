package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Quantity;
import io.gramme.cli.terminal.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats slow requests as lines for a terminal.
 *
 * @param tree the responses of all members, as {@link NodeSession#sendToAll} returns them
 */
record SlowView(JsonNode tree) {

  private static final int MAX_ROWS = 30;
  private static final long MILLIS_PER_SECOND = 1_000;

  /** A slow request, and the node that received it. */
  private record Row(String node, JsonNode request) {

    long atMillis() {
      return request.path("at_millis").asLong();
    }
  }

  /**
   * Formats the latest requests of all members, the latest first.
   *
   * @param nowMillis the current time, in milliseconds since 1970
   */
  List<String> lines(long nowMillis) {
    List<Row> rows = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (JsonNode node : tree.path("nodes")) {
      String id = node.path("id").asText();
      if (node.has("error")) notes.add(id + ": " + node.path("error").asText());
      for (JsonNode request : node.path("answer").path("requests")) rows.add(new Row(id, request));
    }
    rows.sort(Comparator.comparingLong(Row::atMillis).reversed());
    Table table = Table.of("node", "ago", "operation", "type", "ms", "waited for, in ms");
    for (Row row : rows.subList(0, Math.min(MAX_ROWS, rows.size())))
      table = table.row(cells(row, nowMillis));
    List<String> lines = new ArrayList<>(table.lines());
    if (lines.isEmpty() && notes.isEmpty()) lines.add("No request was slow.");
    if (rows.size() > MAX_ROWS)
      lines.add((rows.size() - MAX_ROWS) + " earlier ones: use --json to see them.");
    lines.addAll(notes);
    return lines;
  }

  private static Object[] cells(Row row, long nowMillis) {
    JsonNode request = row.request();
    long seconds = Math.max(0, nowMillis - row.atMillis()) / MILLIS_PER_SECOND;
    return new Object[] {
      row.node(),
      new Quantity(seconds).time(),
      request.path("operation").asText() + (request.path("refused").asBoolean() ? ", refused" : ""),
      request.path("type").asText(),
      rounded(request.path("took_millis")),
      waits(request)
    };
  }

  /** The causes, the longest first, with the name of the slowest peer. */
  private static String waits(JsonNode request) {
    String peer = request.path("slowest_peer").asText();
    return request.path("waited_millis").properties().stream()
        .sorted(
            Comparator.comparingDouble((Map.Entry<String, JsonNode> it) -> it.getValue().asDouble())
                .reversed())
        .map(
            it -> {
              boolean isNamed = it.getKey().equals("peer") && !peer.isEmpty();
              return it.getKey() + (isNamed ? " " + peer : "") + " " + rounded(it.getValue());
            })
        .collect(Collectors.joining(", "));
  }

  private static String rounded(JsonNode millis) {
    return String.format(Locale.ROOT, "%.0f", millis.asDouble());
  }
}
