package io.gramme.cli.copy.files;

import static io.gramme.cli.copy.files.FileCommands.BOOLEAN;
import static io.gramme.cli.copy.files.FileCommands.BUCKETS;
import static io.gramme.cli.copy.files.FileCommands.COLUMNS;
import static io.gramme.cli.copy.files.FileCommands.DECLARE;
import static io.gramme.cli.copy.files.FileCommands.ENCODING;
import static io.gramme.cli.copy.files.FileCommands.ESCAPE;
import static io.gramme.cli.copy.files.FileCommands.FORMAT;
import static io.gramme.cli.copy.files.FileCommands.HEADER_LINE;
import static io.gramme.cli.copy.files.FileCommands.INDEX;
import static io.gramme.cli.copy.files.FileCommands.INTO;
import static io.gramme.cli.copy.files.FileCommands.KEY;
import static io.gramme.cli.copy.files.FileCommands.NULL;
import static io.gramme.cli.copy.files.FileCommands.NUMBER;
import static io.gramme.cli.copy.files.FileCommands.NUMBER_ROWS;
import static io.gramme.cli.copy.files.FileCommands.QUOTES;
import static io.gramme.cli.copy.files.FileCommands.RAGGED;
import static io.gramme.cli.copy.files.FileCommands.ROWS;
import static io.gramme.cli.copy.files.FileCommands.SEPARATOR;
import static io.gramme.cli.copy.files.FileCommands.SPACES;
import static io.gramme.cli.copy.files.FileCommands.TYPES;
import static io.gramme.cli.copy.files.FileCommands.UNWRAP;

import io.gramme.cli.copy.input.CsvOptions;
import io.gramme.cli.copy.input.CsvTable;
import io.gramme.cli.copy.input.Findings;
import io.gramme.cli.copy.input.InputFile;
import io.gramme.cli.copy.input.InputLimits;
import io.gramme.cli.copy.input.InvalidFileException;
import io.gramme.cli.copy.input.JsonOptions;
import io.gramme.cli.copy.input.JsonRows;
import io.gramme.cli.copy.input.Row;
import io.gramme.cli.copy.input.TypedJson;
import io.gramme.cli.copy.lines.ExportReader;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the format of a file, and opens its reader with the options of the command. Each method
 * throws {@link IllegalArgumentException} if the options do not fit the file.
 */
record FileFormats(GivenOptions given, Console console) {

  /** The options that only files have. Their order is a part of stored fingerprints. */
  static final List<Option> OPTIONS =
      List.of(
          KEY,
          INDEX,
          FORMAT,
          ENCODING,
          SEPARATOR,
          HEADER_LINE,
          COLUMNS,
          RAGGED,
          QUOTES,
          ESCAPE,
          SPACES,
          NULL,
          ROWS,
          UNWRAP,
          NUMBER_ROWS,
          INTO,
          DECLARE,
          NUMBER,
          BOOLEAN);

  private static final int HEAD_CHARACTERS = 4_096;
  private static final int ROWS_PER_REPORT = 1_000;
  private static final Set<String> CSV_EXTENSIONS = Set.of("csv", "tsv", "tab");
  private static final Set<String> JSON_EXTENSIONS = Set.of("json", "jsonl", "ndjson");

  /** Opens a file, or the standard input. */
  FileSource open(String argument, InputLimits limits) {
    InputFile file = InputFile.open(argument, console.in(), encoding(), limits);
    String options =
        Stream.concat(Stream.of(TYPES, BUCKETS), OPTIONS.stream())
            .filter(given::has)
            .map(option -> option.name() + given.all(option))
            .toList()
            .toString();
    return FileSource.open(file, options, console, () -> items(file));
  }

  private FileSource.Items items(InputFile file) {
    if (!isJson(file)) return csvItems(file);
    given.reject("JSON", SEPARATOR, HEADER_LINE, COLUMNS, RAGGED, QUOTES, ESCAPE, SPACES, NULL);
    if (Stream.of(KEY, NUMBER_ROWS, ROWS).noneMatch(given::has) && ExportReader.isExport(file)) {
      given.reject("an export", INDEX, DECLARE, NUMBER, BOOLEAN, UNWRAP);
      Selection selection = new Selection(given.all(TYPES), given.all(BUCKETS));
      if (given.all(INTO).contains("")) throw given.invalid(INTO, "the name of a bucket");
      return checked(
          file,
          onProgress ->
              ImportedExport.open(file, selection, given.text(INTO).map(Blob::utf8), onProgress));
    }
    RowMapping mapping = mapping(file, false);
    JsonOptions options =
        new JsonOptions(
            given.text(ROWS),
            given
                .choice(UNWRAP, "dynamodb", "mongodb")
                .map(isFirst -> isFirst ? TypedJson.DYNAMODB : TypedJson.MONGODB));
    Findings findings = checked(file, new JsonRows(file, options, mapping.columns())::check);
    return items(() -> new JsonRows(file, options, mapping.columns()), mapping, findings);
  }

