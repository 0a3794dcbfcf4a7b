package io.gramme.http.exchange;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.util.RawValue;
import io.gramme.core.model.Blob;
import io.gramme.documents.EmbeddedJson;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/**
 * A JSON document of limited depth.
 *
 * @param tree maps, lists, texts, numbers and booleans
 */
public record Json(Object tree) {

  static final int MAX_NAME_CHARACTERS = 50_000;
  private static final int MAX_DIGITS = 40;
  private static final int MAX_DEPTH = 32;

  /** Two levels for each nested map, and two for its content. */
  private static final int MAX_OPERATION_DEPTH = 40;

  private static final JsonMapper MAPPER = mapper(MAX_DEPTH);
  private static final JsonMapper OPERATIONS = mapper(MAX_OPERATION_DEPTH);
  private static final ObjectWriter COMPACT = MAPPER.writer();
  private static final ObjectWriter PRETTY = MAPPER.writerWithDefaultPrettyPrinter();
  private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};

  private static JsonMapper mapper(int maxDepth) {
    JsonMapper mapper =
        JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
    mapper
        .getFactory()
        .setStreamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(maxDepth)
                .maxNumberLength(MAX_DIGITS)
                .maxNameLength(MAX_NAME_CHARACTERS)
                .build());
    return mapper;
  }

  /** The document without white space. */
  public Blob bytes() {
    return written(COMPACT);
  }

  /** The document without white space, as the body of a response. */
  public Body body() {
    BodyWriter bytes = new BodyWriter();
    try {
      COMPACT.writeValue(bytes, tree);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the document as JSON", e);
    }
    return bytes.body();
  }

  /** A generator that writes a document step by step. */
  static JsonGenerator generator(OutputStream out) {
    try {
      return MAPPER.createGenerator(out);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write JSON in memory", e);
    }
  }

  /** The document with line breaks and indentation. */
  public Blob prettyBytes() {
    return written(PRETTY);
  }

  private Blob written(ObjectWriter writer) {
    try {
      return Blob.wrap(writer.writeValueAsBytes(tree));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("cannot write the document as JSON", e);
    }
  }

  /** A stored text as a part of a document. Empty unless {@link EmbeddedJson} accepts it. */
  public static Optional<Object> embedded(String text) {
    return EmbeddedJson.accepts(text) ? Optional.of(new RawValue(text)) : Optional.empty();
  }

  /** Parses an object. Empty if the bytes are not a JSON object, or are nested too deeply. */
  public static Optional<Map<String, Object>> object(Blob bytes) {
    try {
      return Optional.ofNullable(MAPPER.readValue(bytes.bytes(), OBJECT));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Parses an operation from a client: any JSON value.
   *
   * @throws IllegalArgumentException if the bytes are not JSON, have duplicate names, or exceed a
   *     limit; the message names cause, line and column, and repeats no content
   */
  public static Object parseOperation(Blob bytes) {
    return parse(bytes, OPERATIONS);
  }

  /**
   * Parses an object from a client. Empty if the bytes are another JSON value.
   *
   * @throws IllegalArgumentException as {@link #parseOperation} does
   */
  @SuppressWarnings("unchecked") // The names of a JSON object are texts.
  public static Optional<Map<String, Object>> parseStrictly(Blob bytes) {
    return parse(bytes, MAPPER) instanceof Map<?, ?> object
        ? Optional.of((Map<String, Object>) object)
        : Optional.empty();
  }

  private static Object parse(Blob bytes, JsonMapper mapper) {
    return new StrictJson(JsonText.decode(bytes.bytes()), mapper).value();
  }
}
