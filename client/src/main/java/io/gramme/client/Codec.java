package io.gramme.client;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;

/**
 * Converts the values of one type to bytes and back. Implementations are thread-safe.
 *
 * @param <T> the type of the values
 */
public interface Codec<T> {

  /** The media type of stored values. */
  String contentType();

  /**
   * Encodes a value.
   *
   * @throws IOException if the value cannot be encoded
   */
  byte[] encode(T value) throws IOException;

  /**
   * Decodes a value.
   *
   * @throws IOException if the bytes are not a valid value
   */
  T decode(byte[] bytes) throws IOException;

  /** Text in UTF-8, stored as {@code text/plain; charset=utf-8}. */
  static Codec<String> text() {
    return new TextCodec();
  }

  /** Unchanged bytes, stored as {@code application/octet-stream}. */
  static Codec<byte[]> bytes() {
    return new BytesCodec();
  }

  /**
   * JSON for a class or record. Fields may have the types of {@code java.time}, which become ISO
   * 8601 texts, and {@link java.util.Optional}. A read ignores fields that the class lacks. {@link
   * Bucket#update(Name, Object, java.util.function.UnaryOperator)} keeps them, and a {@code put}
   * replaces the whole document.
   */
  static <T> Codec<T> json(Class<T> type) {
    return JsonCodec.of(type);
  }

  /** JSON for a generic type: {@code Codec.json(new TypeReference<List<String>>() {})}. */
  static <T> Codec<T> json(TypeReference<T> type) {
    return JsonCodec.of(type.getType());
  }

  /** JSON with your own mapper and its settings. */
  static <T> Codec<T> json(ObjectMapper mapper, Class<T> type) {
    return new JsonCodec<>(mapper, mapper.constructType(type));
  }
}
