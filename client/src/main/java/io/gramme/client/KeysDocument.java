package io.gramme.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The JSON of a page of changes, or of the results of a batch or a query with values. A stored JSON
 * value is a part of it. Codecs receive the stored text of that part, because a parsed tree would
 * round its numbers.
 */
final class KeysDocument {

  /** The names in a stored value must not stop the feed, even if their hashes collide. */
  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build());

  private static final String VALUE = "value";
  private static final Set<String> LISTS = Set.of("changes", "results", "siblings");

  private final char[] text;

  KeysDocument(byte[] body) {
    text = new String(body, StandardCharsets.UTF_8).toCharArray();
  }

  /**
   * Parses the page.
   *
   * @throws MalformedAnswerException if it is invalid
   */
  <T> Changes<T> page(BucketOperations<T> bucket) {
    try (JsonParser parser = JSON.createParser(text)) {
      parser.nextToken();
      JsonNode page = object(parser);
      String cursor = page.path("cursor").asText("");
      if (!page.path("changes").isArray() || cursor.isEmpty())
        throw new MalformedAnswerException("the response is no page of changes");
      List<Change<T>> changes = new ArrayList<>();
      for (JsonNode each : page.path("changes")) changes.add(change(each, bucket));
      return new Changes<>(changes, cursor, page.path("complete").asBoolean());
    } catch (IOException | IllegalArgumentException e) {
      throw new MalformedAnswerException("invalid page of changes: " + e.getMessage());
    }
  }

  /**
   * Parses a document with results.
   *
   * @throws MalformedAnswerException if it is no JSON object
   */
  JsonNode results() {
    try (JsonParser parser = JSON.createParser(text)) {
      parser.nextToken();
      return object(parser);
    } catch (IOException e) {
      throw new MalformedAnswerException("invalid list of results: " + e.getMessage());
    }
  }

  /** Decodes the result of a read that has succeeded. */
  static <T> Found<T> found(JsonNode result, BucketOperations<T> bucket) {
    try {
      return bucket.found(stored(result), result.path("revision").asLong());
    } catch (IOException | IllegalArgumentException e) {
      throw new MalformedAnswerException("invalid result: " + e.getMessage());
    }
  }

  private static EncodedValues stored(JsonNode key) throws IOException {
    return key.has("type") ? dataType(key) : siblings(key);
  }

  /** Reads a page, a key or a sibling. Its field {@code value} becomes the text of that JSON. */
  private ObjectNode object(JsonParser parser) throws IOException {
    if (!parser.isExpectedStartObjectToken()) throw new IOException("an object is missing");
    ObjectNode object = JSON.createObjectNode();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      boolean isArray = parser.nextToken() == JsonToken.START_ARRAY;
      if (name.equals(VALUE)) {
        object.put(name, source(parser));
      } else if (isArray && LISTS.contains(name)) {
        ArrayNode list = object.putArray(name);
        while (parser.nextToken() != JsonToken.END_ARRAY) list.add(object(parser));
      } else {
        object.set(name, parser.readValueAsTree());
      }
    }
    return object;
  }

  /** The text of the current value. Nodes add no white space, so any around it is stored. */
  private String source(JsonParser parser) throws IOException {
    int from = (int) parser.currentTokenLocation().getCharOffset();
    parser.skipChildren().finishToken();
    int to = (int) parser.currentLocation().getCharOffset();
    while (text[from - 1] <= ' ') from--;
    while (to < text.length && text[to] <= ' ') to++;
    return new String(text, from, to - from);
  }

  private static <T> Change<T> change(JsonNode change, BucketOperations<T> bucket)
      throws IOException {
    Name key = Name.decode(change.path("key").asText());
    EncodedValues stored = stored(change);
    if (stored.values().isEmpty() != change.path("deleted").asBoolean())
      throw new IOException("the values of " + key + " contradict the field deleted");
    long revision = change.path("revision").asLong();
    return new Change<>(key, stored.values().isEmpty(), () -> bucket.found(stored, revision));
  }

  /** The document that a read of the key returns. */
  private static EncodedValues dataType(JsonNode change) {
    Context context = new Context(change.path("context").asText(""));
    if (change.path("deleted").asBoolean()) return new EncodedValues(List.of(), context, 0);
    String document =
        "{\"type\":%s,\"value\":%s,\"context\":%s}"
            .formatted(change.path("type"), change.path(VALUE).asText(), change.path("context"));
    return new EncodedValues(List.of(document.getBytes(StandardCharsets.UTF_8)), context, 0);
  }

  private static EncodedValues siblings(JsonNode change) throws IOException {
    Set<ByteBuffer> values = new LinkedHashSet<>();
    Set<IndexEntry> entries = new LinkedHashSet<>();
    long longest = 0;
    boolean isLasting = false;
    for (JsonNode sibling : change.path("siblings")) {
      if (sibling.path("deleted").asBoolean()) continue;
      values.add(ByteBuffer.wrap(bytes(sibling)));
      addEntries(sibling, entries);
      longest = Math.max(longest, sibling.path("expires_in").asLong());
      isLasting |= !sibling.has("expires_in");
    }
    return new EncodedValues(
        values.stream().map(ByteBuffer::array).toList(),
        new Context(change.path("context").asText(""), List.copyOf(entries)),
        isLasting ? 0 : longest);
  }

  private static byte[] bytes(JsonNode sibling) throws IOException {
    String source = sibling.path(VALUE).asText();
    String encoding = sibling.path("value_encoding").asText();
    return switch (encoding) {
      case "json" -> source.getBytes(StandardCharsets.UTF_8);
      case "text" -> JSON.readTree(source).asText().getBytes(StandardCharsets.UTF_8);
      case "base64" -> Base64.getDecoder().decode(JSON.readTree(source).asText());
      default -> throw new IOException("unknown value_encoding '" + encoding + "'");
    };
  }

  private static void addEntries(JsonNode sibling, Set<IndexEntry> entries) {
    for (Map.Entry<String, JsonNode> index : sibling.path("indexes").properties())
      for (JsonNode term : index.getValue())
        if (IndexEntry.isName(index.getKey()) && !term.asText().isEmpty())
          entries.add(new IndexEntry(index.getKey(), Term.of(term.asText())));
  }
}
