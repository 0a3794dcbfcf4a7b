package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Formats the share of stale reads as lines for a terminal.
 *
 * @param tree the responses of all members, as {@link NodeSession#sendToAll} returns them
 */
record ConsistencyView(JsonNode tree) {

  private static final double PERCENT = 100;

  /** The numbers of replicas that a bucket has, and that reads and writes wait for. */
  private record Quorum(int n, int r, int w) implements Comparable<Quorum> {

    @Override
    public int compareTo(Quorum other) {
      if (n != other.n) return Integer.compare(n, other.n);
      return r == other.r ? Integer.compare(w, other.w) : Integer.compare(r, other.r);
    }
  }

  /** Shares of stale reads, added up by the number of samples behind them. */
  private static final class Sum {

    private double samples;
    private double[] stale = {};

    void add(double count, JsonNode shares) {
      if (stale.length == 0) stale = new double[shares.size()];
      for (int i = 0; i < stale.length; i++) stale[i] += count * shares.path(i).asDouble();
      samples += count;
    }

    String share(int time) {
      return String.format(Locale.ROOT, "%.1f %%", PERCENT * stale[time] / samples);
    }
  }

  List<String> lines() {
    Map<Quorum, Sum> sums = new TreeMap<>();
    List<String> notes = new ArrayList<>();
    JsonNode afterMillis = MissingNode.getInstance();
    for (JsonNode node : tree.path("nodes")) {
      if (node.has("error"))
        notes.add(node.path("id").asText() + ": " + node.path("error").asText());
      JsonNode answer = node.path("answer");
      if (afterMillis.isEmpty()) afterMillis = answer.path("after_millis");
      for (JsonNode bucket : answer.path("by_n_val")) add(bucket, sums);
    }
    List<String> lines = new ArrayList<>();
    if (sums.isEmpty() && notes.isEmpty())
      lines.add("There are no samples yet: each node samples one of 16 requests.");
    if (!sums.isEmpty()) {
      lines.add("Reads that miss the latest acknowledged write, by the time since then:");
      lines.addAll(table(sums, afterMillis).lines());
    }
    lines.addAll(notes);
    return lines;
  }

  private static void add(JsonNode bucket, Map<Quorum, Sum> sums) {
    double samples = Math.min(bucket.path("reads").asDouble(), bucket.path("writes").asDouble());
    for (JsonNode each : bucket.path("quorums")) {
      Quorum quorum =
          new Quorum(bucket.path("n_val").asInt(), each.path("r").asInt(), each.path("w").asInt());
      sums.computeIfAbsent(quorum, any -> new Sum()).add(samples, each.path("stale"));
    }
  }

  private static Table table(Map<Quorum, Sum> sums, JsonNode afterMillis) {
    List<String> headings = new ArrayList<>(List.of("n_val", "r", "w"));
    for (JsonNode each : afterMillis) headings.add(each.asText() + " ms");
    Table table = Table.of(headings.toArray(String[]::new));
    for (Map.Entry<Quorum, Sum> each : sums.entrySet()) {
      Quorum quorum = each.getKey();
      List<Object> cells = new ArrayList<>(List.of(quorum.n(), quorum.r(), quorum.w()));
      for (int i = 0; i < afterMillis.size(); i++) cells.add(each.getValue().share(i));
      table = table.row(cells.toArray());
    }
    return table;
  }
}
