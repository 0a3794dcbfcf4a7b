package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.Quantity;
import io.gramme.cli.terminal.Table;
import io.gramme.documents.Documents;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.Plan;
import io.gramme.documents.RingStatus;
import io.gramme.documents.StagedList;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/** Formats the documents of one node as lines for a terminal. */
final class AdminView {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

  private AdminView() {}

  static List<String> ring(RingStatus ring) {
    if (!ring.exists())
      return List.of(
          "This node has no ring yet, or has not read it. The command status shows the next step.");
    List<String> lines = new ArrayList<>();
    lines.add("epoch       " + ring.epoch());
    lines.add("id          " + ring.id());
    lines.add("partitions  " + ring.partitions() + ", " + ring.replicas() + " replicas");
    lines.add("moving      " + moving(ring.stages()));
    Table nodes = Table.of("node", "zone", "capacity", "address", "partitions", "ideal");
    for (RingStatus.Share each : ring.nodes())
      nodes =
          nodes.row(
              each.id(),
              orDash(each.zone()),
              each.capacity(),
              orDash(each.http()),
              each.partitions(),
              each.ideal());
    section(lines, "", nodes.lines());
    section(lines, "Placement rules that are broken:", indented(ring.violations()));
    section(lines, "History:", history(ring.history()));
    return lines;
  }

  private static String moving(RingStatus.Stages stages) {
    return stages.moving() == 0
        ? "nothing"
        : stages.pending()
            + " partitions are fetched, "
            + stages.joint()
            + " are about to change hands";
  }

  private static List<String> history(List<RingStatus.Version> versions) {
    Table table = Table.of("epoch", "id", "author", "committed", "members", "");
    for (RingStatus.Version each : versions)
      table =
          table.row(
              each.epoch(),
              each.id(),
              each.author(),
              time(each.timeMillis()),
              String.join(" ", each.members()),
              each.isSuperseded() ? "superseded" : "");
    return table.lines();
  }

  static List<String> members(List<MemberStatus> members) {
    if (members.isEmpty()) return List.of("This node has no ring yet: create one, or join one.");
    Table table =
        Table.of(
            "node", "reachable", "zone", "capacity", "partitions", "address", "version", "remark");
    for (MemberStatus each : members)
      table =
          table.row(
              each.id(),
              each.isSelf() ? "itself" : each.isReachable() ? "yes" : "NO",
              orDash(each.zone()),
              each.capacity(),
              each.partitions(),
              orDash(each.http()),
              orDash(each.version()),
              each.remark());
    return table.lines();
  }

  static List<String> changes(StagedList staged) {
    Table table = Table.of("change", "staged by", "at");
    for (StagedList.Change each : staged.changes())
      table = table.row(each.text(), each.author(), time(each.timeMillis()));
    return table.rows().isEmpty() ? List.of("Nothing is staged.") : table.lines();
  }

  static List<String> plan(Plan plan) {
    List<String> lines = new ArrayList<>();
    lines.add("Plan " + plan.plan() + " for epoch " + plan.epoch());
    section(lines, "Changes:", indented(plan.changes()));
    String moved = plan.moves().size() + " partitions, " + bytes(plan.bytes());
    lines.add("Moves " + moved + ", in about " + new Quantity(plan.etaSeconds()).time() + ".");
    Table nodes = Table.of("node", "partitions", "then", "ideal", "receives", "gives");
    for (Plan.Balance each : plan.nodes())
      nodes =
          nodes.row(
              each.id(),
              each.partitions(),
              each.partitionsAfter(),
              each.idealAfter(),
              bytes(each.bytesIn()),
              bytes(each.bytesOut()));
    section(lines, "", nodes.lines());
    section(lines, "Placement rules that it breaks:", indented(plan.violations()));
    section(lines, "Warnings:", indented(plan.warnings()));
    section(lines, "It may not be committed:", indented(plan.refusals()));
    section(lines, "With --force:", indented(plan.risks()));
    if (plan.refusals().isEmpty()) lines.add("Next: " + Program.NAME + " commit " + plan.plan());
    return lines;
  }

  /** Formats the result of {@link StatusCommands#status}. */
  static List<String> status(JsonNode tree) {
    NodeSelf self = Documents.read(tree.path("self"), NodeSelf.class);
    List<String> reasons = texts(tree.path("health").path("reasons"));
    List<String> warnings = texts(tree.path("health").path("warnings"));
    List<String> lines = new ArrayList<>();
    lines.add("id       " + self.id());
    lines.add("address  " + orDash(self.identity().http()));
    lines.add("epoch    " + self.ringEpoch().map(String::valueOf).orElse("-"));
    lines.add("ready    " + (!reasons.isEmpty() ? "no" : warnings.isEmpty() ? "yes" : "in part"));
    lines.addAll(indented(reasons));
    lines.addAll(indented(warnings));
    return lines;
  }

  private static void section(List<String> lines, String heading, List<String> body) {
    if (body.isEmpty()) return;
    if (!lines.get(lines.size() - 1).isEmpty()) lines.add("");
    if (!heading.isEmpty()) lines.add(heading);
    lines.addAll(body);
    lines.add("");
  }

  private static List<String> indented(List<String> texts) {
    return texts.stream().map(each -> "  " + each).toList();
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }

  private static String bytes(long bytes) {
    return new Quantity(bytes).bytes();
  }

  private static String time(long millis) {
    return millis == 0 ? "-" : TIME.format(Instant.ofEpochMilli(millis));
  }
}
