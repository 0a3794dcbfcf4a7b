package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.RingBoundary;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cli.terminal.Quantity;
import io.gramme.documents.BackupState;
import io.gramme.documents.Documents;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.RingStatus;
import io.gramme.service.backup.run.MemberBackup;
import io.gramme.service.backup.run.MemberOutcome;
import io.gramme.service.backup.run.NodeLink.Response;
import io.gramme.service.backup.run.RingBackup;
import io.gramme.service.backup.run.RingBackup.End;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Backs up one node, or all members in a {@link RingBackup}, and prints the results. */
public final class BackupCommand implements RingBackup.Listener {

  static final Option ALL = Option.flag("--all", "All members of the ring, one after the other.");
  static final Option KEEP =
      new Option(
          "--keep",
          "N",
          "Remove the ring's older backups; with --all, keep N complete runs (default: keep all).");

  private static final String IN_TRANSFER =
      "partitions are in transfer; records that move between nodes during the backups can be missing in all of them. Back up again afterwards.";

  private final NodeSession first;
  private final Console console;
  private final ProgressMeter meter;
  private final boolean isJson;
  private final int keep;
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
    MemberBackup alone = new MemberBackup("", new SessionLink(first));
    Response response = alone.run(keep, Optional.empty(), progress -> onProgress(alone, progress));
    onBackup(new MemberOutcome(alone, response));
    return SessionLink.exitOf(response);
  }

  private NodeResponse.Exit backUpAll() {
    Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    Response members = members();
    if (!members.isDone()) {
      members.reasons().forEach(console::errorLine);
      result.put("error", members.reason());
      return SessionLink.exitOf(members);
    }
    result.putArray("warnings");
    boolean isSettled = isSettled();
    if (!isSettled) warn(IN_TRANSFER);
    RingBoundary ring = RingBoundary.of(first, members.tree());
    List<MemberBackup> all =
        Documents.readList(members.tree(), MemberStatus.class).stream()
            .map(each -> new MemberBackup(each.id(), new SessionLink(first.with(each, ring))))
            .toList();
    RingBackup.Result run = new RingBackup(all, isSettled, start, keep).run(this);
    if (isSettled && run.end() == End.PARTITIONS_MOVED) warn(IN_TRANSFER);
    return report(run);
  }

  private NodeResponse.Exit report(RingBackup.Result run) {
    if (run.end() == End.HINTS_MOVED)
      return fail(
          "Members still deliver hints, so some writes can be in no backup. Back up again when '"
              + Program.NAME
              + " hints' shows none.");
    if (run.end() == End.RING_IDS_DIFFER)
      return fail(
          "The restored members had not all met, so these backups cannot be restored together. Back up again when '"
              + Program.NAME
              + " status --cluster' exits with 0.");
    run.coverage().ifPresent(report -> result.set("coverage", Documents.tree(report)));
    if (!isJson) printCoverage(run);
    if (keep > 0 && run.end() == End.COMPLETE) return reportPrunings(run.prunings());
    if (keep > 0) warn("all old backups stay, because the new ones can be incomplete.");
    return run.backups().stream()
        .filter(each -> !each.isDone())
        .map(each -> SessionLink.exitOf(each.response()))
        .findFirst()
        .orElse(NodeResponse.Exit.DONE);
  }

  private NodeResponse.Exit reportPrunings(List<RingBackup.Pruning> prunings) {
    NodeResponse.Exit exit = NodeResponse.Exit.DONE;
    for (RingBackup.Pruning each : prunings) {
      if (each.failure().isPresent()) exit = fail(each.failure().get());
      else
        ((ObjectNode) each.backup().response().tree())
            .set("pruned", each.response().tree().get("pruned"));
    }
    return exit;
  }

  private NodeResponse.Exit fail(String reason) {
    console.errorLine(reason);
    result.put("error", reason);
    return NodeResponse.Exit.REFUSED;
  }

  private Response members() {
    Response members = new SessionLink(first).read("/admin/members");
    return members.isDone() && members.tree().isEmpty()
        ? Response.silent("The node at " + first.node() + " has no ring")
        : members;
  }

  private boolean isSettled() {
    Response ring = new SessionLink(first).read("/admin/ring");
    return !ring.isDone() || Documents.read(ring.tree(), RingStatus.class).isSettled();
  }

  private void warn(String warning) {
    result.withArray("warnings").add(warning);
    console.errorLine("Warning: " + warning);
  }

  @Override
  public void onRepeat() {
    console.errorLine("Members have delivered hints meanwhile. Repeating the backups.");
    result.putArray("nodes");
  }

  @Override
  public void onProgress(MemberBackup member, BackupState.Progress progress) {
    meter.show(
        member.link().address(),
        progress.bytes().orElse(0L),
        progress.bytesTotal().orElse(0L),
        ProgressBar.BYTES);
  }

  @Override
  public void onBackup(MemberOutcome outcome) {
    meter.end();
    String address = outcome.member().link().address();
    Response response = outcome.response();
    ObjectNode entry = result.withArray("nodes").addObject().put("node", address);
    if (!outcome.member().id().isEmpty()) entry.put("id", outcome.member().id());
    if (response.isDone()) {
      entry.set("answer", response.tree());
      if (!isJson) print(outcome);
      return;
    }
    entry.put("error", response.reason());
    if (!result.has("error")) result.put("error", address + ": " + response.reason());
    response.reasons().forEach(reason -> console.errorLine(outcome.member() + ": " + reason));
  }

  private void print(MemberOutcome outcome) {
    String address = outcome.member().link().address();
    BackupState state = outcome.state();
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
        .ifPresent(count ->
            console.line(
                "%s also has backups of another ring, or from before a restore: %d. No command deletes them; delete their .backup files when you no longer need them."
                    .formatted(state.folder(), count)));
    if (outcome.isUnrepaired())
      console.errorLine("Warning: " + address + whyUnrepaired(state.result()));
  }

  private static String whyUnrepaired(BackupState.Result backup) {
    return backup.receiving().orElse(false)
        ? " is new, and is still receiving its data. Its backup can lack some of it."
        : " has lost data and is not repaired yet. Its backup lacks the same data.";
  }

  private void printCoverage(RingBackup.Result run) {
    long done = run.backups().stream().filter(MemberOutcome::isDone).count();
    console.out().printf("%d of %d members have a backup.%n", done, run.backups().size());
    if (run.coverage().isPresent()) run.coverage().get().sentences().forEach(console::line);
    else if (done == 0) console.line("No partition is covered.");
    else
      console
          .out()
          .printf(
              "No member reports which partitions these backups cover. Check them: %s backup"
                  + " verify FOLDER%n",
              Program.NAME);
  }
}
