package io.gramme.cli.files;

import static io.gramme.cli.files.FileCommands.BUCKETS;
import static io.gramme.cli.files.FileCommands.COLUMNS;
import static io.gramme.cli.files.FileCommands.ENCODING;
import static io.gramme.cli.files.FileCommands.FORMAT;
import static io.gramme.cli.files.FileCommands.HEADER_LINE;
import static io.gramme.cli.files.FileCommands.INDEX;
import static io.gramme.cli.files.FileCommands.KEY;
import static io.gramme.cli.files.FileCommands.RAGGED;
import static io.gramme.cli.files.FileCommands.SEPARATOR;
import static io.gramme.cli.files.FileCommands.TYPES;

import io.gramme.cli.input.CsvOptions;
import io.gramme.cli.input.CsvTable;
import io.gramme.cli.input.InputFile;
import io.gramme.cli.input.InvalidFileException;
import io.gramme.cli.input.JsonRows;
import io.gramme.cli.input.Row;
import io.gramme.cli.lines.ExportReader;
import io.gramme.cli.terminal.Console;
import io.gramme.model.Blob;
import io.gramme.model.Bucket;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the format of a file, and opens its reader with the options of the command. Each method
 * throws {@link IllegalArgumentException} if the options do not fit the file.
 */
record FileFormats(GivenOptions given, Console console) {

  private static final int HEAD_CHARACTERS = 4_096;
  private static final Set<String> CSV_EXTENSIONS = Set.of("csv", "tsv", "tab");
  private static final Set<String> JSON_EXTENSIONS = Set.of("json", "jsonl", "ndjson");

  /** Opens a file, or the standard input. */
  FileSource open(String argument) {
    InputFile file = InputFile.open(argument, console.in(), encoding());
    String options =
        Stream.of(
                TYPES,
                BUCKETS,
                KEY,
                INDEX,
                FORMAT,
                ENCODING,
                SEPARATOR,
                HEADER_LINE,
                COLUMNS,
                RAGGED)
            .filter(given::has)
            .map(option -> option.name() + given.all(option))
            .toList()
            .toString();
    return FileSource.open(file, options, console, () -> items(file));
  }

  private FileSource.Items items(InputFile file) {
    if (!isJson(file)) {
      RowMapping mapping = mapping(file);
      CsvTable table = new CsvTable(file, csvOptions(), mapping.columns());
      table.skippedTitle().ifPresent(console::errorLine);
      return items(table.rows(mapping.keyColumns()), mapping);
    }
    given.reject("JSON", SEPARATOR, HEADER_LINE, COLUMNS, RAGGED);
    if (!given.has(KEY) && ExportReader.isExport(file)) {
      given.reject("an export", INDEX);
      return new Selection(given.all(TYPES), given.all(BUCKETS)).itemsOf(file);
    }
    RowMapping mapping = mapping(file);
    JsonRows.requireFields(file, mapping.keyColumns());
    return items(new JsonRows(file, mapping.columns()), mapping);
  }

  private FileSource.Items items(Row.Reader rows, RowMapping mapping) {
    for (IndexColumn index : mapping.indexes())
      console.errorLine("The index %s has the column %s.".formatted(index.name(), index.column()));
    return new RowItems(rows, mapping);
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

  private RowMapping mapping(InputFile file) {
    if (!given.has(BUCKETS) || !given.has(KEY))
      throw new InvalidFileException(
          file, "is no export, so its rows need --bucket BUCKET and --key COLUMN.");
    return new RowMapping(
        new Bucket(
            given.text(TYPES).orElse(Bucket.DEFAULT_TYPE),
            Blob.utf8(given.text(BUCKETS).orElseThrow())),
        given.all(KEY),
        given.all(INDEX).stream().map(IndexColumn::parse).toList());
  }

  private CsvOptions csvOptions() {
    return new CsvOptions(
        given.text(SEPARATOR).map(this::separator),
        given.number(HEADER_LINE, 0),
        given.text(COLUMNS).map(names -> List.of(names.split(",", -1))).orElse(List.of()),
        given.has(RAGGED));
  }

  private char separator(String text) {
    if (text.equals("tab") || text.equals("\\t")) return '\t';
    if (!text.matches("[^\"\r\n]") || text.length() > 1)
      throw given.invalid(SEPARATOR, "one character, or tab");
    return text.charAt(0);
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
