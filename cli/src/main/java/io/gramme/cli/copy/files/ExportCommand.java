package io.gramme.cli.copy.files;

import static io.gramme.cli.copy.files.FileCommands.FROM_BACKUP;
import static io.gramme.cli.copy.files.FileCommands.OUTPUT;
import static io.gramme.cli.copy.files.FileCommands.TYPE;
import static io.gramme.cli.copy.files.FileCommands.VERIFY;
import static io.gramme.cli.copy.files.FileCommands.WORK;

import io.gramme.cli.copy.importing.Import;
import io.gramme.cli.copy.importing.ImportOptions;
import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.input.InputFile;
import io.gramme.cli.copy.records.InterruptNotice;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.Program;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Bucket;
import io.gramme.service.backup.files.KeyCounts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Runs an export or its comparison, and reports the result. */
final class ExportCommand {

  private final NodeSession session;
  private final Console console;
  private final boolean isVerifying;
  private final boolean isJson;
  private final boolean isForced;
  private final Optional<Path> path;
  private final List<Path> backups;
  private final Optional<Path> work;
  private final Selection selection;
  private final FormatChoice choice;

  ExportCommand(NodeSession session, ParsedArguments parsed) {
    this.session = session;
    this.console = session.console();
    this.isVerifying = parsed.has(VERIFY.name());
    this.isJson = parsed.has(Program.JSON);
    this.isForced = parsed.has(FileCommands.FORCE.name());
    this.path = parsed.path(OUTPUT).filter(it -> !it.toString().equals(InputFile.STANDARD_INPUT));
    List<String> buckets = parsed.arguments().stream().distinct().sorted().toList();
    boolean isDefaultType = !buckets.isEmpty() && !parsed.has(TYPE.name());
    this.selection =
        new Selection(isDefaultType ? List.of(Bucket.DEFAULT_TYPE) : parsed.values(TYPE), buckets);
    this.backups = parsed.paths(FROM_BACKUP);
    this.work = parsed.path(WORK);
    GivenOptions given = new GivenOptions(parsed);
    this.choice = new FormatChoice(given, selection);
    if (backups.isEmpty())
      given.reject("an export without " + FROM_BACKUP.name(), WORK, FileCommands.FORCE);
    else given.reject(FROM_BACKUP.name() + "; compare the file with import --verify", VERIFY);
  }

  NodeResponse run() {
    if (!isVerifying) path.ifPresent(it -> new ExportPath(it, choice.kind()).check());
    try (ExportSource source = open()) {
      return isVerifying ? verify(source) : export(source);
    } catch (StoppedException e) {
      console.errorLine(e.getMessage());
      if (isJson && path.isPresent())
        console.document(NodeSession.document("error", e.getMessage()));
      return NodeResponse.printed(e.exit());
    }
  }

  private ExportSource open() {
    if (backups.isEmpty()) return new ExportedRing(session, selection);
    return InterruptNotice.during(
        () -> ExportedBackups.open(backups, work, isForced, selection, console),
        "The export was interrupted. Repeat the command.",
        console,
        isJson && path.isPresent());
  }

  private NodeResponse export(ExportSource source) {
    ExportFormat format = choice.create(source, console);
    try (ExportTarget target = target(source, format)) {
      Export.Result result;
      try {
        result =
            InterruptNotice.during(
                new Export(source, format, target, console)::run,
                target.advice(),
                console,
                isJson && path.isPresent());
      } catch (StoppedException e) {
        throw new StoppedException(
            e.exit(), e.getMessage() + System.lineSeparator() + target.advice());
      }
      format.warnings().forEach(it -> console.errorLine("Warning: " + it));
      report(result, source.expiredKeys());
      return result.leftOut() == 0
          ? NodeResponse.printed()
          : NodeResponse.printed(NodeResponse.Exit.REFUSED);
    }
  }

  private ExportTarget target(ExportSource source, ExportFormat format) {
    if (path.isEmpty()) return new ExportStream(console);
    return ExportFile.open(
        path.get(),
        new ExportFile.Subject(source.versions(), selection + choice.describe(format)),
        console);
  }

  /** Without a file, the standard output has only the lines. */
  private void report(Export.Result result, long expired) {
    long keys = result.keys();
    String sentence = "Exported %d %s".formatted(keys, keys == 1 ? "key" : "keys");
    if (path.isEmpty()) console.errorLine(sentence + ".");
    else if (isJson)
      console.document(
          NodeSession.document("file", path.get().toString())
              .put("keys", keys)
              .put("left_out", result.leftOut())
              .put("expired", expired));
    else console.line(sentence + " to " + path.get() + ".");
    if (expired > 0) console.errorLine(KeyCounts.sentenceOfExpired(expired));
    if (result.leftOut() > 0)
      console.errorLine(
          "Incomplete: %d of %d keys are left out. An export without --format contains every key."
              .formatted(result.leftOut(), keys + result.leftOut()));
  }

  /** The buckets of the ring follow the items of the file, so that a missing bucket shows too. */
  private NodeResponse verify(ExportSource ring) {
    if (path.isEmpty() || !Files.exists(path.get()))
      throw new IllegalArgumentException(
          "--verify writes nothing: it compares the ring with an existing export, which -o"
              + " FILE names");
    Iterator<Item> buckets =
        ring.buckets().stream()
            .<Item>map(bucket -> new Item.Properties("the ring", Scope.of(bucket), Map.of()))
            .iterator();
    InputFile file = InputFile.open(path.get().toString(), console.in(), Optional.empty());
    try (FileSource source =
        FileSource.open(
            file,
            selection.toString(),
            console,
            () -> {
              FileSource.Items lines = selection.itemsOf(file);
              return () ->
                  lines
                      .next()
                      .or(() -> buckets.hasNext() ? Optional.of(buckets.next()) : Optional.empty());
            })) {
      ImportOptions options =
          new ImportOptions(ImportOptions.DEFAULT_STATE, OptionalInt.empty(), true, isJson);
      return Import.run(session, options, folder -> source);
    }
  }
}
