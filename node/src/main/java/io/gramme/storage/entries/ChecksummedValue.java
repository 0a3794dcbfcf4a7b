package io.gramme.storage.entries;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The value of an entry with a CRC-32C of its key and content. If the engine returns other bytes,
 * or the value of another key, reading fails.
 *
 * @param expectedBytes the estimated size of the content, in bytes
 * @param content writes the content directly into the final buffer, which avoids a copy
 */
public record ChecksummedValue(int expectedBytes, Consumer<ByteWriter> content) {

  private static final int CHECKSUM_BYTES = Integer.BYTES;

  /** Above this size, a second pass costs less than a copy. */
  private static final int LARGE_BYTES = 64 << 10;

  /** The value of an entry whose key contains all information. */
  public static final ChecksummedValue NOTHING = new ChecksummedValue(0, out -> {});

  public static ChecksummedValue ofLong(long value) {
    return new ChecksummedValue(Long.BYTES, out -> out.writeLong(value));
  }

  /** The change that stores this value under a key. */
  public EntryChange.Put under(byte[] key) {
    byte[] stored = withoutChecksum();
    ByteBuffer.wrap(stored).putInt(checksum(key, stored));
    return new EntryChange.Put(key, stored);
  }

  private byte[] withoutChecksum() {
    if (expectedBytes > LARGE_BYTES)
      return ByteWriter.bytesOf(out -> content.accept(out.writeInt(0)));
    ByteWriter out = ByteWriter.growing(CHECKSUM_BYTES + expectedBytes).writeInt(0);
    content.accept(out);
    return out.toByteArray();
  }

  /**
   * Reads the content of a value that {@link #under} stored.
   *
   * @throws StoreDamagedException if the checksum does not match the key and the content
   */
  public static ByteReader read(byte[] key, byte[] stored) {
    try {
      ByteReader in = ByteReader.of(stored);
      if (in.readInt() != checksum(key, stored))
        throw new StoreDamagedException("the checksum does not match");
      return in;
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(e.getMessage(), e);
    }
  }

  /** Reads a value of {@link #ofLong}; see {@link #read}. */
  public static long readLong(byte[] key, byte[] stored) {
    ByteReader in = read(key, stored);
    try {
      long value = in.readLong();
      in.expectEnd();
      return value;
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(e.getMessage(), e);
    }
  }

  private static int checksum(byte[] key, byte[] stored) {
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(stored, CHECKSUM_BYTES, stored.length - CHECKSUM_BYTES);
    return (int) crc.getValue();
  }
}
