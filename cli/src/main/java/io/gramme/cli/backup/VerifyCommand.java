package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.InterruptNotice;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.CommandOutput;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.storage.backup.BackupManifest;
import io.gramme.storage.backup.BackupSelection;
import io.gramme.storage.backup.BackupSet;
import io.gramme.storage.backup.KeyCounts;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The command {@code backup verify}: reads backups without a node, and changes nothing in them. */
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description =
        "Reads backups without a node: checksums, coverage, and keys per bucket. The exit code is 0"
            + " only if all are undamaged and together cover every partition of every bucket.",
    footer = {
      "",
      "Example: ${sys:gramme.launcher.program:-scripts/gramme} backup verify /var/backups/gramme"
    })
final class VerifyCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "BACKUP",
      arity = "1..*",
      description =
          "A .backup file, the folder of a node for its newest, or gramme.backup.dir for the newest"
              + " of each node.")
  private List<Path> paths = new ArrayList<>();

  @Option(
      names = "--work",
      paramLabel = "DIR",
      description = "Folder for copies of the backups' logs (default: the temporary directory).")
  private Path work = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    CommandOutput output = new CommandOutput(spec.parent());
    ParseResult backup = spec.parent().commandLine().getParseResult();
    boolean isJson = output.isJson(json || backup.hasMatchedOption(Program.JSON));
    try {
      if (backup.hasMatchedOption("--all") || backup.hasMatchedOption("--keep"))
        throw new IllegalArgumentException("backup verify has neither --all nor --keep");
      VerifyReport report =
          InterruptNotice.during(
              () -> verify(BackupSelection.of(paths), output),
              "The check was interrupted, and says nothing about the backups. Repeat the command.",
              output,
              isJson);
      if (isJson) output.document(report.tree());
      else report.lines().forEach(output.out()::println);
      report.problems().forEach(output.err()::println);
      return (report.problems().isEmpty() ? NodeResponse.Exit.DONE : NodeResponse.Exit.REFUSED)
          .code();
    } catch (IllegalArgumentException e) {
      return failed(e, NodeResponse.Exit.USAGE, output, isJson);
    } catch (DirectoryRefusedException | StorageFailedException | StoreDamagedException e) {
      return failed(e, NodeResponse.Exit.REFUSED, output, isJson);
    }
  }

  private static int failed(
      RuntimeException reason, NodeResponse.Exit exit, CommandOutput output, boolean isJson) {
    output.endProgress();
    output.err().println(reason.getMessage());
    ObjectNode tree = NodeSession.document("error", reason.getMessage());
    if (isJson) output.document(tree);
    return exit.code();
  }

  private VerifyReport verify(BackupSelection selection, CommandOutput output) {
    Map<Path, String> damaged = new LinkedHashMap<>();
    long total = selection.manifests().stream().mapToLong(VerifyCommand::bytesOf).sum();
    AtomicLong read = new AtomicLong();
    try (BackupSet backups =
        BackupSet.openIntact(
            selection,
            work,
            bytes -> output.progress("checksums", read.addAndGet(bytes), total, ProgressBar.BYTES),
            damaged::put)) {
      output.endProgress();
      int partitions = backups.partitions();
      KeyCounts counts =
          KeyCounts.of(
              backups,
              System.currentTimeMillis(),
              done -> output.progress("keys", done, partitions, "partitions"));
      output.endProgress();
      return new VerifyReport(
          backups.backups(),
          damaged,
          backups.leftOutSentences(),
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
