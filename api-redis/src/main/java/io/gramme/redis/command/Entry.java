package io.gramme.redis.command;

import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A view of one of the {@link Entries}: a name, in a hash followed by its value. Each has its
 * length before it, as {@link ByteWriter#writeBlob} writes it. Only {@link #moveTo} changes it.
 */
final class Entry {

  private static final int MAX_LENGTH_BITS = 28;

  private final boolean hasValue;
  private final byte[] bytes;
  private int start;
  private int name;
  private int nameEnd;
  private int value;
  private int end;

  /** A view without a position. */
  Entry(ValueType type, byte[] bytes) {
    this.hasValue = type != ValueType.SET;
    this.bytes = bytes;
  }

  /** The entry at an offset at which one begins. */
  static Entry at(ValueType type, byte[] bytes, int offset) {
    Entry entry = new Entry(type, bytes);
    entry.moveTo(offset);
    return entry;
  }

  static Entry of(ValueType type, Blob name, Blob value) {
    ByteWriter out = ByteWriter.growing(name.size() + value.size() + 2 * Integer.BYTES);
    out.writeBlob(name);
    if (type != ValueType.SET) out.writeBlob(value);
    return at(type, out.toByteArray(), 0);
  }

  /** Returns false at the end of the bytes, and at an entry that is cut off. */
  boolean moveTo(int offset) {
    start = offset;
    end = offset;
    if (!readPart()) return false;
    name = value;
    nameEnd = end;
    value = end;
    return !hasValue || readPart();
  }

  private boolean readPart() {
    int length = 0;
    for (int shift = 0; shift < MAX_LENGTH_BITS && end < bytes.length; shift += 7) {
      byte next = bytes[end++];
      length |= (next & 0x7F) << shift;
      if (next < 0) continue;
      value = end;
      end += length;
      return end <= bytes.length;
    }
    return false;
  }

  /** The size with the lengths. */
  int bytes() {
    return end - start;
  }

  Blob name() {
    return Blob.wrap(Arrays.copyOfRange(bytes, name, nameEnd));
  }

  /** Empty in a set. */
  Blob value() {
    return valueUpTo(end - value);
  }

  /** The first bytes of the value. */
  Blob valueUpTo(int maxBytes) {
    return Blob.wrap(Arrays.copyOfRange(bytes, value, Math.min(end, value + maxBytes)));
  }

  /** NaN if the value is no score. */
  double score() {
    return end - value == Double.BYTES ? ByteBuffer.wrap(bytes).getDouble(value) : Double.NaN;
  }

  int compareName(Blob other) {
    return Arrays.compareUnsigned(bytes, name, nameEnd, other.bytes(), 0, other.size());
  }

  boolean precedes(Entry other) {
    return Arrays.compareUnsigned(bytes, name, nameEnd, other.bytes, other.name, other.nameEnd) < 0;
  }

  /** Writes all entries from this one to a later one in the same bytes. */
  void copyThrough(Entry last, ByteBuffer out) {
    out.put(bytes, start, last.end - start);
  }
}
