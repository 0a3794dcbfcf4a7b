package io.gramme.core.codec;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads what {@link ByteWriter} wrote. Each method returns a value or throws {@link
 * MalformedBytesException}, whatever the bytes are. Not thread-safe.
 */
public final class ByteReader {

  private final ByteBuffer in;

  private ByteReader(ByteBuffer in) {
    this.in = in;
  }

  public static ByteReader of(byte[] bytes) {
    return new ByteReader(ByteBuffer.wrap(bytes));
  }

  /** Reads from the buffer's position and advances it. */
  public static ByteReader of(ByteBuffer buffer) {
    return new ByteReader(buffer);
  }

  public int readByte() {
    need(1);
    return in.get() & 0xFF;
  }

  public boolean readBoolean() {
    int value = readByte();
    if (value > 1) throw new MalformedBytesException("invalid boolean " + value);
    return value == 1;
  }

  public long readLong() {
    need(8);
    long value = in.getLong();
    return in.order() == ByteOrder.BIG_ENDIAN ? value : Long.reverseBytes(value);
  }

  public int readInt() {
    need(4);
    int value = in.getInt();
    return in.order() == ByteOrder.BIG_ENDIAN ? value : Integer.reverseBytes(value);
  }

  /** A reader of the bytes that {@link ByteWriter#writeSection} wrote. This one skips them. */
  public ByteReader readSection() {
    int length = readInt();
    if (length < 0) throw new MalformedBytesException("invalid length " + length);
    need(length);
    ByteBuffer section = in.slice(in.position(), length);
    in.position(in.position() + length);
    return new ByteReader(section);
  }

  public long readVarLong() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = readByte();
      value |= (long) (next & 0x7F) << shift;
      if (next < 0x80) return value;
    }
    throw new MalformedBytesException("number of more than ten bytes");
  }

  /** Reads an {@code int} of at least 0 that {@link ByteWriter#writeVarLong} wrote. */
  public int readVarInt() {
    long number = readVarLong();
    if (number < 0 || number > Integer.MAX_VALUE)
      throw new MalformedBytesException("invalid number " + number);
    return (int) number;
  }

  /**
   * Reads the number of elements that follow.
   *
   * @param minBytesEach smallest size of an element. A count that the remaining bytes cannot
   *     contain is rejected before any memory is allocated
   */
  public int readCount(int minBytesEach) {
    long count = readVarLong();
    if (count < 0 || count > in.remaining() / Math.max(1, minBytesEach))
      throw new MalformedBytesException(
          "invalid count " + count + " with " + in.remaining() + " bytes left");
    return (int) count;
  }

  public Blob readBlob() {
    int size = readCount(1);
    if (size == 0) return Blob.EMPTY;
    byte[] bytes = new byte[size];
    in.get(bytes);
    return Blob.wrap(bytes);
  }

  public String readText() {
    byte[] bytes = new byte[readCount(1)];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  public <E extends Enum<E>> E readEnum(E[] constants) {
    int ordinal = readByte();
    if (ordinal >= constants.length)
      throw new MalformedBytesException(
          "unknown constant %d of %d; a later version may have written it"
              .formatted(ordinal, constants.length));
    return constants[ordinal];
  }

  public NodeId readNode() {
    try {
      return new NodeId(readText());
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }

  public Key readKey() {
    try {
      return new Key(new Bucket(readText(), readBlob()), readBlob());
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }

  /** The list grows with the elements that were read, so a damaged count allocates no memory. */
  public <T> List<T> readList(Function<ByteReader, T> element) {
    List<T> elements = new ArrayList<>();
    for (int left = readCount(1); left > 0; left--) elements.add(element.apply(this));
    return elements;
  }

  /** Reads all remaining bytes. */
  public Blob readRest() {
    byte[] bytes = new byte[in.remaining()];
    in.get(bytes);
    return Blob.wrap(bytes);
  }

  /** Whether no bytes remain. */
  public boolean isAtEnd() {
    return !in.hasRemaining();
  }

  /** Rejects remaining bytes. */
  public void expectEnd() {
    if (in.hasRemaining())
      throw new MalformedBytesException(in.remaining() + " unexpected bytes at the end");
  }

  private void need(int bytes) {
    if (in.remaining() < bytes)
      throw new MalformedBytesException(
          "truncated bytes: " + bytes + " needed, " + in.remaining() + " left");
  }
}
