package io.gramme.cli.copy.files;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.google.common.base.Utf8;
import io.gramme.cli.copy.importing.RejectedKeyException;
import io.gramme.cli.copy.input.JsonErrors;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.records.Content;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The one JSON object that a key contains. Numbers and nested values keep their stored text.
 *
 * @param fields in their stored order
 */
record StoredObject(String text, Map<String, Field> fields) {

  /**
   * @param text the content of a string, or else the JSON of the value
   */
  record Field(String text, boolean isNull) {}

  /**
   * Reads the object, whatever its content type.
   *
   * @throws RejectedKeyException if the key contains anything else
   */
  static StoredObject of(Content content) {
    if (content.dataType().isPresent())
      throw new RejectedKeyException("it is a " + content.dataType().get().text());
    if (content.siblings().size() > 1)
      throw new RejectedKeyException("it has " + content.siblings().size() + " siblings");
    if (!(content.siblings().get(0).payload() instanceof Value value)
        || !Utf8.isWellFormed(value.data().bytes())) throw noObject();
    String text = value.data().text().strip();
    if (!text.startsWith("{")) throw noObject();
    try (JsonParser parser = JsonObjects.MAPPER.createParser(text.toCharArray())) {
      Map<String, Field> fields = fields(parser, text);
      if (parser.nextToken() != null) throw noObject();
      return new StoredObject(text, fields);
    } catch (JsonProcessingException e) {
      throw new RejectedKeyException(
          JsonErrors.excess(e)
              .orElse("its JSON is invalid: " + new Excerpt(e.getOriginalMessage())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<String, Field> fields(JsonParser parser, String text) throws IOException {
    Map<String, Field> fields = new LinkedHashMap<>();
    parser.nextToken();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      JsonToken token = parser.nextToken();
      fields.put(
          name,
          new Field(
              token.isStructStart() ? nested(parser, text) : parser.getText(),
              token == JsonToken.VALUE_NULL));
    }
    return fields;
  }

  private static String nested(JsonParser parser, String text) throws IOException {
    int first = (int) parser.currentTokenLocation().getCharOffset();
    int last = (int) parser.skipChildren().currentTokenLocation().getCharOffset();
    return text.substring(first, last + 1);
  }

  private static RejectedKeyException noObject() {
    return new RejectedKeyException("its value is no JSON object");
  }

  /** Valid JSON has line ends only between its tokens. */
  String onOneLine() {
    return text.lines().map(String::strip).collect(Collectors.joining());
  }
}
