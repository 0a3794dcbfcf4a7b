package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import io.gramme.storage.convert.Conversion;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The command {@code convert}: converts the data directory of a stopped node to RocksDB. {@code
 * scripts/gramme} runs it with the options of the node, and as the owner of the directory.
 */
public final class ConvertCommand {

  private static final int CONFLICT = 409;
  private static final String ROCKSDB = "rocksdb";
  private static final Option TO = new Option("--to", "ENGINE", "The new engine: rocksdb.");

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
      return NodeResponse.of(tree(conversion, conversion.run(progress -> show(progress, meter))));
    } catch (SettingRefusedException | DirectoryRefusedException | StorageFailedException e) {
      return new NodeResponse(CONFLICT, NodeSession.document("error", e.getMessage()), "");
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

  private static ObjectNode tree(Conversion conversion, List<Conversion.Converted> converted) {
    String data = conversion.root().toAbsolutePath().toString();
    ObjectNode tree = NodeSession.document("data", data, "engine", ROCKSDB);
    ArrayNode all = tree.putArray("converted");
    for (Conversion.Converted each : converted)
      all.addObject()
          .put("database", word(each.part()))
          .put("entries", each.entries())
          .put("bytes", each.bytes())
          .put("old_files", each.old().toAbsolutePath().toString());
    return tree;
  }

  private static List<String> lines(JsonNode tree) {
    String data = tree.path("data").asText();
    if (tree.path("converted").isEmpty()) return List.of(data + " has RocksDB already.");
    List<String> lines = new ArrayList<>();
    for (JsonNode each : tree.path("converted"))
      lines.add(
          "%s: copied and compared %s entries, %s. Old files: %s"
              .formatted(
                  each.path("database").asText(),
                  each.path("entries").asText(),
                  new Quantity(each.path("bytes").asLong()).bytes(),
                  each.path("old_files").asText()));
    lines.add(data + " has RocksDB now. Start the node: it deletes the old files.");
    return lines;
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
