package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.RingBoundary;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cli.terminal.Quantity;
import io.gramme.documents.BackupState;
import io.gramme.documents.CoverageReport;
import io.gramme.documents.Documents;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.RingStatus;
import io.gramme.service.backup.Backups;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Backs up one node, or all members one after the other, and waits for the results. A member that
 * fails does not prevent the backups of the others, but all keep their old ones.
 */
public final class BackupCommand {

  static final Option ALL = Option.flag("--all", "All members of the ring, one after the other.");
  static final Option KEEP =
      new Option(
          "--keep",
          "N",
          "Remove the ring's older backups; with --all, keep N complete runs (default: keep all).");

  private static final int MAX_PASSES = 3;

  /** One backup of each member. */
  private record Pass(List<Outcome> outcomes, List<HintWatch> hints) {
    NodeResponse.Exit exit() {
      return outcomes.stream()
          .map(each -> each.response().exit())
          .filter(exit -> exit != NodeResponse.Exit.DONE)
          .findFirst()
          .orElse(NodeResponse.Exit.DONE);
    }

    boolean needsRepeat() {
      return exit() == NodeResponse.Exit.DONE
          && hints.stream().anyMatch(HintWatch::mayHaveDelivered);
    }
  }

  /** A member with the result of its backup. */
  private record Outcome(MemberBackup member, NodeResponse response) {

    /** The result of a complete backup. */
    BackupState.Result backup() {
      return MemberBackup.stateIn(response).result();
    }

    boolean isUnrepaired() {
      return backup().repairPending().orElse(false);
    }

    boolean isUnfilled() {
      return !backup().replicasFilled().orElse(false);
    }

    boolean hasUnfilledBuckets() {
      return isUnfilled() && backup().filledDigest().isPresent();
    }

    boolean isFilledLike(Outcome other) {
      Optional<String> digest = backup().filledDigest();
      return digest.isPresent() && digest.equals(other.backup().filledDigest());
    }
  }

  private final NodeSession first;
  private final Console console;
  private final ProgressMeter meter;
  private final boolean isJson;
  private final int keep;
  private final Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
  private final ObjectNode result = NodeSession.document();

  private BackupCommand(NodeSession first, Action.ParsedArguments parsed) {
    this.first = first;
    this.console = first.console();
    this.meter = console.meter();
    this.isJson = parsed.has(Program.JSON);
    this.keep = parsed.option(KEEP.name()).map(BackupCommand::count).orElse(0);
  }

  public static Action action() {
    return Action.printing(
            "backup",
            "Backs up a running node, or all members one after the other. With --all, the exit code"
                + " is 0 only if every member has a backup.",
            "backup --all --keep 7",
            List.of(),
            (session, parsed) -> new BackupCommand(session, parsed).run(parsed.has(ALL.name())))
        .with(ALL, KEEP)
        .withExample(VerifyCommand.EXAMPLE)
        .withSubcommands(VerifyCommand.action());
  }

  private static int count(String text) {
    try {
      int count = Integer.parseInt(text);
      if (count < 0) throw new IllegalArgumentException(KEEP.name() + " is at least 1");
      return count;
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(KEEP.name() + " needs a number, not " + text, e);
    }
  }

  private NodeResponse run(boolean isForAll) {
    result.putArray("nodes");
    NodeResponse.Exit exit = isForAll ? backUpAll() : backUpOne();
    if (isJson) console.document(result);
    return NodeResponse.printed(exit);
  }

  private NodeResponse.Exit backUpOne() {
    MemberBackup alone = new MemberBackup("", first);
    return report(new Outcome(alone, alone.run(keep, Optional.empty(), meter))).response().exit();
  }

