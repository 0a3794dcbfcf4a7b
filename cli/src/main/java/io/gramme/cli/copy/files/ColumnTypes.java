package io.gramme.cli.copy.files;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import io.gramme.cli.copy.input.JsonErrors;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.input.Row;
import io.gramme.core.index.SortableDecimal;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The columns whose texts an import stores as numbers or booleans. */
record ColumnTypes(List<String> numbers, List<String> booleans) {

  private static final Pattern WHOLE_NUMBER = Pattern.compile("(-?[0-9]+)\\.0+");

  ColumnTypes {
    if (!Collections.disjoint(numbers, booleans))
      throw new IllegalArgumentException("--number and --boolean name the same column");
  }

  Stream<String> columns() {
    return Stream.concat(numbers.stream(), booleans.stream());
  }

  /** The row with converted cells; an invalid row if one has another text. */
  Row applyTo(Row row) {
    if (numbers.isEmpty() && booleans.isEmpty() || !(row instanceof Row.Valid valid)) return row;
    try {
      return converted(valid);
    } catch (IllegalArgumentException invalid) {
      return new Row.Invalid(row.line(), invalid.getMessage());
    } catch (JsonProcessingException e) {
      return new Row.Invalid(
          row.line(), JsonErrors.excess(e).orElseThrow(() -> new UncheckedIOException(e)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Row converted(Row.Valid row) throws IOException {
    JsonNode object = DeclaredColumns.outline(row.json());
    Map<String, List<String>> texts = new HashMap<>(row.texts());
    Map<JsonPointer, String> cells = new HashMap<>();
    for (String column : columns().filter(texts::containsKey).toList()) {
      JsonPointer field =
          DeclaredColumns.find(object, column, JsonPointer.empty())
              .filter(it -> object.at(it).isValueNode())
              .orElseThrow(() ->
                  new IllegalArgumentException("'" + new Excerpt(column) + "' is no single value"));
      Optional<String> json =
          row.textsOf(column).stream().findFirst().map(it -> jsonOf(column, it));
      cells.put(field, json.orElse("null"));
      // The number 7.0 is the key 7.
      texts.put(column, json.map(ColumnTypes::withoutZeroFraction).stream().toList());
    }
    return new Row.Valid(row.line(), texts, replaced(row.json(), cells));
  }

  private static String withoutZeroFraction(String json) {
    Matcher whole = WHOLE_NUMBER.matcher(json);
    return whole.matches() ? whole.group(1) : json;
  }

  private String jsonOf(String column, String text) {
    if (numbers.contains(column)) {
      if (SortableDecimal.valueOf(text).isEmpty())
        throw invalid(column, text, "number such as -1234.5");
      return new BigDecimal(text).toString();
    }
    return switch (Ascii.toLowerCase(text)) {
      case "true", "t", "yes", "y", "1" -> "true";
      case "false", "f", "no", "n", "0" -> "false";
      default -> throw invalid(column, text, "boolean");
    };
  }

  private static IllegalArgumentException invalid(String column, String text, String kind) {
    return new IllegalArgumentException(
        "'%s' in '%s' is no %s. In a CSV file, --null names the text of a missing value"
            .formatted(new Excerpt(text), new Excerpt(column), kind));
  }

  /** Other numbers keep their digits. */
  private static Blob replaced(Blob json, Map<JsonPointer, String> cells) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(json.size());
    try (JsonParser in = JsonObjects.MAPPER.createParser(json.bytes());
        JsonGenerator out = JsonObjects.MAPPER.createGenerator(bytes)) {
      while (in.nextToken() != null) {
        boolean isField = in.currentToken().isScalarValue() && in.getParsingContext().inObject();
        String cell = isField ? cells.get(in.getParsingContext().pathAsPointer()) : null;
        if (cell != null) out.writeRawValue(cell);
        else if (in.currentToken().isNumeric()) out.writeNumber(in.getText());
        else out.copyCurrentEvent(in);
      }
    }
    return Blob.wrap(bytes.toByteArray());
  }
}
