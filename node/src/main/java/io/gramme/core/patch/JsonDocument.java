package io.gramme.core.patch;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.gramme.core.model.Blob;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A JSON text as a merge patch sees it (RFC 7396): objects have members, and all other values are
 * only replaced. Those keep their characters, so no number is rounded or respelled.
 */
public sealed interface JsonDocument {

  /** The highest number of objects and arrays around a value. */
  int MAX_DEPTH = 64;

  /** An object, with its members in their order. The map must not be changed. */
  record Members(Map<String, JsonDocument> byName) implements JsonDocument {}

  /** An array, a string, a number, a boolean or null, as it was written. */
  record Literal(String text) implements JsonDocument {

    private static final Literal NULL = new Literal("null");

    /** Only the depth needs a limit: no token is converted, and the caller limits the size. */
    private static final JsonFactory JSON =
        JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();
  }

  /**
   * Parses one JSON value in UTF-8. Empty if it is invalid, too deep, or has an object outside of
   * arrays in which a name occurs twice.
   */
  static Optional<JsonDocument> parse(Blob bytes) {
    try {
      CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.bytes()));
      try (JsonParser in = Literal.JSON.createParser(text.array(), 0, text.length())) {
        if (in.nextToken() == null) return Optional.empty();
        JsonDocument document = read(in, text.array());
        return in.nextToken() == null ? Optional.of(document) : Optional.empty();
      }
    } catch (IOException invalid) {
      return Optional.empty();
    }
  }

  /** The result of a merge patch. It is not deeper than the deeper of both. */
  default JsonDocument patched(JsonDocument patch) {
    if (!(patch instanceof Members changes)) return patch;
    Map<String, JsonDocument> result =
        new LinkedHashMap<>(this instanceof Members own ? own.byName() : Map.of());
    changes
        .byName()
        .forEach((name, change) -> {
          if (change.equals(Literal.NULL)) result.remove(name);
          else result.put(name, result.getOrDefault(name, Literal.NULL).patched(change));
        });
    return new Members(result);
  }

  /** The text in UTF-8, without spaces between members. */
  default Blob encoded() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = Literal.JSON.createGenerator(bytes)) {
      writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Blob.wrap(bytes.toByteArray());
  }

  private void writeTo(JsonGenerator out) throws IOException {
    if (this instanceof Members members) {
      out.writeStartObject();
      for (Map.Entry<String, JsonDocument> each : members.byName().entrySet()) {
        out.writeFieldName(each.getKey());
        each.getValue().writeTo(out);
      }
      out.writeEndObject();
    } else {
      out.writeRawValue(((Literal) this).text());
    }
  }

  private static JsonDocument read(JsonParser in, char[] text) throws IOException {
    if (in.currentToken() != JsonToken.START_OBJECT) {
      int begin = (int) in.currentTokenLocation().getCharOffset();
      in.skipChildren().finishToken();
      int end = (int) in.currentLocation().getCharOffset();
      return new Literal(new String(text, begin, end - begin).strip());
    }
    Map<String, JsonDocument> members = new LinkedHashMap<>();
    while (in.nextToken() == JsonToken.FIELD_NAME) {
      String name = in.currentName();
      in.nextToken();
      if (members.put(name, read(in, text)) != null)
        throw new JsonParseException(in, "a name occurs twice");
    }
    return new Members(members);
  }
}
