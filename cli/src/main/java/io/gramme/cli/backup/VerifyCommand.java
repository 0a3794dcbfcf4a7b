package io.gramme.cli.backup;

import io.gramme.cli.copy.records.InterruptNotice;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupSelection;
import io.gramme.service.backup.files.BackupSet;
import io.gramme.service.backup.files.KeyCounts;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.hc.core5.http.HttpStatus;

/** The command {@code backup verify}: reads backups without a node, and changes nothing in them. */
final class VerifyCommand {

  static final String EXAMPLE = "backup verify /var/backups/gramme";

  private static final Action.Option WORK =
      new Action.Option(
          "--work",
          "DIR",
          "Folder for copies of the backups' logs (default: the temporary directory).");

  private VerifyCommand() {}

  static Action action() {
    return Action.printing(
            "verify",
            "Reads backups without a node: checksums, coverage, and keys per bucket. The exit code"
                + " is 0 only if all are undamaged and together cover every partition of every"
                + " bucket.",
            EXAMPLE,
            List.of(
                Action.Argument.many(
                    "BACKUP",
                    "A .backup file, the folder of a node for its newest, or gramme.backup.dir for"
                        + " the newest of each node.")),
            (session, parsed) -> run(parsed, session.console()))
        .with(WORK);
  }

  private static NodeResponse run(Action.ParsedArguments parsed, Console console) {
    if (parsed.has(BackupCommand.ALL.name()) || parsed.has(BackupCommand.KEEP.name()))
      throw new IllegalArgumentException("backup verify has neither --all nor --keep");
    List<Path> paths = parsed.arguments().stream().map(Path::of).toList();
    Path work = parsed.path(WORK).orElse(Path.of(System.getProperty("java.io.tmpdir")));
    boolean isJson = parsed.has(Program.JSON);
    try {
      VerifyReport report =
          InterruptNotice.during(
              () -> verify(BackupSelection.of(paths), work, console.meter()),
              "The check was interrupted, and says nothing about the backups. Repeat the command.",
              console,
              isJson);
      if (isJson) console.document(report.tree());
      else report.lines().forEach(console::line);
      report.problems().forEach(console::errorLine);
      return NodeResponse.printed(report.problems().isEmpty() ? Exit.DONE : Exit.REFUSED);
    } catch (DirectoryRefusedException | StorageFailedException | StoreDamagedException e) {
      console.endProgress();
      return NodeResponse.text(HttpStatus.SC_CONFLICT, e.getMessage());
    }
  }

  private static VerifyReport verify(BackupSelection selection, Path work, ProgressMeter meter) {
    Map<Path, String> damaged = new LinkedHashMap<>();
    long total = selection.manifests().stream().mapToLong(VerifyCommand::bytesOf).sum();
    AtomicLong read = new AtomicLong();
    try (BackupSet backups =
        BackupSet.openIntact(
            selection,
            work,
            bytes -> meter.show("checksums", read.addAndGet(bytes), total, ProgressBar.BYTES),
            damaged::put)) {
      meter.end();
      int partitions = backups.partitions();
      KeyCounts counts =
          KeyCounts.of(
              backups,
              System.currentTimeMillis(),
              done -> meter.show("keys", done, partitions, "partitions"));
      meter.end();
      return new VerifyReport(
          backups.backups(),
          damaged,
          Stream.concat(
                  backups.leftOut().sentences().stream(),
                  backups.leftOut().warnings().stream().map(it -> "Warning: " + it))
              .toList(),
          backups.catalog(),
          backups.coverage(),
          counts);
    }
  }

  /** The check reports a damaged manifest. */
  private static long bytesOf(Path manifest) {
    try {
      return BackupManifest.read(manifest).bytes();
    } catch (DirectoryRefusedException damaged) {
      return 0;
    }
  }
}