  private NodeResponse.Exit backUpAll() {
    NodeResponse members = members();
    if (!members.isDone()) {
      members.reasons().forEach(console::errorLine);
      result.put("error", String.join("; ", members.reasons()));
      return members.exit();
    }
    result.putArray("warnings");
    boolean isSettled = isSettled();
    if (!isSettled)
      warn(
          "partitions are in transfer; records that move between nodes during the backups can be missing in all of them. Back up again afterwards.");
    RingBoundary ring = RingBoundary.of(first, members.tree());
    List<MemberBackup> all =
        Documents.readList(members.tree(), MemberStatus.class).stream()
            .map(each -> new MemberBackup(each.id(), first.with(each, ring)))
            .toList();
    Pass pass = pass(all);
    for (int passes = 1; pass.needsRepeat(); passes++) {
      if (passes == MAX_PASSES)
        return fail(
            "Members still deliver hints, so some writes can be in no backup. Back up again when '"
                + Program.NAME
                + " hints' shows none.");
      console.errorLine("Members have delivered hints meanwhile. Repeating the backups.");
      pass = pass(all);
    }
    boolean isCovered = reportCoverage(pass.outcomes(), isSettled);
    if (pass.exit() == NodeResponse.Exit.DONE && isSettled && isCovered)
      return complete(pass.outcomes());
    if (keep > 0) warn("all old backups stay, because the new ones can be incomplete.");
    return pass.exit();
  }

  private Pass pass(List<MemberBackup> members) {
    result.putArray("nodes");
    Pass pass = new Pass(new ArrayList<>(), new ArrayList<>());
    Map<MemberBackup, NodeResponse> silent = new HashMap<>();
    for (MemberBackup member : members) {
      try {
        pass.hints().add(HintWatch.begin(member));
      } catch (NodeUnreachableException e) {
        silent.put(member, NodeResponse.failed(e));
      }
    }
    for (MemberBackup member : members) {
      NodeResponse response = silent.containsKey(member) ? silent.get(member) : backUp(member);
      pass.outcomes().add(report(new Outcome(member, response)));
    }
    return pass;
  }

  /** Each member records a complete run, because only these count for a later {@code --keep}. */
  private NodeResponse.Exit complete(List<Outcome> outcomes) {
    NodeResponse.Exit exit = NodeResponse.Exit.DONE;
    for (Outcome each : outcomes) {
      NodeResponse response =
          each.member()
              .prune(each.backup().backup().orElse(""), keep == 0 ? Backups.MAX_KEPT : keep);
      if (keep == 0) continue;
      if (response.isDone())
        ((ObjectNode) each.response().tree()).set("pruned", response.tree().get("pruned"));
      else if (response.status() == HttpStatus.SC_NOT_FOUND)
        warn(
            each.member()
                + " has an earlier version, and keeps its old backups until its upgrade.");
      else
        exit =
            fail(
                each.member()
                    + " has not deleted its old backups: "
                    + String.join("; ", response.reasons()));
    }
    return exit;
  }

  private NodeResponse.Exit fail(String reason) {
    console.errorLine(reason);
    result.put("error", reason);
    return NodeResponse.Exit.REFUSED;
  }

  /** Reads first, because a paused member would begin the backup whenever it continues. */
  private NodeResponse backUp(MemberBackup member) {
    try {
      member.read("/stats");
      return member.run(0, Optional.of(start), meter);
    } catch (NodeUnreachableException e) {
      return NodeResponse.failed(e);
    }
  }

  private NodeResponse members() {
    NodeResponse members = new MemberBackup("", first).ask("/admin/members");
    return members.isDone() && members.tree().isEmpty()
        ? NodeResponse.text(
            HttpStatus.SC_SERVICE_UNAVAILABLE, "The node at " + first.node() + " has no ring")
        : members;
  }

  private boolean isSettled() {
    NodeResponse ring = new MemberBackup("", first).ask("/admin/ring");
    return !ring.isDone() || Documents.read(ring.tree(), RingStatus.class).isSettled();
  }

  private void warn(String warning) {
    result.withArray("warnings").add(warning);
    console.errorLine("Warning: " + warning);
  }

