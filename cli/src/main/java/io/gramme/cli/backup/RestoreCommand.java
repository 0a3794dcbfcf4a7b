package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.records.InterruptNotice;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.copy.records.RingRetries;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.tls.RingLevelFile;
import io.gramme.documents.RestoreMark;
import io.gramme.service.backup.files.BackupAge;
import io.gramme.service.backup.files.BackupCheck;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupRestore;
import io.gramme.service.backup.files.BackupRestore.Extent;
import io.gramme.service.backup.files.BackupSelection;
import io.gramme.service.backup.files.BackupSet;
import io.gramme.service.overview.findings.Names;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Restores a data directory on this host from a backup, sends the records of backups into a running
 * ring, or checks backups.
 */
public final class RestoreCommand {

  private static final Option FROM =
      new Option(
          "--from",
          "BACKUP",
          "A .backup file, or the backup folder of a node or ring for the newest.",
          Option.Kind.REQUIRED_LIST);
  private static final Option DATA =
      new Option(
          "--data", "DIR", "The new data directory: empty or missing. Its node must not run.");
  private static final Option INTO =
      new Option(
          "--into",
          "HOST:PORT",
          "Any node of the ring that receives the records.",
          Option.Kind.NODE);
  private static final Option CHECK =
      Option.flag("--check", "Only compare all files of the backups with their checksums.");
  private static final Option WORK =
      new Option(
          "--work",
          "DIR",
          "With --into: folder for temporary files (default: that of the system).");
  private static final Option KEEP_PROPERTIES =
      Option.flag(
          PropertyRestore.KEEP_OPTION,
          "With --into: keep bucket properties of the ring that differ from the backups.");
  private static final Option WHOLE_CLUSTER =
      Option.flag(
          "--whole-cluster",
          "With --data: all members are restored from backups, and form another ring. Writes and deletes since each backup can be lost.");
  private static final Option FORCE =
      Option.flag(
          "--force",
          "Use an outdated backup, or a ring that has keys or serves clients. Deleted keys can return, and conditional and consistent writes can be lost.");

  private static final String WHOLE_CLUSTER_RISK =
      "consistent types lose their guarantee across this restore. Writes since the backup are lost,"
          + " so a name can be granted twice. Revisions can repeat if a clock is or was wrong: then"
          + " reset each service that stores the highest revision it has seen.";
  private static final String FORCE_REVIVES =
      "with --force, the node keeps this data even if the other members have reaped later deletes."
          + " Keys that were deleted since the backup can return.";
  private static final String FORCE_RISK =
      "consistent types lose their guarantee if a key was deleted or has expired since the backup:"
          + " its value can return. An empty data directory avoids this risk.";
  private static final String NODE_RISK =
      "consistent types keep their guarantee only if a majority of each key's replicas keep their"
          + " disks. They lose it if this node is the only replica, or if a second one is restored"
          + " or emptied before this one votes again.";
  private static final String INTO_RISK =
      "the keys of consistent types (%s) arrive as copies. Revisions that clients received after"
          + " the backup can repeat until a minute after the last write to the old ring, or if a"
          + " clock is or was wrong.";
  private static final String FEEDS_OF_CLUSTER =
      "all change logs are lost in this restore. Consumers of change feeds receive 410, and must"
          + " resynchronize.";
  private static final String FEEDS_OF_NODE =
      "this node loses its change logs. Consumers of change feeds receive 410 if a bucket has one"
          + " replica, or if a second node loses its logs before they have read a complete page.";
  private static final String FEEDS_INTO =
      "cursors of change feeds are valid only in their own ring. Consumers that move to this ring"
          + " must resynchronize, without a cursor.";

  private static final String KEY_OF_NODE =
      "The ring uses TLS, and backups have no key. Add --join TOKEN, with a token of another member,"
          + " unless the node has gramme.tls.ring-key-file or gramme.tls.dir.";
  private static final String KEY_OF_CLUSTER =
      "The ring uses TLS, and backups have no key. The first node creates a new CA and prints a token"
          + " for the others, unless they have gramme.tls.dir. To keep the ca.pem of clients, give"
          + " them the saved key in gramme.tls.ring-key-file.";

  /** The result of {@code --into}, with its document if that is printed. */
  private record Upload(UploadReport report, Optional<ObjectNode> document) {}

  private final NodeSession session;
  private final Action.ParsedArguments parsed;
  private final Console console;
  private final ProgressMeter meter;
  private final boolean isJson;

  private RestoreCommand(NodeSession session, Action.ParsedArguments parsed) {
    this.session = session;
    this.parsed = parsed;
    this.console = session.console();
    this.meter = console.meter();
    this.isJson = parsed.has(Program.JSON);
  }

