package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.InterruptNotice;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeCommand;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUrl;
import io.gramme.cli.terminal.CommandOutput;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.storage.backup.BackupCheck;
import io.gramme.storage.backup.BackupManifest;
import io.gramme.storage.backup.BackupRestore;
import io.gramme.storage.backup.BackupSelection;
import io.gramme.storage.backup.BackupSet;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * Restores a data directory on this host from a backup, sends the records of backups into a running
 * ring, or checks backups.
 */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description =
        "Restores the data directory of a stopped node from its backup, sends the records of"
            + " backups into another running ring, or checks backups.",
    footer = {
      "",
      "Example: ${sys:gramme.launcher.program:-scripts/gramme} restore --from"
          + " /var/backups/gramme/n2 --data data",
      "Example: ${sys:gramme.launcher.program:-scripts/gramme} restore --from"
          + " /var/backups/gramme --into h7:8098",
      "Example: ${sys:gramme.launcher.program:-scripts/gramme} restore --from"
          + " /var/backups/gramme/n2 --check"
    })
public final class RestoreCommand implements NodeCommand {

  public static final String INTO = "--into";

  private static final String DATA = "--data";

  /** The result of {@code --into}, with its document if that is printed. */
  private record Upload(UploadReport report, Optional<ObjectNode> document) {}

  private final SecureRandom random = new SecureRandom();
  private NodeClient client;

  @Spec private CommandSpec spec;

  @Option(
      names = "--from",
      paramLabel = "BACKUP",
      required = true,
      arity = "1..*",
      description = "A .backup file, or the backup folder of a node or ring for the newest.")
  private List<Path> from = new ArrayList<>();

  @Option(
      names = DATA,
      paramLabel = "DIR",
      description = "The new data directory: empty or missing. Its node must not run.")
  private Optional<Path> data = Optional.empty();

  @Option(
      names = INTO,
      paramLabel = "HOST:PORT",
      description = "Any node of the ring that receives the records.")
  private Optional<String> into = Optional.empty();

  @Option(
      names = "--check",
      description = "Only compare all files of the backups with their checksums.")
  private boolean check;

  @Option(
      names = "--work",
      paramLabel = "DIR",
      description = "With --into: folder for temporary files (default: that of the system).")
  private Optional<Path> work = Optional.empty();

  @Option(
      names = PropertyRestore.KEEP_OPTION,
      description = "With --into: keep bucket properties of the ring that differ from the backups.")
  private boolean keepProperties;

  @Option(
      names = "--whole-cluster",
      description = "With --data: no node of the ring runs; all are restored from backups.")
  private boolean wholeCluster;

  @Option(names = "--force", description = "With --data: restore although deleted keys can return.")
  private boolean force;

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  /**
   * @param client the client for all nodes
   */
  public RestoreCommand(NodeClient client) {
    this.client = client;
  }

  @Override
  public void connect(NodeClient connected) {
    client = connected;
  }

  @Override
  public Integer call() {
    CommandOutput output = new CommandOutput(spec);
    if (Stream.of(data.isPresent(), into.isPresent(), check).filter(each -> each).count() != 1)
      throw new IllegalArgumentException(
          "restore needs one of --data DIR, --into HOST:PORT and --check");
    warnWithout(INTO, List.of("--work", PropertyRestore.KEEP_OPTION), output);
    warnWithout(DATA, List.of("--whole-cluster", "--force"), output);
    try {
      BackupSelection selection = BackupSelection.of(from);
      if (check) return check(selection.manifests(), output);
      return data.isPresent()
          ? restore(selection.manifests(), data.get(), output)
          : upload(selection, NodeUrl.parse(INTO, into.get()).address(), output);
    } catch (DirectoryRefusedException | StorageFailedException | StoreDamagedException e) {
      return refused(e.getMessage(), output);
    } catch (RestoreStoppedException e) {
      return failed(e.exit(), e.getMessage(), output);
    }
  }

  private void warnWithout(String mode, List<String> options, CommandOutput output) {
    ParseResult given = spec.commandLine().getParseResult();
    if (given.hasMatchedOption(mode)) return;
    for (String option : options)
      if (given.hasMatchedOption(option))
        output.err().printf("Warning: %s has no effect without %s.%n", option, mode);
  }

  private int refused(String reason, CommandOutput output) {
    return failed(NodeResponse.Exit.REFUSED, reason, output);
  }

  private int failed(NodeResponse.Exit exit, String reason, CommandOutput output) {
    output.endProgress();
    output.err().println(reason);
    ObjectNode tree = NodeSession.document("error", reason);
    if (exit == NodeResponse.Exit.REFUSED) tree.put("refused", reason);
    if (output.isJson(json)) output.document(tree);
    return exit.code();
  }

