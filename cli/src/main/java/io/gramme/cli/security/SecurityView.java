package io.gramme.cli.security;

import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.Table;
import io.gramme.documents.AccessCounts;
import io.gramme.documents.SecurityStatus;
import io.gramme.documents.SecurityStatus.Member;
import io.gramme.documents.SecurityStatus.Step;
import io.gramme.documents.TlsStatus.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Formats the security levels of a ring as lines for a terminal.
 *
 * @param fingerprints of its CAs
 */
record SecurityView(SecurityStatus status, List<String> fingerprints) {

  private static final String NEXT = "Next: " + Program.NAME + " ";
  private static final String NEXT_WHEN_POSSIBLE =
      "Next, when nothing blocks it: " + Program.NAME + " ";

  private static final String WITHOUT_CERTIFICATES =
      "Next: give all nodes one gramme.tls.ring-key-file, and restart them in turn.";

  /** One of the three levels, with its next step. */
  private record Row(String name, String level, Optional<Step> next) {

    Object[] cells() {
      Optional<List<String>> blockers = next.map(Step::blockedBy).filter(all -> !all.isEmpty());
      return new Object[] {
        name,
        level,
        next.map(Step::level).orElse("-"),
        blockers.map(all -> String.join("; ", all)).orElse("-")
      };
    }

    Optional<String> advice() {
      return next.map(step ->
          (step.blockedBy().isEmpty() ? NEXT : NEXT_WHEN_POSSIBLE)
              + "secure "
              + name
              + " "
              + step.level());
    }
  }

  /** Shows the levels with their next steps, the members, and requests that a step would reject. */
  List<String> lines() {
    List<Row> rows =
        List.of(
            new Row("nodes", status.nodes(), status.next().nodes()),
            new Row("clients", status.clients(), status.next().clients()),
            new Row("access", status.access(), status.next().access()));
    Table levels = Table.of("", "level", "next", "blocked by");
    for (Row row : rows) levels = levels.row(row.cells());
    List<String> lines = new ArrayList<>(levels.lines());
    lines.add("");
    lines.addAll(members());
    lines.addAll(requests());
    fingerprints.forEach(each -> lines.add("SHA-256 of the CA: " + each));
    if (names(each -> each.certificate().isPresent()).isEmpty()) lines.add(WITHOUT_CERTIFICATES);
    // The level of the nodes rises by itself, and enforce raises that of the clients.
    else rows.get(rows.size() - 1).advice().ifPresent(lines::add);
    return lines;
  }

  private List<String> members() {
    Table table = Table.of("node", "reachable", "level", "certificate", "expires", "encrypted");
    for (Member each : status.members())
      table =
          table.row(
              each.node(),
              each.isReachable() ? "yes" : "NO",
              each.level().orElse("-"),
              each.certificate().map(Certificate::name).orElse("-"),
              each.certificate().map(Certificate::expires).orElse("-"),
              each.peers().map(all -> each.encryptedPeers().orElse(0) + " of " + all).orElse("-"));
    return table.lines();
  }

  private List<String> requests() {
    List<String> lines = new ArrayList<>();
    AccessCounts.Unencrypted plain = status.plainRequests();
    if (plain.lastHour() > 0)
      lines.add(
          "Requests without TLS in the last hour: %s, from %s"
              .formatted(plain.lastHour(), String.join(", ", plain.addresses())));
    Optional<String> since =
        status.members().stream()
            .flatMap(each -> each.refusalsSince().stream())
            .max(String::compareTo);
    if (status.refusalsLastHour() > 0 || since.isPresent())
      lines.add(
          "Requests that access enforce rejects, in the last hour: %s. The audit log lists them."
              .formatted(status.refusalsLastHour()));
    since.map(this::counted).ifPresent(lines::add);
    return lines;
  }

  /** Shows since when all nodes count, because a restart deletes the count of a node. */
  private String counted(String since) {
    String text =
        "Counted since " + since + " by " + names(each -> each.refusalsSince().isPresent());
    String others = names(each -> each.refusalsSince().isEmpty());
    return others.isEmpty() ? text + "." : text + ", and not by " + others + ".";
  }

  private String names(Predicate<Member> condition) {
    return status.members().stream()
        .filter(condition)
        .map(Member::node)
        .collect(Collectors.joining(", "));
  }
}
