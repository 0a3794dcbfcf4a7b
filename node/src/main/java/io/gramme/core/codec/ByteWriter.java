package io.gramme.core.codec;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * Writes numbers, texts, keys and lists into a buffer, in big-endian order whatever the buffer's
 * own order is.
 *
 * <p>It grows its own buffer, or fills a given one and throws {@link
 * java.nio.BufferOverflowException} at its end. Not thread-safe.
 */
public final class ByteWriter {

  private final boolean growable;
  private ByteBuffer out;

  /** Whether it only counts the bytes of arrays, for {@link #sizeOf}. */
  private boolean isMeasuring;

  private long countedBytes;

  private ByteWriter(ByteBuffer out, boolean growable) {
    this.out = out;
    this.growable = growable;
  }

  /**
   * A writer with its own growing buffer.
   *
   * @param expectedBytes initial capacity
   */
  public static ByteWriter growing(int expectedBytes) {
    return new ByteWriter(ByteBuffer.allocate(Math.max(16, expectedBytes)), true);
  }

  /** A writer that fills {@code target} from its position. */
  public static ByteWriter into(ByteBuffer target) {
    return new ByteWriter(target, false);
  }

  /** The number of bytes that {@code content} writes. It copies no blob. */
  public static long sizeOf(Consumer<ByteWriter> content) {
    ByteWriter measuring = growing(128);
    measuring.isMeasuring = true;
    content.accept(measuring);
    return measuring.size() + measuring.countedBytes;
  }

  /**
   * The bytes that {@code content} writes. It runs twice, and needs the memory of its result only,
   * where a growing writer can need four times as much.
   */
  public static byte[] bytesOf(Consumer<ByteWriter> content) {
    byte[] bytes = new byte[Math.toIntExact(sizeOf(content))];
    content.accept(into(ByteBuffer.wrap(bytes)));
    return bytes;
  }

  public ByteWriter writeByte(int value) {
    reserve(1);
    out.put((byte) value);
    return this;
  }

  public ByteWriter writeBoolean(boolean value) {
    return writeByte(value ? 1 : 0);
  }

  /** Writes eight bytes, the most significant first. */
  public ByteWriter writeLong(long value) {
    reserve(8);
    out.putLong(out.order() == ByteOrder.BIG_ENDIAN ? value : Long.reverseBytes(value));
    return this;
  }

  /** Writes four bytes, the most significant first. */
  public ByteWriter writeInt(int value) {
    reserve(4);
    out.putInt(bigEndian(value));
    return this;
  }

  private int bigEndian(int value) {
    return out.order() == ByteOrder.BIG_ENDIAN ? value : Integer.reverseBytes(value);
  }

  /** Writes the length of what {@code content} writes to this writer, and then that. */
  public ByteWriter writeSection(Runnable content) {
    int start = writeInt(0).out.position();
    content.run();
    out.putInt(start - Integer.BYTES, bigEndian(out.position() - start));
    return this;
  }

  /**
   * Writes one to ten bytes with seven bits each, the least significant first. It is compact for
   * small non-negative numbers.
   */
  public ByteWriter writeVarLong(long value) {
    reserve(10);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      out.put((byte) (rest & 0x7F | 0x80));
      rest >>>= 7;
    }
    out.put((byte) rest);
    return this;
  }

  /** Writes the bytes without their length. */
  public ByteWriter writeRaw(byte[] bytes) {
    if (isMeasuring) {
      countedBytes += bytes.length;
      return this;
    }
    reserve(bytes.length);
    out.put(bytes);
    return this;
  }

  /** Writes the length and the bytes. */
  public ByteWriter writeBlob(Blob blob) {
    return writeVarLong(blob.size()).writeRaw(blob.bytes());
  }

  /** Writes the length in bytes and the text in UTF-8. */
  public ByteWriter writeText(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return writeVarLong(bytes.length).writeRaw(bytes);
  }

  /** Writes the ordinal in one byte, so the order of the constants must not change. */
  public ByteWriter writeEnum(Enum<?> constant) {
    return writeByte(constant.ordinal());
  }

  public ByteWriter writeNode(NodeId node) {
    return writeText(node.value());
  }

  /** Writes bucket type, bucket and name. */
  public ByteWriter writeKey(Key key) {
    return writeText(key.bucket().type()).writeBlob(key.bucket().name()).writeBlob(key.name());
  }

  /**
   * Writes the number of elements, and then each.
   *
   * @param element writes one element to this writer, in at least one byte
   */
  public <T> ByteWriter writeList(Collection<T> elements, Consumer<T> element) {
    writeVarLong(elements.size());
    elements.forEach(element);
    return this;
  }

  /** The number of bytes written to a growing writer. */
  public int size() {
    if (!growable) throw new IllegalStateException("only a growing writer has a size");
    return out.position();
  }

  /** A copy of the bytes written to a growing writer. */
  public byte[] toByteArray() {
    byte[] written = new byte[size()];
    out.flip();
    out.get(written);
    out.limit(out.capacity());
    return written;
  }

  private void reserve(int bytes) {
    if (!growable || out.remaining() >= bytes) return;
    int capacity = Math.max(out.capacity() * 2, out.position() + bytes);
    ByteBuffer larger = ByteBuffer.allocate(capacity);
    out.flip();
    larger.put(out);
    out = larger;
  }
}
