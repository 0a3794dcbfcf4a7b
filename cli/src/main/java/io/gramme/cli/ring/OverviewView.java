package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.terminal.Quantity;
import io.gramme.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Formats the state of all members as lines for a terminal. The node creates the sentences.
 *
 * @param tree the response to {@code GET /admin/overview}
 */
record OverviewView(JsonNode tree) {

  private static final long MILLIS_PER_SECOND = 1_000;
  private static final double MICROS_PER_MILLI = 1e3;
  private static final String INFO = "info";

  /** Returns whether an operator should act. */
  boolean hasProblem() {
    for (JsonNode problem : tree.path("problems"))
      if (!problem.path("severity").asText().equals(INFO)) return true;
    return false;
  }

  /** Formats the headline, the problems and a table of the members. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(tree.path("headline").asText());
    for (JsonNode problem : tree.path("problems")) addProblem(lines, problem);
    lines.add("");
    Table table =
        Table.of(
            "member",
            "state",
            "partitions",
            "disk",
            "free",
            "read p99",
            "write p99",
            "hints waiting",
            "version",
            "address");
    for (JsonNode member : tree.path("members"))
      table =
          table.row(
              member.path("id").asText(),
              member.path("state").asText(),
              member.path("partitions").asText(),
              bytes(member.path("disk_used_bytes")),
              bytes(member.path("disk_free_bytes")),
              latency(member.path("read_p99_micros")),
              latency(member.path("write_p99_micros")),
              member.path("hints_waiting").asText(),
              version(member),
              member.path("http").asText());
    lines.addAll(table.lines());
    addTransfers(lines);
    return lines;
  }

  /** Formats the headline and the problems, without their repair. */
  List<String> summary() {
    List<String> lines = new ArrayList<>(List.of("cluster  " + tree.path("headline").asText()));
    for (JsonNode problem : tree.path("problems"))
      lines.add("  " + problem.path("text").asText() + " " + problem.path("effect").asText());
    return lines;
  }

  private void addProblem(List<String> lines, JsonNode problem) {
    long since = problem.path("since_millis").asLong();
    long seconds = (tree.path("time_millis").asLong() - since) / MILLIS_PER_SECOND;
    lines.add("");
    lines.add(
        problem.path("severity").asText().toUpperCase(Locale.ROOT)
            + ": "
            + problem.path("text").asText()
            + (since == 0 ? "" : " (for " + new Quantity(Math.max(0, seconds)).time() + ")"));
    lines.add("  " + problem.path("effect").asText());
    lines.add("  " + problem.path("advice").asText());
    lines.add("    " + problem.path("command").asText());
  }

  private void addTransfers(List<String> lines) {
    for (JsonNode each : tree.path("transfers").path("receivers")) {
      long partitions = each.path("partitions").asLong();
      lines.add(
          "%s has received %d of %d partitions, %s"
              .formatted(
                  each.path("to").asText(),
                  partitions - each.path("partitions_left").asLong(),
                  partitions,
                  progress(each)));
    }
    for (JsonNode each : tree.path("backups"))
      lines.add(each.path("member").asText() + " is being backed up, " + progress(each));
    for (JsonNode each : tree.path("imports"))
      lines.add(
          "%s has imported %d of %d partitions of a backup%s"
              .formatted(
                  each.path("member").asText(),
                  each.path("partitions").asInt(),
                  each.path("partitions_total").asInt(),
                  timeLeft(each)));
  }

  private static String version(JsonNode member) {
    String commit = member.path("commit").asText("");
    return member.path("version").asText("-") + (commit.isEmpty() ? "" : " (" + commit + ")");
  }

  private static String progress(JsonNode work) {
    return bytes(work.path("bytes")) + " of " + bytes(work.path("bytes_total")) + timeLeft(work);
  }

  private static String timeLeft(JsonNode work) {
    return work.path("eta_seconds").isNumber()
        ? ", about " + new Quantity(work.path("eta_seconds").asLong()).time() + " left."
        : ".";
  }

  private static String bytes(JsonNode bytes) {
    return bytes.isNumber() ? new Quantity(bytes.asLong()).bytes() : "-";
  }

  private static String latency(JsonNode micros) {
    return micros.asLong() == 0
        ? "-"
        : String.format(Locale.ROOT, "%.1f ms", micros.asLong() / MICROS_PER_MILLI);
  }
}
