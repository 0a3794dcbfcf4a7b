package io.gramme.cli.security;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Formats the security levels and the users of a ring as lines for a terminal.
 *
 * @param tree the JSON of {@code /admin/security} or {@code /admin/users}
 */
record SecurityView(JsonNode tree) {

  private static final String NEXT = "Next: " + Program.NAME + " ";
  private static final String NEXT_WHEN_POSSIBLE =
      "Next, when nothing blocks it: " + Program.NAME + " ";
  private static final String SINCE = "refusals_since";

  /** Shows the levels with their next steps, the members, and requests that a step would reject. */
  List<String> levels() {
    Table levels = Table.of("", "level", "next", "blocked by");
    List<String> steps = new ArrayList<>();
    for (String each : List.of("nodes", "clients", "access")) {
      JsonNode next = tree.path("next").path(each);
      String level = next.path("level").asText("");
      String reasons = joined(next.path("blocked_by"), "; ");
      levels = levels.row(each, tree.path(each).asText(), orDash(level), orDash(reasons));
      String when = reasons.isEmpty() ? NEXT : NEXT_WHEN_POSSIBLE;
      if (!level.isEmpty()) steps.add(when + "secure " + each + " " + level);
    }
    List<String> lines = new ArrayList<>(levels.lines());
    lines.add("");
    lines.addAll(members());
    lines.addAll(requests());
    if (!hasCertificates()) steps = List.of(NEXT + "cert ca");
    steps.stream().limit(1).forEach(lines::add);
    return lines;
  }

  private List<String> members() {
    Table table = Table.of("node", "reachable", "level", "certificate", "expires", "encrypted");
    for (JsonNode each : tree.path("members")) {
      JsonNode certificate = each.path("certificate");
      boolean hasPeers = each.path("peers").isNumber();
      table =
          table.row(
              each.path("node").asText(),
              each.path("reachable").asBoolean() ? "yes" : "NO",
              orDash(each.path("level").asText("")),
              orDash(certificate.path("name").asText("")),
              orDash(certificate.path("expires").asText("")),
              hasPeers
                  ? each.path("encrypted_peers").asText() + " of " + each.path("peers").asText()
                  : "-");
    }
    return table.lines();
  }

  private List<String> requests() {
    List<String> lines = new ArrayList<>();
    JsonNode plain = tree.path("plain_requests");
    if (plain.path("last_hour").asLong() > 0)
      lines.add(
          "Requests without TLS in the last hour: %s, from %s"
              .formatted(plain.path("last_hour").asText(), joined(plain.path("addresses"), ", ")));
    List<JsonNode> counting = members(each -> each.has(SINCE));
    if (tree.path("refusals_last_hour").asLong() > 0 || !counting.isEmpty())
      lines.add(
          "Requests that access enforce rejects, in the last hour: %s. The audit log lists them."
              .formatted(tree.path("refusals_last_hour").asText()));
    if (!counting.isEmpty()) lines.add(counted(counting, members(each -> !each.has(SINCE))));
    return lines;
  }

  private List<JsonNode> members(Predicate<JsonNode> condition) {
    return StreamSupport.stream(tree.path("members").spliterator(), false)
        .filter(condition)
        .toList();
  }

  /** Shows since when all nodes count, because a restart deletes the count of a node. */
  private static String counted(List<JsonNode> counting, List<JsonNode> others) {
    String since =
        counting.stream().map(each -> each.path(SINCE).asText()).max(String::compareTo).orElse("");
    String text = "Counted since " + since + " by " + names(counting);
    return others.isEmpty() ? text + "." : text + ", and not by " + names(others) + ".";
  }

  private static String names(List<JsonNode> members) {
    return members.stream()
        .map(each -> each.path("node").asText())
        .collect(Collectors.joining(", "));
  }

  private boolean hasCertificates() {
    return !members(each -> each.path("certificate").has("name")).isEmpty();
  }

  /** Shows one line for each user and scope. */
  List<String> users() {
    Table table = Table.of("user", "from", "secrets", "password", "permissions", "on");
    for (JsonNode user : tree.path("users")) {
      List<JsonNode> grants =
          StreamSupport.stream(user.path("grants").spliterator(), false).toList();
      for (int i = 0; i < Math.max(1, grants.size()); i++) {
        JsonNode grant = i < grants.size() ? grants.get(i) : user.path("no grant");
        table =
            table.row(
                i > 0 ? "" : user.path("name").asText(),
                i > 0 ? "" : orDash(joined(user.path("from"), ",")),
                i > 0 ? "" : user.path("secrets").asText(),
                i > 0 ? "" : user.path("password").asBoolean() ? "yes" : "no",
                orDash(joined(grant.path("permissions"), ",")),
                orDash(grant.path("on").asText("")));
      }
    }
    return table.rows().isEmpty() ? List.of("There are no users.") : table.lines();
  }

  private static String joined(JsonNode texts, String separator) {
    return StreamSupport.stream(texts.spliterator(), false)
        .map(JsonNode::asText)
        .collect(Collectors.joining(separator));
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
