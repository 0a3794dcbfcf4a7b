package io.gramme.platform.wire;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The bytes of one type of message: an entry of a {@link FormatTable}. Peers depend on the tag and
 * on the order of the fields, so neither changes.
 *
 * @param tag the letter or number that precedes the bytes and selects their reader
 * @param <T> the type of tags
 * @param <M> the type of message
 */
public record Format<T, M>(
    T tag, Class<M> type, BiConsumer<M, ByteWriter> writer, Function<ByteReader, M> reader) {

  /** The format of the messages of a type. */
  public static <T, M> Format<T, M> format(
      T tag, Class<M> type, BiConsumer<M, ByteWriter> writer, Function<ByteReader, M> reader) {
    return new Format<>(tag, type, writer, reader);
  }

  void write(Object message, ByteWriter out) {
    writer.accept(type.cast(message), out);
  }
}
