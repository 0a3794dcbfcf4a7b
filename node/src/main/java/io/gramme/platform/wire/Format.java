package io.gramme.platform.wire;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The bytes of one type of message: an entry of a {@link FormatTable}. Peers depend on the tag and
 * on the order of the fields, so neither changes.
 *
 * @param tag the letter or number that precedes the bytes and selects their reader
 * @param isWritten whether this version sends a message in this format
 * @param <T> the type of tags
 * @param <M> the type of message
 */
public record Format<T, M>(
    T tag,
    Class<M> type,
    Predicate<M> isWritten,
    BiConsumer<M, ByteWriter> writer,
    Function<ByteReader, M> reader) {

  /** The format of all messages of a type. */
  public static <T, M> Format<T, M> format(
      T tag, Class<M> type, BiConsumer<M, ByteWriter> writer, Function<ByteReader, M> reader) {
    return new Format<>(tag, type, message -> true, writer, reader);
  }

  /** A format that only earlier versions send. */
  public static <T, M> Format<T, M> readOnly(T tag, Class<M> type, Function<ByteReader, M> reader) {
    return new Format<>(tag, type, message -> false, (message, out) -> {}, reader);
  }

  /** This format for some messages of its type. The others need another entry. */
  public Format<T, M> onlyIf(Predicate<M> condition) {
    return new Format<>(tag, type, condition, writer, reader);
  }

  boolean writes(Object message) {
    return isWritten.test(type.cast(message));
  }

  void write(Object message, ByteWriter out) {
    writer.accept(type.cast(message), out);
  }
}
