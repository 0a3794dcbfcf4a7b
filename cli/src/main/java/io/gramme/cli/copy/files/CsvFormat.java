package io.gramme.cli.copy.files;

import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import com.google.common.base.Utf8;
import io.gramme.cli.copy.importing.RejectedKeyException;
import io.gramme.cli.copy.input.Formulas;
import io.gramme.cli.copy.records.Content;
import io.gramme.core.model.Key;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** A bucket as a table: a header, and a row for the JSON object of each key. */
final class CsvFormat implements ExportFormat {

  /**
   * The choices of the operator.
   *
   * @param columns the only fields to write; empty for all
   * @param keyColumn name of a first column with the key; empty for none
   * @param nullText the cell for JSON's {@code null}
   * @param keepsFormulas whether a spreadsheet may run cells
   */
  record Options(
      char separator,
      List<String> columns,
      String keyColumn,
      String nullText,
      boolean keepsFormulas,
      boolean hasByteOrderMark) {}

  private static final CsvFactory CSV = new CsvFactory();

  /**
   * Readers trim such a cell, split it at another separator, or find a line end, an escape or a
   * missing value in it.
   */
  private static final Pattern NEEDS_QUOTES =
      Pattern.compile("^[\\s\\uFEFF]|\\s\\z|[\\r\\t,;|\\\\]|^NULL\\z");

  private final Options options;
  private final List<String> columns;
  private final Set<String> known;
  private final CsvSchema schema;
  private final Set<String> unseen;
  private boolean hasChangedFormulas;

  /**
   * @param columns the names of the fields to write
   * @throws IllegalArgumentException if one is the name of the column for the key
   */
  CsvFormat(Options options, List<String> columns) {
    this.options = options;
    this.columns = columns;
    this.unseen = new LinkedHashSet<>(options.columns());
    this.known = Set.copyOf(columns);
    this.schema = CsvSchema.emptySchema().withColumnSeparator(options.separator());
    if (hasKeyColumn() && known.contains(options.keyColumn()))
      throw new IllegalArgumentException(
          "The values have a field '%s'. Give --key-column another name."
              .formatted(options.keyColumn()));
  }

  private boolean hasKeyColumn() {
    return !options.keyColumn().isEmpty();
  }

  @Override
  public String head() {
    List<String> names = new ArrayList<>(columns);
    if (hasKeyColumn()) names.add(0, options.keyColumn());
    if (names.isEmpty()) return "";
    return (options.hasByteOrderMark() ? "\uFEFF" : "")
        + row(names.stream().map(CsvFormat::text).toList());
  }

  @Override
  public String of(Key key, Content content) {
    Map<String, StoredObject.Field> fields = StoredObject.of(content).fields();
    if (options.columns().isEmpty() && !known.containsAll(fields.keySet()))
      throw new RejectedKeyException("it has gained a field since the header was written");
    unseen.removeAll(fields.keySet());
    List<StoredObject.Field> cells = new ArrayList<>();
    if (hasKeyColumn()) cells.add(nameOf(key));
    for (String column : columns) cells.add(fields.getOrDefault(column, text("")));
    if (cells.isEmpty()) throw new RejectedKeyException("its object has no field");
    String row = row(cells);
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(row))
      throw new RejectedKeyException("a text has half of a surrogate pair, which UTF-8 lacks");
    return row;
  }

  @Override
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (String column : unseen) warnings.add("no value has the field '" + column + "'.");
    if (hasChangedFormulas)
      warnings.add(
          "texts that a spreadsheet would run as formulas begin with an apostrophe."
              + " --keep-formulas leaves them unchanged.");
    return warnings;
  }

  private static StoredObject.Field nameOf(Key key) {
    if (!Utf8.isWellFormed(key.name().bytes()))
      throw new RejectedKeyException("its name is not UTF-8");
    return text(key.name().text());
  }

  private static StoredObject.Field text(String text) {
    return new StoredObject.Field(text, false);
  }

  private String row(List<StoredObject.Field> cells) {
    StringWriter row = new StringWriter();
    try (CsvGenerator csv = CSV.createGenerator(row)) {
      csv.setSchema(schema);
      csv.enable(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING).writeStartArray();
      // Without quotes, readers skip a row of empty cells.
      boolean isEmpty = cells.stream().map(this::textOf).allMatch(String::isBlank);
      for (StoredObject.Field cell : cells) {
        String text = textOf(cell);
        boolean isQuoted = text.isEmpty() ? isEmpty : !cell.isNull() && needsQuotes(text);
        csv.configure(CsvGenerator.Feature.ALWAYS_QUOTE_STRINGS, isQuoted).writeString(text);
      }
      csv.writeEndArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return row.toString();
  }

  private String textOf(StoredObject.Field cell) {
    return cell.isNull() ? options.nullText() : harmless(cell.text());
  }

  private boolean needsQuotes(String text) {
    return text.equals(options.nullText()) || NEEDS_QUOTES.matcher(text).find();
  }

  /** An apostrophe makes a spreadsheet take a cell as text. */
  private String harmless(String text) {
    if (!Formulas.isFormula(text) || options.keepsFormulas()) return text;
    hasChangedFormulas = true;
    return "'" + text;
  }
}
