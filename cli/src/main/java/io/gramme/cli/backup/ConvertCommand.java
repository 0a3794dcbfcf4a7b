package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.LocalSettings;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cli.terminal.Quantity;
import io.gramme.config.NodeSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.documents.Documents;
import io.gramme.storage.convert.Conversion;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The command {@code convert}: converts the data directory of a stopped node to RocksDB. {@code
 * scripts/gramme} runs it with the options of the node, and as the owner of the directory.
 */
public final class ConvertCommand {

  private static final String ROCKSDB = "rocksdb";
  private static final Option TO = new Option("--to", "ENGINE", "The new engine: rocksdb.");

  /** The result of the command. */
  private record Result(String data, String engine, List<Database> converted) {}

  private record Database(String database, long entries, long bytes, String oldFiles) {}

  private ConvertCommand() {}

  /** The command as operators type it. */
  public static String example() {
    return Program.NAME + " convert --to " + ROCKSDB;
  }

  public static Action action() {
    return Action.of(
            "convert",
            "Converts the data directory of a stopped node from LevelDB to RocksDB. It needs free"
                + " space for a second copy, compares every entry, and can be interrupted. The"
                + " next start deletes the old files. --conf, --data and --run select the node, as"
                + " for start.",
            "convert --to " + ROCKSDB,
            List.of(),
            ConvertCommand::convert,
            ConvertCommand::lines)
        .with(TO);
  }

  private static NodeResponse convert(NodeSession session, Action.ParsedArguments parsed) {
    if (!parsed.option(TO.name()).orElse("").equalsIgnoreCase(ROCKSDB))
      throw new IllegalArgumentException("convert needs --to " + ROCKSDB);
    ProgressMeter meter = session.console().meter();
    try {
      NodeSettings settings = NodeSettings.from(LocalSettings.load());
      Conversion conversion = Conversion.of(settings.dataDirectory(), settings.storage());
      return NodeResponse.of(
          Documents.tree(result(conversion, conversion.run(progress -> show(progress, meter)))));
    } catch (SettingRefusedException | DirectoryRefusedException | StorageFailedException e) {
      return new NodeResponse(
          HttpStatus.SC_CONFLICT, NodeSession.document("error", e.getMessage()), "");
    } finally {
      meter.end();
    }
  }

  private static void show(Conversion.Progress progress, ProgressMeter meter) {
    if (progress.phase() == Conversion.Phase.REPLACING) return;
    long total = Math.max(progress.done(), progress.total());
    meter.show(
        word(progress.phase()) + " " + word(progress.part()),
        new ProgressBar(progress.done(), total, ProgressBar.BYTES));
  }

  private static Result result(Conversion conversion, List<Conversion.Converted> converted) {
    return new Result(
        conversion.root().toAbsolutePath().toString(),
        ROCKSDB,
        converted.stream().map(ConvertCommand::database).toList());
  }

  private static Database database(Conversion.Converted converted) {
    String oldFiles = converted.old().toAbsolutePath().toString();
    return new Database(word(converted.part()), converted.entries(), converted.bytes(), oldFiles);
  }

  private static List<String> lines(JsonNode tree) {
    Result result = Documents.read(tree, Result.class);
    String data = result.data();
    if (result.converted().isEmpty()) return List.of(data + " has RocksDB already.");
    List<String> lines = new ArrayList<>();
    for (Database each : result.converted())
      lines.add(
          "%s: copied and compared %s entries, %s. Old files: %s"
              .formatted(
                  each.database(),
                  each.entries(),
                  new Quantity(each.bytes()).bytes(),
                  each.oldFiles()));
    lines.add(data + " has RocksDB now. Start the node: it deletes the old files.");
    return lines;
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
