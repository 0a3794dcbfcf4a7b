package io.gramme.cli.ring;

import io.gramme.cli.terminal.Quantity;
import io.gramme.cli.terminal.Table;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.ClusterOverview.RunningBackup;
import io.gramme.documents.overview.ClusterOverview.RunningImport;
import io.gramme.documents.overview.MemberOverview;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.TransferOverview.Receiver;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Formats the state of all members as lines for a terminal. The node creates the sentences.
 *
 * @param overview the response of a node
 */
record OverviewView(ClusterOverview overview) {

  private static final long MILLIS_PER_SECOND = 1_000;
  private static final double MICROS_PER_MILLI = 1e3;
  private static final String UNKNOWN = "-";

  /** Formats the headline, the problems and a table of the members. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(overview.headline());
    for (Problem problem : overview.problems()) addProblem(lines, problem);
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
    for (MemberOverview member : overview.members())
      table =
          table.row(
              member.id(),
              member.state(),
              String.valueOf(member.partitions()),
              member.figures().diskUsedBytes().map(OverviewView::bytes).orElse(UNKNOWN),
              member.figures().diskFreeBytes().map(OverviewView::bytes).orElse(UNKNOWN),
              latency(member.figures().readP99Micros()),
              latency(member.figures().writeP99Micros()),
              String.valueOf(member.hintsWaiting()),
              version(member),
              member.http());
    lines.addAll(table.lines());
    addTransfers(lines);
    return lines;
  }

  private void addProblem(List<String> lines, Problem problem) {
    long since = problem.sinceMillis();
    long seconds = (overview.timeMillis() - since) / MILLIS_PER_SECOND;
    lines.add("");
    lines.add(
        problem.severity()
            + ": "
            + problem.text()
            + (since == 0 ? "" : " (for " + new Quantity(Math.max(0, seconds)).time() + ")"));
    lines.add("  " + problem.effect());
    lines.add("  " + problem.advice());
    lines.add("    " + problem.command());
  }

  private void addTransfers(List<String> lines) {
    for (Receiver each : overview.transfers().receivers())
      lines.add(
          "%s has received %d of %d partitions, %s of %s%s"
              .formatted(
                  each.to(),
                  each.partitions() - each.partitionsLeft(),
                  each.partitions(),
                  bytes(each.bytes()),
                  bytes(each.bytesTotal()),
                  timeLeft(each.etaSeconds())));
    for (RunningBackup each : overview.backups())
      lines.add(
          "%s is being backed up, %s of %s%s"
              .formatted(
                  each.member(),
                  bytes(each.bytes()),
                  bytes(each.bytesTotal()),
                  timeLeft(each.etaSeconds())));
    for (RunningImport each : overview.imports())
      lines.add(
          "%s has imported %d of %d partitions of a backup%s"
              .formatted(
                  each.member(),
                  each.partitions(),
                  each.partitionsTotal(),
                  timeLeft(each.etaSeconds())));
  }

  private static String version(MemberOverview member) {
    String commit = member.figures().commit().orElse("");
    return member.version().orElse(UNKNOWN) + (commit.isEmpty() ? "" : " (" + commit + ")");
  }

  private static String timeLeft(Optional<Long> seconds) {
    return seconds.map(left -> ", about " + new Quantity(left).time() + " left.").orElse(".");
  }

  private static String bytes(long bytes) {
    return new Quantity(bytes).bytes();
  }

  /** A member without requests reports 0. */
  private static String latency(Optional<Long> micros) {
    return micros
        .filter(it -> it != 0)
        .map(it -> String.format(Locale.ROOT, "%.1f ms", it / MICROS_PER_MILLI))
        .orElse(UNKNOWN);
  }
}
