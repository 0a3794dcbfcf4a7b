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
 * Checks each record while its reader receives the tokens. It notices a name that an object has
 * twice, at any depth, and applies the limits. Jackson's own checks end the parser, and with it all
 * later records.
 */
final class RecordParser extends JsonParserDelegate {

  private final InputLimits limits;
  private final boolean keepsElements;
  private final Deque<Set<String>> openObjects = new ArrayDeque<>();
  private Optional<String> repeatedName = Optional.empty();
  private int outerLevels;
  private int outerObjects;
  private long parts;

  /**
   * @param keepsElements whether the reader makes an object of each element that it does not skip
   */
  RecordParser(JsonParser parser, InputLimits limits, boolean keepsElements) {
    super(parser.disable(Feature.STRICT_DUPLICATE_DETECTION));
    this.limits = limits;
    this.keepsElements = keepsElements;
  }

  /** Begins a record at its opening brace. */
  void beginRecord() {
    repeatedName = Optional.empty();
    outerLevels = levels() - 1;
    outerObjects = openObjects.size() - 1;
    parts = 0;
  }

  /** Reads to the closing brace of the record, and keeps nothing. */
  void skipRecord() throws IOException {
    while (levels() > outerLevels) delegate.nextToken();
    while (openObjects.size() > outerObjects) openObjects.pop();
    parts = 0;
  }

  /** A repeated name in the latest record. */
  Optional<String> repeatedName() {
    return repeatedName;
  }

  @Override
  public JsonToken nextToken() throws IOException {
    JsonToken token = checkedToken(false);
    if (keepsElements && token != null && !token.isStructEnd() && isElement(token)) addPart();
    return token;
  }

  private boolean isElement(JsonToken token) {
    return (token.isStructStart() ? getParsingContext().getParent() : getParsingContext())
        .inArray();
  }

  /**
   * A value that the reader of an export skips stays a text, so its names count only while open.
   */
  private JsonToken checkedToken(boolean isSkipping) throws IOException {
    JsonToken token = delegate.nextToken();
    if (token == JsonToken.START_OBJECT) {
      openObjects.push(new HashSet<>());
    } else if (token == JsonToken.END_OBJECT) {
      int names = openObjects.pop().size();
      if (isSkipping && keepsElements) parts -= names;
    } else if (token == JsonToken.FIELD_NAME) {
      if (!openObjects.element().add(currentName())) repeatedName = Optional.of(currentName());
      addPart();
    }
    if (levels() - outerLevels > InputLimits.LEVELS)
      throw new ExcessException(JsonErrors.TOO_DEEP, true);
    return token;
  }

  private void addPart() throws ExcessException {
    if (++parts > limits.parts()) throw new ExcessException(limits.tooManyParts(), true);
  }

  private int levels() {
    return getParsingContext().getNestingDepth();
  }

  @Override
  public String nextFieldName() throws IOException {
    return nextToken() == JsonToken.FIELD_NAME ? currentName() : null;
  }

  @Override
  public JsonParser skipChildren() throws IOException {
    for (int depth = currentToken().isStructStart() ? 1 : 0; depth > 0; ) {
      JsonToken token = checkedToken(true);
      if (token.isStructStart()) depth++;
      if (token.isStructEnd()) depth--;
    }
    return this;
  }
}
