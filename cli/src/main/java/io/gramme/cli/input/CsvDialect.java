package io.gramme.cli.input;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The way in which a file separates cells.
 *
 * @param isPadded whether spaces outside quotes are decoration, and no part of a cell
 */
record CsvDialect(char separator, boolean isPadded) {

  private static final CsvFactory EXACT = new CsvFactory();
  private static final CsvFactory TRIMMING =
      CsvFactory.builder().enable(CsvParser.Feature.TRIM_SPACES).build();

  JsonParser parser(Reader text) throws IOException {
    CsvParser parser = (isPadded ? TRIMMING : EXACT).createParser(text);
    parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
    return parser;
  }

  /** Reads the cells of the next row; none at the end. An empty line has one empty cell. */
  static List<String> nextRow(JsonParser parser) throws IOException {
    List<String> cells = new ArrayList<>();
    if (parser.nextToken() == JsonToken.START_ARRAY)
      while (parser.nextToken() == JsonToken.VALUE_STRING) cells.add(parser.getText());
    return cells;
  }

  /** The cells of the first row of a text; none if its quotes are invalid. */
  List<String> firstRow(String text) {
    try (JsonParser parser = parser(new StringReader(text))) {
      return nextRow(parser);
    } catch (JsonProcessingException e) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The separator as the value of {@code --separator}. */
  String shown() {
    return separator == '\t' ? "tab" : "'" + separator + "'";
  }
}
