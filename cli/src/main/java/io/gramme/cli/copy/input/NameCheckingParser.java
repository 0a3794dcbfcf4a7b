package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Notices a name that an object has twice, at any depth, and reads on. Jackson's own check ends the
 * parser, and with it all later records.
 */
final class NameCheckingParser extends JsonParserDelegate {

  private final Deque<Set<String>> openObjects = new ArrayDeque<>();
  private Optional<String> repeatedName = Optional.empty();

  NameCheckingParser(JsonParser parser) {
    super(parser.disable(Feature.STRICT_DUPLICATE_DETECTION));
  }

  /** Forgets the repeated name of earlier records. */
  void beginRecord() {
    repeatedName = Optional.empty();
  }

  /** A repeated name in the latest record. */
  Optional<String> repeatedName() {
    return repeatedName;
  }

  @Override
  public JsonToken nextToken() throws IOException {
    JsonToken token = delegate.nextToken();
    if (token == JsonToken.START_OBJECT) {

      openObjects.push(new HashSet<>());
    } else if (token == JsonToken.END_OBJECT) {
      openObjects.pop();
    } else if (token == JsonToken.FIELD_NAME && !openObjects.element().add(currentName())) {
      repeatedName = Optional.of(currentName());
    }
    return token;
  }

  @Override
  public String nextFieldName() throws IOException {
    return nextToken() == JsonToken.FIELD_NAME ? currentName() : null;
  }

  @Override
  public JsonParser skipChildren() throws IOException {
    for (int depth = currentToken().isStructStart() ? 1 : 0; depth > 0; ) {
      JsonToken token = nextToken();
      if (token.isStructStart()) depth++;
      if (token.isStructEnd()) depth--;
    }
    return this;
  }
}
