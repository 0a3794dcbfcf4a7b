package io.gramme.cli.copy.files;

import io.gramme.cli.session.Action.Option;
import io.gramme.cli.terminal.Console;
import io.gramme.core.model.Bucket;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** The format that the options of an export select. */
final class FormatChoice {

  static final Option FORMAT =
      new Option(
          "--format",
          "csv|objects",
          "Only the JSON objects of one bucket: as a table, or one on each line.");
  static final Option SEPARATOR =
      new Option(
          "--separator", "CHAR", "CSV: one character, or tab (default: a comma; tab in .tsv).");
  static final Option COLUMNS =
      new Option(
          "--columns", "A,B,C", "CSV: only these fields (default: all, after a first pass).");
  static final Option KEY_COLUMN =
      new Option("--key-column", "NAME", "CSV: add a first column with the key.");
  static final Option NULL =
      new Option("--null", "TEXT", "CSV: the cell for null (default: an empty one).");
  static final Option KEEP_FORMULAS =
      Option.flag(
          "--keep-formulas", "CSV: put no apostrophe before a text that a spreadsheet would run.");
  static final Option BOM =
      Option.flag("--bom", "CSV: begin with the byte order mark by which Excel knows UTF-8.");

  private static final Pattern TAB_NAME = Pattern.compile("(?i)\\.(tsv|tab)(\\.gz)?$");
  private static final int KEYS_PER_REPORT = 1_000;

  enum Kind {
    LINES,
    OBJECTS,
    CSV
  }

  private final Kind kind;
  private final CsvFormat.Options csv;

  /**
   * @throws IllegalArgumentException if the options do not fit together
   */
  FormatChoice(GivenOptions given, Selection selection) {
    kind =
        switch (given.text(FORMAT).orElse("")) {
          case "" -> Kind.LINES;
          case "objects" -> Kind.OBJECTS;
          case "csv" -> Kind.CSV;
          default -> throw given.invalid(FORMAT, "csv or objects");
        };
    if (kind != Kind.CSV)
      given.reject(
          "an export without --format csv",
          SEPARATOR,
          COLUMNS,
          KEY_COLUMN,
          NULL,
          KEEP_FORMULAS,
          BOM);
    if (kind != Kind.LINES) {
      given.reject("--format; compare such a file with import --verify", FileCommands.VERIFY);
      if (selection.buckets().size() != 1)
        throw new IllegalArgumentException("--format needs the name of one bucket");
    }
    boolean hasTabs = given.text(FileCommands.OUTPUT).filter(TAB_NAME.asPredicate()).isPresent();
    csv =
        new CsvFormat.Options(
            given.separator(SEPARATOR).orElse(hasTabs ? '\t' : ','),
            given.text(COLUMNS).stream()
                .flatMap(it -> Arrays.stream(it.split(",")))
                .map(String::strip)
                .distinct()
                .toList(),
            given.text(KEY_COLUMN).orElse(""),
            given.text(NULL).orElse(""),
            given.has(KEEP_FORMULAS),
            given.has(BOM));
  }

  Kind kind() {
    return kind;
  }

  /** The format. For a table of all fields, it reads the whole bucket. */
  ExportFormat create(ExportSource source, Console console) {
    return switch (kind) {
      case LINES -> ExportFormat.LINES;
      case OBJECTS -> ExportFormat.OBJECTS;
      case CSV ->
          new CsvFormat(csv, csv.columns().isEmpty() ? allFields(source, console) : csv.columns());
    };
  }

  /**
   * What must be equal if a run continues another one. Version 0.2.0 has only lines, and stores no
   * such text.
   */
  String describe(ExportFormat format) {
    return kind == Kind.LINES ? "" : " " + kind + " " + csv + " " + format.head();
  }

  private static List<String> allFields(ExportSource source, Console console) {
    Bucket bucket = source.buckets().get(0);
    FieldNames fields = new FieldNames();
    AtomicLong keys = new AtomicLong();
    try {
      source.forEach(
          bucket,
          Optional.empty(),
          (key, content) -> {
            fields.add(content);
            if (keys.incrementAndGet() % KEYS_PER_REPORT == 0)
              console.progress("Finding the columns: " + keys + " keys");
          });
    } finally {
      console.endProgress();
    }
    return fields.names();
  }
}
