package io.gramme.storage.engine;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.MalformedBytesException;
import java.nio.ByteBuffer;

/**
 * Decompresses Snappy's format (google/snappy, format_description.txt). The native LevelDB uses it
 * for the tables of journals.
 */
final class Snappy {

  private static final int MAX_BYTES = 1 << 28;
  private static final int LITERAL = 0;
  private static final int COPY_OF_ONE_BYTE = 1;
  private static final int COPY_OF_TWO_BYTES = 2;

  private final ByteReader in;
  private final byte[] out;
  private int length;

  private Snappy(ByteReader in, byte[] out) {
    this.in = in;
    this.out = out;
  }

  /**
   * The decompressed bytes.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  static byte[] decompressed(ByteBuffer compressed) {
    ByteReader in = ByteReader.of(compressed);
    long bytes = in.readVarLong();
    if (bytes < 0 || bytes > MAX_BYTES)
      throw new MalformedBytesException("a compressed block of " + bytes + " bytes");
    Snappy snappy = new Snappy(in, new byte[(int) bytes]);
    while (!in.isAtEnd()) snappy.readElement(in.readByte());
    if (snappy.length != bytes) throw new MalformedBytesException("a compressed block that is cut");
    return snappy.out;
  }

  private void readElement(int tag) {
    int count = (tag >>> 2) + 1;
    switch (tag & 3) {
      case LITERAL -> literal(count > 60 ? littleEndian(count - 60) + 1 : count);
      case COPY_OF_ONE_BYTE -> copy((tag >>> 2 & 7) + 4, (tag >>> 5) << 8 | in.readByte());
      case COPY_OF_TWO_BYTES -> copy(count, littleEndian(2));
      default -> copy(count, littleEndian(4));
    }
  }

  private int littleEndian(int bytes) {
    int value = 0;
    for (int i = 0; i < bytes; i++) value |= in.readByte() << 8 * i;
    return value;
  }

  private void literal(int count) {
    requireRoom(count);
    for (int i = 0; i < count; i++) out[length++] = (byte) in.readByte();
  }

  /** Source and target may overlap, which repeats the source. */
  private void copy(int count, int distance) {
    requireRoom(count);
    if (distance < 1 || distance > length)
      throw new MalformedBytesException("a copy from " + distance + " bytes before");
    for (int i = 0; i < count; i++, length++) out[length] = out[length - distance];
  }

  private void requireRoom(int count) {
    if (count < 0 || count > out.length - length)
      throw new MalformedBytesException("a compressed block longer than it says");
  }
}