  public static Action action() {
    return Action.printing(
            "restore",
            "Restores the data directory of a stopped node from its backup, sends the records of"
                + " backups into another running ring, or checks backups.",
            "restore --from /var/backups/gramme/n2 --data data",
            List.of(),
            (session, parsed) -> new RestoreCommand(session, parsed).run())
        .with(FROM, DATA, INTO, CHECK, WORK, KEEP_PROPERTIES, WHOLE_CLUSTER, FORCE)
        .withExample("restore --from /var/backups/gramme --into h7:8098")
        .withExample("restore --from /var/backups/gramme/n2 --check");
  }

  private NodeResponse run() {
    if (Stream.of(DATA, INTO, CHECK).filter(this::has).count() != 1)
      throw new IllegalArgumentException(
          "restore needs one of --data DIR, --into HOST:PORT and --check");
    rejectWithout(INTO, WORK, KEEP_PROPERTIES);
    rejectWithout(DATA, WHOLE_CLUSTER);
    if (has(CHECK)) rejectWithout(DATA, FORCE);
    return NodeResponse.printed(runMode());
  }

  private Exit runMode() {
    try {
      BackupSelection selection = BackupSelection.of(parsed.paths(FROM));
      if (has(INTO)) return upload(selection);
      selection.otherHistories().forEach(console::errorLine);
      if (has(CHECK)) return check(selection.manifests());
      return restore(selection.manifests(), parsed.path(DATA).orElseThrow());
    } catch (DirectoryRefusedException | StorageFailedException | StoreDamagedException e) {
      return failed(Exit.REFUSED, e.getMessage());
    } catch (StoppedException e) {
      return failed(e.exit(), e.getMessage());
    }
  }

  private boolean has(Option option) {
    return parsed.has(option.name());
  }

  private void rejectWithout(Option mode, Option... options) {
    for (Option option : options)
      if (has(option) && !has(mode))
        throw new IllegalArgumentException(
            "%s has no effect without %s; leave it out".formatted(option.name(), mode.name()));
  }

  private Exit failed(Exit exit, String reason) {
    meter.end();
    console.errorLine(reason);
    ObjectNode tree = NodeSession.document("error", reason);
    if (exit == Exit.REFUSED) tree.put("refused", reason);
    if (isJson) console.document(tree);
    return exit;
  }

  private Exit restore(List<Path> manifests, Path directory) {
    if (manifests.size() != 1) return failed(Exit.REFUSED, "--data needs exactly one backup");
    BackupManifest backup = BackupManifest.read(manifests.get(0));
    Optional<String> objection = backup.problem(System.currentTimeMillis());
    if (objection.isPresent() && !has(WHOLE_CLUSTER) && !has(FORCE))
      return failed(
          Exit.REFUSED,
          objection.get()
              + ". Start the node with an empty data directory instead: its peers send its data."
              + " Or use --whole-cluster if you restore all members, or --force if deleted keys can"
              + " return, also in consistent types.");
    if (backup.hasConsistentTypes()) warnOfConsistentTypes(objection.isPresent());
    if (has(FORCE)) warn(FORCE_REVIVES);
    Extent extent = has(WHOLE_CLUSTER) ? Extent.WHOLE_RING : Extent.ONE_NODE;
    BucketCatalog catalog =
        new BackupRestore(manifests.get(0), directory, extent, has(FORCE))
            .restore(new SecureRandom()::nextLong, Instant.now(), progressOf(backup));
    meter.end();
    if (catalog.hasHadFeeds()) warn(has(WHOLE_CLUSTER) ? FEEDS_OF_CLUSTER : FEEDS_OF_NODE);
    ObjectNode tree = NodeSession.document("backup", backup.name());
    tree.put("node", backup.origin().node().value()).put("data", directory.toString());
    tree.put("bytes", backup.bytes()).put("begin_millis", backup.takenMillis());
    if (isJson) console.document(tree);
    else report(backup, directory);
    return Exit.DONE;
  }

  private void report(BackupManifest backup, Path directory) {
    Instant taken = Instant.ofEpochMilli(backup.takenMillis());
    console.line(
        "%s is the store of %s as of %s, a new incarnation. Start it with that id and its usual options: %s start --data %s --no-wait, or with the package: systemctl start gramme"
            .formatted(directory, backup.origin().node(), backup.name(), Program.NAME, directory));
    console.line(
        "The backup is from %s, and %s old. Later writes and deletes are missing in it."
            .formatted(
                taken.truncatedTo(ChronoUnit.SECONDS),
                BackupAge.text(Duration.between(taken, Instant.now()))));
    if (new RingLevelFile(directory).isStrict())
      console.line(has(WHOLE_CLUSTER) ? KEY_OF_CLUSTER : KEY_OF_NODE);
    if (!has(WHOLE_CLUSTER) && !has(FORCE))
      console.line("The node serves once a member with data has responded, or all members have.");
    if (!has(WHOLE_CLUSTER)) return;
    console.line(
        "Restore all members from one run of backup --all. Keys that only this node stores, as with"
            + " n_val 1, return to this time, with those that were deleted since, even if the"
            + " backups of the others are newer. If the ring has reaped deletes in between, the node"
            + " sets these keys aside instead, and status --cluster says so.");
    console.line(
        "The node no longer joins its original ring. Start all restored members: until then,"
            + " another restore of the same ring can join them.");
  }

