package io.gramme.http.batch;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.primitives.Ints;
import io.gramme.api.metadata.HeaderSyntax;
import io.gramme.api.text.UnknownPart;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.SiblingsDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads one write of a batch. Its value has the form that {@link SiblingsDocument} writes, so a
 * client can send back a sibling that it has read. The methods throw {@link InvalidBatchException}.
 */
final class WriteReader {

  /** As many as a single request can have. */
  private static final int MAX_HEADERS = 1_024;

  private static final int MAX_HEADER_CHARACTERS = 256 << 10;

  /** The header of a single request for some fields. */
  static final ImmutableBiMap<String, String> HEADERS =
      ImmutableBiMap.of(
          "expires_in",
          "X-Gramme-Expires-In",
          "context",
          "X-Riak-Vclock",
          "if_not_modified",
          "X-Riak-If-Not-Modified",
          "if_unmodified_since",
          "If-Unmodified-Since",
          "if_match",
          "If-Match",
          "if_none_match",
          "If-None-Match");

  private static final List<String> OF_VALUES =
      List.of(
          "value",
          "value_encoding",
          "content_type",
          "content_encoding",
          "expires_in",
          "metadata",
          "indexes",
          "links");

  private static final List<String> FIELDS =
      Stream.of(List.of("key", "delete"), OF_VALUES, HEADERS.keySet())
          .flatMap(Collection::stream)
          .toList();

  private final JsonParser parser;
  private final BodyPart body;
  private final long maxValueBytes;
  private final Set<String> names = new HashSet<>();
  private final Map<String, String> texts = new HashMap<>();
  private final List<Header> headers = new ArrayList<>();
  private int headerCharacters;
  private int valueFrom;
  private int valueTo;
  private boolean isDelete;
  private boolean isTooLarge;

  WriteReader(JsonParser parser, BodyPart body, long maxValueBytes) {
    this.parser = parser;
    this.body = body;
    this.maxValueBytes = maxValueBytes;
  }

  /** The characters of the longest string that can be valid: a field, or a value in Base64. */
  static int longestText(long maxValueBytes) {
    return Ints.saturatedCast(Math.max(MAX_HEADER_CHARACTERS, (maxValueBytes + 2) / 3 * 4));
  }

