package io.gramme.cli.session;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A response with a list of keys and their values. Values keep their text, because a parsed tree
 * would round their numbers.
 *
 * @param items the objects of the list
 * @param rest the other fields
 */
public record RawPage(List<ObjectNode> items, ObjectNode rest) {

  /** The names in a stored value must not stop a command, even if their hashes collide. */
  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  /** Parses the response of a node; empty if it has no such list. */
  public static Optional<RawPage> parse(String text, String list) {
    RawPage page = new RawPage(new ArrayList<>(), NodeSession.document());
    boolean hasList = false;
    try (JsonParser parser = JSON.createParser(text.toCharArray())) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        if (!parser.currentName().equals(list)) {
          addField(parser, text, page.rest);
          continue;
        }
        hasList = parser.nextToken() == JsonToken.START_ARRAY;
        while (parser.nextToken() == JsonToken.START_OBJECT) {
          ObjectNode item = NodeSession.document();
          while (parser.nextToken() == JsonToken.FIELD_NAME) addField(parser, text, item);
          page.items.add(item);
        }
      }
    } catch (IOException e) {
      return Optional.empty();
    }
    return hasList ? Optional.of(page) : Optional.empty();
  }

  private static void addField(JsonParser parser, String text, ObjectNode fields)
      throws IOException {
    String name = parser.currentName();
    JsonToken token = parser.nextToken();
    if (token == JsonToken.VALUE_STRING) fields.put(name, parser.getText());
    else if (token.isBoolean()) fields.put(name, parser.getBooleanValue());
    else if (token == JsonToken.VALUE_NUMBER_INT) fields.put(name, parser.getBigIntegerValue());
    else {
      int from = (int) parser.currentTokenLocation().getCharOffset();
      int to = (int) parser.skipChildren().currentLocation().getCharOffset();
      // In JSON, a line end can only be white space.
      fields.putRawValue(
          name, new RawValue(text.substring(from, to).replace('\n', ' ').replace('\r', ' ')));
    }
  }

  /**
   * Decodes the key and the term of an item, if both are UTF-8. Otherwise it gets the field {@code
   * encoded}.
   *
   * @param isEncoded whether all names stay percent-encoded
   */
  public static ObjectNode shown(ObjectNode item, boolean isEncoded) {
    Map<String, Blob> names = new HashMap<>();
    for (String field : List.of("key", "term"))
      if (item.has(field)) names.put(field, PercentCode.decode(item.path(field).asText()));
    if (isEncoded || names.values().stream().anyMatch(it -> !Blob.utf8(it.text()).equals(it)))
      return item.put("encoded", true);
    names.forEach((field, name) -> item.put(field, name.text()));
    return item;
  }
}