  private Outcome report(Outcome outcome) {
    meter.end();
    String address = outcome.member().session().node();
    NodeResponse response = outcome.response();
    ObjectNode entry = result.withArray("nodes").addObject().put("node", address);
    if (!outcome.member().id().isEmpty()) entry.put("id", outcome.member().id());
    if (response.isDone()) {
      entry.set("answer", response.tree());
      if (!isJson) print(outcome);
      return outcome;
    }
    String reasons = String.join("; ", response.reasons());
    entry.put("error", reasons);
    if (!result.has("error")) result.put("error", address + ": " + reasons);
    response.reasons().forEach(reason -> console.errorLine(outcome.member() + ": " + reason));
    return outcome;
  }

  private void print(Outcome outcome) {
    String address = outcome.member().session().node();
    BackupState state = MemberBackup.stateIn(outcome.response());
    console
        .out()
        .printf(
            "%s: %s/%s.backup, %s, of it %s new; writes were held up for %d ms%n",
            address,
            state.folder(),
            state.result().backup().orElse(""),
            new Quantity(state.result().bytesKept().orElse(0L)).bytes(),
            new Quantity(state.progress().bytesWritten().orElse(0L)).bytes(),
            state.result().writesPausedMicros().orElse(0L) / 1_000);
    state
        .result()
        .ofOtherHistories()
        .ifPresent(
            count ->
                console.line(
                    "%s also has backups of another ring, or from before a restore: %d. No command deletes them; delete their .backup files when you no longer need them."
                        .formatted(state.folder(), count)));
    if (outcome.isUnrepaired())
      console.errorLine(
          "Warning: "
              + address
              + " has lost data and is not repaired yet. Its backup lacks the same data.");
  }

  /** Returns false if the backups are known to lack partitions. */
  private boolean reportCoverage(List<Outcome> outcomes, boolean isSettled) {
    List<Outcome> done = outcomes.stream().filter(each -> each.response().isDone()).toList();
    // A member computes the coverage for one ring. Only the backups show where partitions were.
    boolean isOneRing =
        isSettled && done.stream().map(each -> each.backup().epoch()).distinct().count() <= 1;
    Optional<CoverageReport> coverage = isOneRing ? coverage(done) : Optional.empty();
    coverage.ifPresent(report -> result.set("coverage", Documents.tree(report)));
    if (!isJson) printCoverage(coverage, done.size(), outcomes.size());
    return coverage.map(CoverageReport::isComplete).orElse(true);
  }

  private void printCoverage(Optional<CoverageReport> coverage, int done, int members) {
    console.out().printf("%d of %d members have a backup.%n", done, members);
    if (coverage.isPresent()) coverage.get().sentences().forEach(console::line);
    else if (done == 0) console.line("No partition is covered.");
    else
      console
          .out()
          .printf(
              "No member reports which partitions these backups cover. Check them: %s backup"
                  + " verify FOLDER%n",
              Program.NAME);
  }

  /**
   * Asks one member after the other, because earlier versions do not compute the coverage. Those
   * that can name the buckets with unfilled replicas come first.
   */
  private static Optional<CoverageReport> coverage(List<Outcome> done) {
    return done.stream()
        .sorted(Comparator.comparing(each -> !each.hasUnfilledBuckets()))
        .map(each -> each.member().ask(coveragePath(done, each)))
        .filter(NodeResponse::isDone)
        .flatMap(response -> MemberBackup.stateIn(response).coverage().stream())
        .findFirst();
  }

  private static String coveragePath(List<Outcome> done, Outcome asked) {
    return MemberBackup.PATH
        + "?of="
        + ids(done.stream())
        + "&unrepaired="
        + ids(done.stream().filter(Outcome::isUnrepaired))
        + "&unfilled="
        + ids(done.stream().filter(each -> each.isUnfilled() && !each.isFilledLike(asked)));
  }

  private static String ids(Stream<Outcome> outcomes) {
    return outcomes.map(each -> each.member().id()).collect(Collectors.joining(","));
  }
}
