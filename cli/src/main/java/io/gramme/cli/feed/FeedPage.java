package io.gramme.cli.feed;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.gramme.cli.records.StoppedException;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A page of changes. Values keep their text, because a parsed tree would round their numbers.
 *
 * @param changes with a percent-encoded {@code key}
 */
record FeedPage(List<ObjectNode> changes, String cursor, boolean isComplete) {

  /** The names in a stored value must not stop the feed, even if their hashes collide. */
  static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  /**
   * Parses the response of a node.
   *
   * @throws StoppedException if it is no page
   */
  static FeedPage parse(String text) {
    List<ObjectNode> changes = new ArrayList<>();
    String cursor = "";
    boolean isComplete = false;
    try (JsonParser parser = JSON.createParser(text.toCharArray())) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        JsonToken token = parser.nextToken();
        if (name.equals("cursor")) cursor = parser.getValueAsString("");
        if (name.equals("complete")) isComplete = token == JsonToken.VALUE_TRUE;
        if (name.equals("changes"))
          while (parser.nextToken() == JsonToken.START_OBJECT) changes.add(fields(parser, text));
        parser.skipChildren();
      }
    } catch (IOException e) {
      throw invalid();
    }
    if (cursor.isEmpty()) throw invalid();
    return new FeedPage(changes, cursor, isComplete);
  }

  /** Returns the fields of a JSON object in the same way as those of a change. */
  static ObjectNode fields(String text) {
    try (JsonParser parser = JSON.createParser(text.toCharArray())) {
      if (parser.nextToken() != JsonToken.START_OBJECT) throw invalid();
      return fields(parser, text);
    } catch (IOException e) {
      throw invalid();
    }
  }

  private static ObjectNode fields(JsonParser parser, String text) throws IOException {
    ObjectNode fields = NodeSession.document();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      if (parser.nextToken() == JsonToken.VALUE_STRING) {
        fields.put(name, parser.getText());
        continue;
      }
      int from = (int) parser.currentTokenLocation().getCharOffset();
      int to = (int) parser.skipChildren().currentLocation().getCharOffset();
      fields.putRawValue(name, onOneLine(text.substring(from, to)));
    }
    return fields;
  }

  /** In JSON, a line end can only be white space. */
  static RawValue onOneLine(String json) {
    return new RawValue(json.replace('\n', ' ').replace('\r', ' '));
  }

  private static StoppedException invalid() {
    return new StoppedException(Exit.REFUSED, "The response of the node is no page of changes.");
  }
}
