package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.storage.entries.EntryKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The key of a record in the engine: partition, kind of entry, bucket type, bucket name, key name.
 * {@link EntryKind} shows it with the other keys.
 *
 * <p>Different keys have different bytes. The bytes sort by partition, type, bucket and key, so the
 * keys of a bucket are adjacent. A type ends with a zero byte, which it cannot contain. In a bucket
 * name, a zero byte is written as 0, 255, and the end as 0, 1. The name of the key needs no end.
 *
 * @param partition from 0
 */
public record StoredKey(int partition, Key key) {

  private static final int ZERO = 0;
  private static final int ESCAPED = 0xFF;
  private static final int END = 1;

  public StoredKey {
    if (partition < 0) throw new IllegalArgumentException("partition " + partition);
  }

  public byte[] toBytes() {
    ByteWriter out = EntryKind.RECORD.begin(partition);
    writeKey(out, key);
    return out.toByteArray();
  }

  /** The lower bound of the records of a partition, inclusive. */
  static byte[] firstOf(int partition) {
    return EntryKind.RECORD.firstOf(partition);
  }

  /** The upper bound of the records of a partition, exclusive. */
  static byte[] endOf(int partition) {
    return EntryKind.RECORD.endOf(partition);
  }

  /** The lower bound of the records of a bucket, inclusive. */
  static byte[] firstOf(int partition, Bucket bucket) {
    ByteWriter out = EntryKind.RECORD.begin(partition);
    writeBucket(out, bucket);
    return out.toByteArray();
  }

  /** The lower bound of the records of a bucket from a name of any length on, inclusive. */
  static byte[] firstOf(int partition, Bucket bucket, Blob name) {
    ByteWriter out = EntryKind.RECORD.begin(partition);
    writeBucket(out, bucket);
    return out.writeRaw(name.bytes()).toByteArray();
  }

  /** The upper bound of the records of a bucket, exclusive. */
  static byte[] endOf(int partition, Bucket bucket) {
    byte[] end = firstOf(partition, bucket);
    end[end.length - 1]++;
    return end;
  }

  /** The lower bound of the records of a bucket type, inclusive. */
  static byte[] firstOf(int partition, String type) {
    ByteWriter out = EntryKind.RECORD.begin(partition);
    writeType(out, type);
    return out.toByteArray();
  }

  /**
   * The upper bound of the records of a bucket type, exclusive. Type names contain no byte that is
   * this small.
   */
  static byte[] endOf(int partition, String type) {
    byte[] end = firstOf(partition, type);
    end[end.length - 1]++;
    return end;
  }

  /** The lower bound of the keys after this one. */
  byte[] next() {
    byte[] bytes = toBytes();
    return Arrays.copyOf(bytes, bytes.length + 1);
  }

  /**
   * Reads a key that {@link #toBytes} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  static StoredKey fromBytes(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    return new StoredKey(EntryKind.RECORD.readPartition(in), readKey(in));
  }

  /**
   * Writes a key at the end of an entry's key, so that the entries sort by type, bucket and name.
   */
  static void writeKey(ByteWriter out, Key key) {
    writeBucket(out, key.bucket());
    out.writeRaw(key.name().bytes());
  }

  /**
   * Reads a key that {@link #writeKey} wrote, to the end.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  static Key readKey(ByteReader in) {
    try {
      return new Key(readBucket(in), in.readRest());
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("a stored key with " + e.getMessage());
    }
  }

  static void writeBucket(ByteWriter out, Bucket bucket) {
    writeType(out, bucket.type());
    writeName(out, bucket.name());
  }

  static void writeType(ByteWriter out, String type) {
    out.writeRaw(type.getBytes(StandardCharsets.US_ASCII)).writeByte(ZERO);
  }

  /**
   * Reads a bucket that {@link #writeBucket} wrote.
   *
   * @throws IllegalArgumentException if its type or its name is invalid
   */
  static Bucket readBucket(ByteReader in) {
    return new Bucket(new String(readType(in).bytes(), StandardCharsets.US_ASCII), readName(in));
  }

  /** Writes any bytes and their end, so that the entries sort by them first. */
  static void writeName(ByteWriter out, Blob name) {
    for (byte each : name.bytes()) {
      out.writeByte(each);
      if (each == ZERO) out.writeByte(ESCAPED);
    }
    out.writeByte(ZERO).writeByte(END);
  }

  private static Blob readType(ByteReader in) {
    ByteWriter type = ByteWriter.growing(16);
    for (int next = in.readByte(); next != ZERO; next = in.readByte()) type.writeByte(next);
    return Blob.wrap(type.toByteArray());
  }

  static Blob readName(ByteReader in) {
    ByteWriter name = ByteWriter.growing(32);
    while (true) {
      int next = in.readByte();
      if (next == ZERO) {
        int escape = in.readByte();
        if (escape == END) return Blob.wrap(name.toByteArray());
        if (escape != ESCAPED)
          throw new MalformedBytesException("an unknown escape after a zero byte");
      }
      name.writeByte(next);
    }
  }
}
