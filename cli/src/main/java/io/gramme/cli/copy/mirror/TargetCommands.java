package io.gramme.cli.copy.mirror;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Program;
import io.gramme.core.model.PrintableText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;

/** The commands {@code mirror status} and {@code mirror end}, which need only the target. */
final class TargetCommands {

  private static final int DEFAULT_MAX_LAG = 60;
  private static final Option MAX_LAG =
      new Option("--max-lag", "SECONDS", "Exit with 1 above this lag (default: 60).");

  private TargetCommands() {}

  static Action status() {
    return Action.printing(
            "status",
            "Shows the lag and the conflicts of the mirror into the ring of --node. Exits with 0 if"
                + " its copy is current.",
            "mirror status --node b1:8098 --max-lag 10",
            List.of(),
            TargetCommands::status)
        .with(MAX_LAG);
  }

  static Action end() {
    return Action.of(
        "end",
        "Ends the mirror into the ring of --node for ever, so that clients can write there. Writes that it has not copied stay missing.",
        "mirror end --node b1:8098",
        List.of(),
        TargetCommands::end,
        Action::confirmation);
  }

  private static NodeResponse status(NodeSession session, ParsedArguments parsed) {
    long maxLag = maxLag(parsed);
    MirrorKeys keys = read(session, parsed);
    Optional<MirrorRecord> running = keys.running().stream().findFirst();
    Optional<MirrorRecord> shown =
        running.or(() -> keys.records().stream().max(Comparator.comparing(MirrorRecord::round)));
    if (shown.isEmpty()) return withoutMirror(session);
    MirrorRecord record = shown.get();
    Optional<Duration> lag = lagOf(record, keys);
    Optional<String> problem =
        running.isEmpty() ? Optional.of("The mirror has ended.") : problem(record, lag, maxLag);
    if (parsed.has(Program.JSON)) {
      ObjectNode tree = document(record, lag).put("ended", running.isEmpty());
      problem.ifPresent(it -> tree.put("error", it));
      session.console().document(tree);
    } else session.console().line(line(record, lag));
    problem.ifPresent(session.console()::errorLine);
    return NodeResponse.printed(problem.isEmpty() ? Exit.DONE : Exit.REFUSED);
  }

  private static long maxLag(ParsedArguments parsed) {
    String text = parsed.option(MAX_LAG.name()).orElse(Integer.toString(DEFAULT_MAX_LAG));
    if (!text.matches("[0-9]{1,9}"))
      throw new IllegalArgumentException("--max-lag needs a whole number of seconds, not " + text);
    return Long.parseLong(text);
  }

  /** Both times are those of the target's clock. */
  private static Optional<Duration> lagOf(MirrorRecord record, MirrorKeys keys) {
    if (record.completeMillis() == 0) return Optional.empty();
    return Optional.of(
        Duration.ofMillis(Math.max(0, keys.page().nowMillis() - record.completeMillis())));
  }

  private static Optional<String> problem(MirrorRecord record, Optional<Duration> lag, long max) {
    if (lag.isEmpty())
      return Optional.of(
          "The first copy is not complete. It begins again after the selection has changed, or the target has lost a disk.");
    if (lag.get().compareTo(Duration.ofSeconds(max)) > 0)
      return Optional.of(
          "The lag is above %d s. The mirror does not run or is behind, or a member of the source is down."
              .formatted(max));
    if (record.conflicts() == 0) return Optional.empty();
    return Optional.of(
        "The mirror has conflicts. The file rejected.jsonl in its folder names them.");
  }

  private static ObjectNode document(MirrorRecord record, Optional<Duration> lag) {
    ObjectNode tree =
        NodeSession.document("source", record.source(), "selection", record.selection());
    tree.putNull("lag_seconds").putNull("complete_at");
    lag.ifPresent(it ->
        tree.put("lag_seconds", it.toMillis() / 1000.0)
            .put("complete_at", Instant.ofEpochMilli(record.completeMillis()).toString()));
    return tree.put("conflicts", record.conflicts());
  }

  private static String line(MirrorRecord record, Optional<Duration> lag) {
    return "Mirror from %s: %s; conflicts: %d.%s"
        .formatted(
            PrintableText.of(record.source()),
            lag.map(it -> "lag " + it.toSeconds() + " s, " + completeness(record))
                .orElse(completeness(record)),
            record.conflicts(),
            selection(record));
  }

  private static String selection(MirrorRecord record) {
    return record.selection().isEmpty()
        ? ""
        : " It covers " + PrintableText.of(record.selection()) + ".";
  }

  private static String completeness(MirrorRecord record) {
    if (record.completeMillis() == 0) return "no complete copy";
    return "complete up to "
        + Instant.ofEpochMilli(record.completeMillis()).truncatedTo(ChronoUnit.SECONDS);
  }

  private static NodeResponse end(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    MirrorKeys keys = read(session, parsed);
    if (keys.records().isEmpty()) return withoutMirror(session);
    for (MirrorRecord record : keys.running()) {
      NodeResponse stored = MirrorKeys.end(session, record.writerId());
      if (!stored.isDone()) throw StoppedException.of("The mirror may not have ended", stored);
    }
    String sentence =
        keys.running().stream()
            .findFirst()
            .map(it ->
                "The mirror has ended. This ring has %s%s; conflicts: %d.%s"
                    .formatted(
                        it.completeMillis() == 0 ? "" : "a copy that is ",
                        completeness(it),
                        it.conflicts(),
                        selection(it)))
            .orElse("The mirror has ended already.");
    return NodeResponse.of(NodeSession.document("done", sentence));
  }

  private static MirrorKeys read(NodeSession session, ParsedArguments parsed) {
    if (parsed.has(MirrorCommand.INTO.name()))
      throw new IllegalArgumentException("name the target with --node, not with --into");
    return MirrorKeys.all(new RingRecords(session));
  }

  private static NodeResponse withoutMirror(NodeSession session) {
    return NodeResponse.text(
        HttpStatus.SC_NOT_FOUND,
        "No mirror writes into the ring at " + session.node() + ". --node names the target.");
  }
}