  private int restore(List<Path> manifests, Path directory, CommandOutput output) {
    if (manifests.size() != 1) return refused("--data needs exactly one backup", output);
    BackupManifest backup = BackupManifest.read(manifests.get(0));
    Optional<String> objection = backup.problem(System.currentTimeMillis());
    if (objection.isPresent() && !wholeCluster && !force)
      return refused(
          objection.get()
              + ". Start the node with an empty data directory instead: its peers send its data."
              + " Or use --whole-cluster if no member runs, or --force if deleted keys can return.",
          output);
    AtomicLong done = new AtomicLong();
    BackupRestore restore = new BackupRestore(manifests.get(0), directory);
    restore.restore(
        random::nextLong,
        Instant.now(),
        bytes ->
            output.progress(
                backup.origin().node().value(),
                done.addAndGet(bytes),
                backup.bytes(),
                ProgressBar.BYTES));
    if (wholeCluster) restore.trustJournal();
    output.endProgress();
    ObjectNode tree = NodeSession.document("backup", backup.name());
    tree.put("node", backup.origin().node().value()).put("data", directory.toString());
    tree.put("bytes", backup.bytes());
    if (output.isJson(json)) output.document(tree);
    else
      output
          .out()
          .printf(
              "%s is the store of %s as of %s, a new incarnation. Start it: %s start"
                  + " --data %s%n",
              directory, backup.origin().node(), backup.name(), Program.NAME, directory);
    return NodeResponse.Exit.DONE.code();
  }

  private int check(List<Path> manifests, CommandOutput output) {
    ObjectNode tree = NodeSession.document();
    ArrayNode all = tree.putArray("backups");
    boolean isIntact = true;
    for (Path each : manifests) {
      BackupManifest backup = BackupManifest.read(each);
      AtomicLong done = new AtomicLong();
      BackupCheck.Result result =
          new BackupCheck(each)
              .run(
                  bytes ->
                      output.progress(
                          backup.origin().node().value(),
                          done.addAndGet(bytes),
                          backup.bytes(),
                          ProgressBar.BYTES));
      output.endProgress();
      isIntact &= result.problems().isEmpty();
      ObjectNode one = all.addObject().put("backup", each.toString());
      result.problems().forEach(one.putArray("problems")::add);
      ArrayNode strangers = one.putArray("unknown_files");
      for (Path file : result.unknownFiles()) strangers.add(file.toString());
      if (!output.isJson(json)) print(each, result, output);
    }
    if (!isIntact) tree.put("error", "files of a backup are missing or damaged");
    if (output.isJson(json)) output.document(tree);
    return (isIntact ? NodeResponse.Exit.DONE : NodeResponse.Exit.REFUSED).code();
  }

  private static void print(Path manifest, BackupCheck.Result result, CommandOutput output) {
    for (Path each : result.unknownFiles())
      output.err().printf("%s: no backup uses %s%n", manifest, each);
    for (String each : result.problems()) output.err().printf("%s: %s%n", manifest, each);
    if (result.problems().isEmpty())
      output
          .out()
          .printf("%s: all %d files are whole.%n", manifest, result.backup().files().size());
  }

  private int upload(BackupSelection selection, String node, CommandOutput output) {
    Upload upload =
        InterruptNotice.during(
            () -> send(selection, node, output),
            "The restore was interrupted, and the ring can lack keys. Repeat the command: it sends"
                + " all keys again.",
            output,
            output.isJson(json));
    UploadReport report = upload.report();
    upload
        .document()
        .ifPresentOrElse(output::document, () -> report.lines().forEach(output.out()::println));
    report.problems().forEach(output.err()::println);
    return report.exit().code();
  }

  private Upload send(BackupSelection selection, String node, CommandOutput output) {
    RingProperties ring = new RingProperties(new NodeSession(client, node));
    RecordSender sender = new RecordSender(node, client);
    sender.begin();
    try (BackupSet backups = open(selection, output)) {
      PropertyRestore properties = new PropertyRestore(backups.catalog(), ring, keepProperties);
      UploadReport report = new BackupUpload(backups, properties, sender, output).run();
      return new Upload(
          report,
          output.isJson(json) ? Optional.of(document(report, backups, node)) : Optional.empty());
    }
  }

  private BackupSet open(BackupSelection selection, CommandOutput output) {
    long bytes =
        selection.manifests().stream().mapToLong(each -> BackupManifest.read(each).bytes()).sum();
    AtomicLong done = new AtomicLong();
    return BackupSet.open(
        selection,
        work.orElse(Path.of(System.getProperty("java.io.tmpdir"))),
        read -> output.progress("checksums", done.addAndGet(read), bytes, ProgressBar.BYTES));
  }

  private static ObjectNode document(UploadReport report, BackupSet backups, String node) {
    ObjectNode tree = NodeSession.document("into", node);
    ArrayNode all = tree.putArray("backups");
    for (Path each : backups.backups().keySet())
      all.addObject().put("backup", each.toString()).put("records", backups.records(each));
    return tree.setAll(report.document());
  }
}