  private void warnOfConsistentTypes(boolean isOld) {
    if (isOld && !has(WHOLE_CLUSTER)) warn(FORCE_RISK);
    warn(has(WHOLE_CLUSTER) ? WHOLE_CLUSTER_RISK : NODE_RISK);
  }

  /** The warning precedes the work, so that the operator can still interrupt it. */
  private void warn(String risk) {
    meter.end();
    console.errorLine("Warning: " + risk);
    console.err().flush();
  }

  private Exit check(List<Path> manifests) {
    ObjectNode tree = NodeSession.document();
    ArrayNode all = tree.putArray("backups");
    boolean isIntact = true;
    for (Path each : manifests) {
      BackupCheck.Result result = new BackupCheck(each).run(progressOf(BackupManifest.read(each)));
      meter.end();
      isIntact &= result.problems().isEmpty();
      ObjectNode one = all.addObject().put("backup", each.toString());
      result.problems().forEach(one.putArray("problems")::add);
      ArrayNode strangers = one.putArray("unknown_files");
      for (Path file : result.unknownFiles()) strangers.add(file.toString());
      if (!isJson) print(each, result);
    }
    if (!isIntact) tree.put("error", "files of a backup are missing or damaged");
    if (isJson) console.document(tree);
    return isIntact ? Exit.DONE : Exit.REFUSED;
  }

  private void print(Path manifest, BackupCheck.Result result) {
    for (Path each : result.unknownFiles())
      console.err().printf("%s: no backup uses %s%n", manifest, each);
    for (String each : result.problems()) console.err().printf("%s: %s%n", manifest, each);
    if (result.problems().isEmpty())
      console
          .out()
          .printf("%s: all %d files are whole.%n", manifest, result.backup().files().size());
  }

  private LongConsumer progressOf(BackupManifest backup) {
    return progressOf(backup.origin().node().value(), backup.bytes());
  }

  private LongConsumer progressOf(String operation, long totalBytes) {
    AtomicLong done = new AtomicLong();
    return bytes -> meter.show(operation, done.addAndGet(bytes), totalBytes, ProgressBar.BYTES);
  }

  private Exit upload(BackupSelection selection) {
    Upload upload =
        InterruptNotice.during(
            () -> send(selection),
            "The restore was interrupted, so the ring can lack keys and reject clients. Repeat the command: it sends"
                + " all keys again.",
            console,
            isJson);
    UploadReport report = upload.report();
    upload
        .document()
        .ifPresentOrElse(console::document, () -> report.lines().forEach(console::line));
    report.problems().forEach(console::errorLine);
    return report.exit();
  }

  private Upload send(BackupSelection selection) {
    RingRetries retries = new RingRetries(console);
    RecordSender sender = new RecordSender(session.node(), session.client(), retries);
    sender.sendFor(RestoreMark.UNMARKED);
    sender.begin();
    RingProperties ring = new RingProperties(session);
    DeleteChecks deletes =
        new DeleteChecks(ring, new RingRecords(session, retries), has(FORCE), this::warn);
    deletes.requireOtherRing(selection, sender);
    try (BackupSet backups = open(selection)) {
      if (!has(FORCE)) backups.leftOut().requireNoneNamed("Nothing was restored");
      backups.leftOut().warnings().forEach(this::warn);
      List<String> consistent = backups.catalog().consistentTypes();
      if (!consistent.isEmpty()) warn(INTO_RISK.formatted(Names.first(consistent)));
      if (backups.catalog().hasFeeds()) warn(FEEDS_INTO);
      PropertyRestore properties =
          new PropertyRestore(backups.catalog(), ring, has(KEEP_PROPERTIES));
      ClosedRing closed = new ClosedRing(session, retries, sender, backups.backups().values());
      UploadReport report =
          new BackupUpload(backups, properties, deletes, closed, sender, meter).run();
      return new Upload(report, isJson ? Optional.of(document(report, backups)) : Optional.empty());
    }
  }

  private BackupSet open(BackupSelection selection) {
    Path work = parsed.path(WORK).orElse(Path.of(System.getProperty("java.io.tmpdir")));
    return BackupSet.open(selection, work, progressOf("checksums", selection.bytes()));
  }

  private ObjectNode document(UploadReport report, BackupSet backups) {
    ObjectNode tree = NodeSession.document("into", session.node());
    ArrayNode all = tree.putArray("backups");
    for (Path each : backups.backups().keySet())
      all.addObject().put("backup", each.toString()).put("records", backups.records(each));
    return tree.setAll(report.document());
  }
}
