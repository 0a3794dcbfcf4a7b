package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvFactoryBuilder;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * The way in which a file separates cells.
 *
 * @param isPadded whether spaces outside quotes are decoration, and no part of a cell
 * @param hasEscapes whether a backslash escapes the next character
 * @param missing the text of a cell without quotes that has no value
 */
record CsvDialect(
    char separator,
    boolean isPadded,
    boolean hasQuotes,
    boolean hasEscapes,
    Optional<String> missing) {

  private static final CsvFactory EXACT = factory().build();
  private static final CsvFactory TRIMMING =
      factory().enable(CsvParser.Feature.TRIM_SPACES).build();

  /** The callers limit the text, in {@link InputLimits}. */
  private static CsvFactoryBuilder factory() {
    return CsvFactory.builder()
        .streamReadConstraints(
            StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build());
  }

  JsonParser parser(Reader text) throws IOException {
    CsvParser parser =
        (isPadded ? TRIMMING : EXACT).createParser(hasEscapes ? new EscapedText(text) : text);
    CsvSchema.Builder schema = CsvSchema.builder().setColumnSeparator(separator);
    if (!hasQuotes) schema.disableQuoteChar();
    if (hasEscapes) schema.setEscapeChar('\\');
    missing.ifPresent(schema::setNullValue);
    parser.enable(CsvParser.Feature.ONLY_UNQUOTED_NULL_VALUES_AS_NULL);
    // Only this shows whether an empty cell has quotes.
    parser.enable(CsvParser.Feature.EMPTY_UNQUOTED_STRING_AS_NULL);
    parser.setSchema(schema.build());
    return parser;
  }

  /** It ends at the first cell above {@link InputLimits#COLUMNS}. */
  CsvCells nextRow(JsonParser parser) throws IOException {
    List<String> cells = new ArrayList<>();
    BitSet nulls = new BitSet();
    boolean hasEmptyQuotes = false;
    long lines = 1;
    if (parser.nextToken() == JsonToken.START_ARRAY)
      while (cells.size() <= InputLimits.COLUMNS && parser.nextToken().isScalarValue()) {
        boolean isNull = parser.hasToken(JsonToken.VALUE_NULL);
        String cell = parser.getText();
        nulls.set(cells.size(), isNull && missing.filter(cell::equals).isPresent());
        hasEmptyQuotes |= !isNull && cell.isEmpty();
        lines += LineCount.breaksIn(cell);
        cells.add(hasEscapes ? EscapedText.resolved(cell) : cell);
      }
    return new CsvCells(cells, nulls, hasEmptyQuotes, lines);
  }

  /** The cells of the row that begins at an offset of a text; none if its quotes are invalid. */
  List<String> rowAt(String text, int offset) {
    try (Reader rest = new StringReader(text);
        JsonParser parser = parser(rest)) {
      rest.skip(offset);
      return nextRow(parser).texts();
    } catch (JsonProcessingException e) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The options that select this dialect. */
  String asOptions() {
    return "--separator %s --quotes %s --escape %s --spaces %s%s"
        .formatted(
            shown(),
            hasQuotes ? "on" : "off",
            hasEscapes ? "backslash" : "none",
            isPadded ? "trim" : "keep",
            missing.map(text -> " --null '" + text + "'").orElse(""));
  }

  /** The separator as the value of {@code --separator}. */
  String shown() {
    return separator == '\t' ? "tab" : "'" + separator + "'";
  }
}