  /** Reads the object that begins at the current token. */
  BatchWrite read(Function<String, Blob> keys) throws IOException {
    expect(JsonToken.START_OBJECT, "a write is an object with key and value");
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      if (!names.add(name)) throw new InvalidBatchException(name + " stands more than once");
      parser.nextToken();
      field(name);
    }
    if (!names.contains("key")) throw new InvalidBatchException("the field key is missing");
    if (isDelete ? !Collections.disjoint(names, OF_VALUES) : !names.contains("value"))
      throw new InvalidBatchException(
          "a write has either a value with its fields, or \"delete\":true");
    Optional<Blob> value = isDelete ? Optional.empty() : Optional.of(value());
    isTooLarge |= value.orElse(Blob.EMPTY).size() > maxValueBytes;
    return new BatchWrite(keys.apply(texts.get("key")), headers, value, isTooLarge);
  }

  private void field(String name) throws IOException {
    switch (name) {
      case "key", "value_encoding", "content_type", "vtag", "last_modified" ->
          texts.put(name, text(parser, name));
      case "delete", "deleted" -> {
        if (!parser.currentToken().isBoolean())
          throw new InvalidBatchException(name + " is true or false");
        isDelete |= parser.getBooleanValue();
      }
      case "value" -> skipValue();
      case "context", "if_not_modified", "if_unmodified_since" ->
          add(HEADERS.get(name), text(parser, name));
      case "if_match", "if_none_match" -> add(HEADERS.get(name), tag(textOrInteger(name)));
      case "content_encoding" -> add(Attributes.ENCODING, text(parser, name));
      case "expires_in" -> add(HEADERS.get(name), textOrInteger(name));
      case "metadata" -> metadata();
      case "indexes" -> indexes();
      case "links" -> links();
      case SiblingsDocument.OMITS_ENTRIES ->
          throw new InvalidBatchException(
              ErrorReason.UNSUPPORTED_METADATA,
              "the value has metadata or terms that only Protocol Buffers can store; a write without the field "
                  + name
                  + " drops them");
      default -> throw new InvalidBatchException(new UnknownPart("field", name, FIELDS).sentence());
    }
  }

  /**
   * The text of JSON stays as it is, so that numbers keep their digits. A value far above the limit
   * is not decoded.
   */
  private void skipValue() throws IOException {
    valueFrom = body.advanceTo(parser.currentTokenLocation());
    if (parser.hasToken(JsonToken.VALUE_STRING)) {
      isTooLarge = body.leastBytesOfString(valueFrom) > longestText(maxValueBytes);
      if (isTooLarge) return;
      texts.put("value", text(parser, "value"));
    }
    valueTo = body.advanceTo(parser.skipChildren().currentLocation());
  }

  private Blob jsonValue() {
    isTooLarge = valueTo - valueFrom > maxValueBytes;
    return isTooLarge ? Blob.EMPTY : body.copy(valueFrom, valueTo);
  }

  private Blob value() {
    if (isTooLarge) return typed(Response.TEXT, Blob.EMPTY);
    boolean isText =
        texts.containsKey("value")
            && !SiblingsDocument.isJson(texts.getOrDefault("content_type", ""));
    return switch (texts.getOrDefault("value_encoding", isText ? "text" : "json")) {
      case "json" -> typed(Response.JSON, jsonValue());
      case "text" -> typed(Response.TEXT, Blob.utf8(valueText()));
      case "base64" -> typed("application/octet-stream", base64(valueText()));
      default -> throw new InvalidBatchException("value_encoding is json, text or base64");
    };
  }

  private Blob typed(String defaultType, Blob value) {
    add("Content-Type", texts.getOrDefault("content_type", defaultType));
    return value;
  }

  private String valueText() {
    if (texts.containsKey("value")) return texts.get("value");
    throw new InvalidBatchException("with this value_encoding, value is a text in double quotes");
  }

  private static Blob base64(String text) {
    try {
      return Blob.wrap(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      throw new InvalidBatchException("value is not Base64");
    }
  }

  private void metadata() throws IOException {
    expect(JsonToken.START_OBJECT, "metadata is an object of texts");
    while (parser.nextValue() != JsonToken.END_OBJECT)
      add(Attributes.META + parser.currentName(), text(parser, "an entry of metadata"));
  }

  private void indexes() throws IOException {
    String form = "indexes is an object with a list of terms for each index";
    expect(JsonToken.START_OBJECT, form);
    while (parser.nextValue() != JsonToken.END_OBJECT) {
      expect(JsonToken.START_ARRAY, form);
      String index = parser.currentName();
      StringBuilder terms = new StringBuilder();
      while (terms.length() <= MAX_HEADER_CHARACTERS && parser.nextToken() != JsonToken.END_ARRAY)
        terms.append(terms.isEmpty() ? "" : ", ").append(term(index));
      if (!terms.isEmpty()) add(Attributes.INDEX + index, terms.toString());
    }
  }

  private String term(String index) throws IOException {
    String term = textOrInteger("a term");
    if (term.length() <= MAX_HEADER_CHARACTERS
        && HeaderSyntax.isTrimmedValue(Blob.utf8(term))
        && Attributes.terms(index, term).equals(List.of(term))) return term;
    throw new InvalidBatchException(
        ErrorReason.UNSUPPORTED_METADATA,
        "HTTP cannot store the term '"
            + new Excerpt(term)
            + "': it is empty or too long, or has a control character, a space at an end, or a space after a comma");
  }

  private void links() throws IOException {
    String form = "links is a list of objects with url and tag";
    expect(JsonToken.START_ARRAY, form);
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      expect(JsonToken.START_OBJECT, form);
      Map<String, String> link = new HashMap<>();
      while (parser.nextValue() != JsonToken.END_OBJECT && link.size() <= 2)
        link.put(parser.currentName(), text(parser, "a part of a link"));
      if (!link.keySet().equals(Set.of("url", "tag"))) throw new InvalidBatchException(form);
      add(Attributes.LINK, "<" + link.get("url") + ">; riaktag=\"" + link.get("tag") + '"');
    }
  }

  /** Results show a tag or a revision without the quotes of its header. */
  private static String tag(String text) {
    return text.equals("*") || text.contains("\"") ? text : '"' + text + '"';
  }

  private void add(String name, String text) {
    headerCharacters += name.length() + text.length();
    if (headers.size() == MAX_HEADERS || headerCharacters > MAX_HEADER_CHARACTERS)
      throw new InvalidBatchException(
          "the fields beside a value have at most %d entries and %d characters"
              .formatted(MAX_HEADERS, MAX_HEADER_CHARACTERS));
    if (!HeaderSyntax.isToken(Blob.utf8(name)) || !HeaderSyntax.isValue(Blob.utf8(text)))
      throw new InvalidBatchException(
          "the name or the text of '" + new Excerpt(name) + "' is not valid in a header");
    headers.add(new Header(name, text));
  }

  private String textOrInteger(String what) throws IOException {
    return parser.hasToken(JsonToken.VALUE_NUMBER_INT) ? parser.getText() : text(parser, what);
  }

  /** The text at the current token. UTF-8 would replace an unpaired surrogate silently. */
  static String text(JsonParser parser, String what) throws IOException {
    if (!parser.hasToken(JsonToken.VALUE_STRING))
      throw new InvalidBatchException(what + " is a text in double quotes");
    String text = parser.getText();
    if (Blob.utf8(text).text().equals(text)) return text;
    throw new InvalidBatchException(what + " has an unpaired surrogate");
  }

  private void expect(JsonToken token, String form) {
    if (!parser.hasToken(token)) throw new InvalidBatchException(form);
  }
}
