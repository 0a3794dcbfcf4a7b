package io.gramme.http.exchange;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * A document from a client, in which duplicate names and unpaired surrogates are faults too (RFC
 * 7493). Its errors name cause, line and column. They never contain the message of the JSON
 * library, which repeats the input, and so can show a password.
 *
 * @param mapper the library, with the limits of the document
 */
record StrictJson(JsonText source, JsonMapper mapper) {

  private static final CharMatcher BLANK = CharMatcher.anyOf(" \t\r\n");
  private static final String OTHER_QUOTES = "'\u2018\u2019\u201c\u201d\u201e";
  private static final String SURROGATE = "an unpaired surrogate is not Unicode text";
  private static final String NO_VALUE =
      "expected a value: a text in double quotes, a number, an object, a list, true, false or null";

  /** Words of the library's messages, with the cause for clients. The first match applies. */
  private static final List<Map.Entry<String, String>> CAUSES =
      List.of(
          Map.entry("Duplicate", "a name stands more than once in one object"),
          Map.entry("Unrecognized token", NO_VALUE),
          Map.entry("surrogate", SURROGATE),
          Map.entry("unquoted", "a text is not closed, or has a line break or control character"),
          Map.entry("escape", "invalid escape; write a backslash as \\\\"),
          Map.entry("numeric", "a number has a leading zero or plus, or lacks a digit"),
          Map.entry("close marker", "this bracket closes no object or list of its kind"),
          Map.entry("comma to", "expected a comma or a closing bracket"),
          Map.entry("colon to", "expected a colon after the name"),
          Map.entry("field name", "expected a name in double quotes"));

  /**
   * Parses the document.
   *
   * @throws IllegalArgumentException at the first fault; the message is a text for the client
   */
  Object value() {
    try (JsonParser parser = mapper.createParser(source.characters())) {
      check(parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION));
      return mapper.readValue(source.characters(), Object.class);
    } catch (IOException e) {
      throw new IllegalArgumentException("the JSON has too many names with one hash", e);
    }
  }

  private void check(JsonParser parser) throws IOException {
    try {
      if (parser.nextToken() == null) throw source.errorAt(0, "the body is empty");
      requireUnicode(parser);
      while (!parser.getParsingContext().inRoot()) {
        parser.nextToken();
        requireUnicode(parser);
      }
    } catch (StreamConstraintsException e) {
      throw source.errorAt(index(parser.currentLocation()) - 1, exceededLimit(parser));
    } catch (JsonParseException e) {
      throw syntaxError(index(e.getLocation()), e.getOriginalMessage());
    }
    int rest = BLANK.negate().indexIn(source.characters(), index(parser.currentLocation()));
    if (rest >= 0) throw source.errorAt(rest, "more follows after the end of the document");
  }

  /** UTF-8 would replace an unpaired surrogate silently. */
  private void requireUnicode(JsonParser parser) throws IOException {
    boolean isText =
        parser.hasToken(JsonToken.VALUE_STRING) || parser.hasToken(JsonToken.FIELD_NAME);
    if (isText && !StandardCharsets.UTF_8.newEncoder().canEncode(parser.getText()))
      throw source.errorAt(index(parser.currentTokenLocation()), SURROGATE);
  }

  private static String exceededLimit(JsonParser parser) {
    StreamReadConstraints limits = parser.streamReadConstraints();
    if (parser.getParsingContext().getNestingDepth() > limits.getMaxNestingDepth())
      return "objects and lists are nested at most " + limits.getMaxNestingDepth() + " deep";
    return "a number has at most %d digits, and a name at most %d characters"
        .formatted(limits.getMaxNumberLength(), limits.getMaxNameLength());
  }

  private IllegalArgumentException syntaxError(int at, String message) {
    String text = source.characters();
    if (at == text.length())
      return source.errorAt(at, "the body ends too early; a quote or bracket is not closed");
    char c = text.charAt(at);
    String before = BLANK.trimTrailingFrom(text.substring(0, at));
    if ((c == '}' || c == ']') && before.endsWith(","))
      return source.errorAt(
          before.length() - 1, "a trailing comma stands before " + c + "; remove it");
    return source.errorAt(at, causeOf(c, message));
  }

  /** Outside of texts, the character shows the usual mistakes better than the message. */
  private static String causeOf(char c, String message) {
    if (!message.contains("escape")) {
      if (OTHER_QUOTES.indexOf(c) >= 0) return "texts and names need straight double quotes";
      if (c == '#' || c == '/') return "JSON has no comments";
      if (!BLANK.matches(c) && (Character.isSpaceChar(c) || Character.isIdentifierIgnorable(c)))
        return "remove the invisible character U+%04X".formatted((int) c);
    }
    return CAUSES.stream()
        .filter(each -> message.contains(each.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(NO_VALUE);
  }

  private int index(JsonLocation location) {
    return (int) Math.min(location.getCharOffset(), source.characters().length());
  }
}