  private FileSource.Items csvItems(InputFile file) {
    given.reject("CSV", ROWS, UNWRAP);
    RowMapping mapping = mapping(file, true);
    CsvTable table = new CsvTable(file, csvOptions(), mapping.columns());
    Findings findings = checked(file, onProgress -> table.check(mapping.keyColumns(), onProgress));
    table.skippedTitle().ifPresent(console::errorLine);

    return items(() -> table.rows(mapping.keyColumns()), mapping, findings);
  }

  /** Runs a check of the rows, and shows its progress. */
  private <T> T checked(InputFile file, Function<Runnable, T> check) {
    ProgressMeter meter = console.meter();
    long size = file.size();
    AtomicLong rows = new AtomicLong();
    try {
      return check.apply(() -> {
        if (rows.incrementAndGet() % ROWS_PER_REPORT == 0)
          meter.show("checking rows", file.position(), size, ProgressBar.BYTES);
      });
    } finally {
      meter.end();
    }
  }

  private FileSource.Items items(Supplier<Row.Reader> rows, RowMapping mapping, Findings findings) {
    findings.warnings().forEach(console::errorLine);
    for (IndexColumn index : mapping.indexes())
      console.errorLine("The index %s has the column %s.".formatted(index.name(), index.column()));
    DeclaredColumns declared = new DeclaredColumns(mapping, rows);
    return new RowItems(rows.get(), mapping, findings, declared);
  }

  private boolean isJson(InputFile file) {
    String head = file.head(HEAD_CHARACTERS);
    if (head.isBlank() && head.length() < HEAD_CHARACTERS)
      throw new InvalidFileException(file, "is empty.");
    if (given.has(FORMAT))
      return switch (given.text(FORMAT).orElseThrow()) {
        case "csv" -> false;
        case "json", "jsonl" -> true;
        default -> throw given.invalid(FORMAT, "csv or json");
      };
    if (CSV_EXTENSIONS.contains(file.extension())) return false;
    return JSON_EXTENSIONS.contains(file.extension())
        || head.matches("(?s)\\s*(\\{|\\[\\s*[{\\]]).*");
  }

  private RowMapping mapping(InputFile file, boolean isCsv) {
    given.reject("rows, whose bucket --bucket names", INTO);
    if (given.has(NUMBER_ROWS)) given.reject("numbered rows", KEY);
    if (!given.has(BUCKETS) || !given.has(KEY) && !given.has(NUMBER_ROWS))
      throw new InvalidFileException(
          file,
          "is no export, so its rows need --bucket BUCKET and --key COLUMN."
              + " If no column is unique, --number-rows takes the number of each row as its key.");
    return new RowMapping(
        new Bucket(
            given.text(TYPES).orElse(Bucket.DEFAULT_TYPE),
            Blob.utf8(given.text(BUCKETS).orElseThrow())),
        given.all(KEY),
        columns(INDEX, "bin", "int"),
        columns(DECLARE, "bin", "int", "num", "text"),
        new ColumnTypes(given.all(NUMBER), given.all(BOOLEAN)),
        isCsv && !given.has(NULL));
  }

  private List<IndexColumn> columns(Option option, String... kinds) {
    return given.all(option).stream()
        .map(it -> IndexColumn.parse(option.name(), it, List.of(kinds)))
        .toList();
  }

  private CsvOptions csvOptions() {
    return new CsvOptions(
        given.separator(SEPARATOR),
        given.number(HEADER_LINE, 0),
        given.text(COLUMNS).map(names -> List.of(names.split(",", -1))).orElse(List.of()),
        given.has(RAGGED),
        given.choice(QUOTES, "on", "off"),
        given.choice(ESCAPE, "backslash", "none"),
        given.choice(SPACES, "trim", "keep"),
        given.text(NULL));
  }

  private Optional<Charset> encoding() {
    Optional<String> name = given.text(ENCODING);
    try {
      return name.map(Charset::forName);
    } catch (IllegalArgumentException unknown) {
      throw given.invalid(ENCODING, "a name such as windows-1252, MacRoman or Shift_JIS");
    }
  }
}
