package io.gramme.redis.command;

import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The bytes of a hash or a set: the byte 1, then each name, in a hash followed by its value. Each
 * of these has its length before it, as {@link ByteWriter#writeBlob} writes it. The names ascend as
 * unsigned bytes. A lookup or a change reads the bytes once, and creates no object for the others.
 *
 * <p>A sorted set is a hash whose values are scores: eight bytes of IEEE 754, the highest first.
 */
record Entries(ValueType type, Blob data) {

  private static final byte FORMAT = 1;

  static Entries empty(ValueType type) {
    return new Entries(type, Blob.wrap(new byte[] {FORMAT}));
  }

  boolean isEmpty() {
    return data.size() == 1;
  }

  /** Whether the bytes have the format, and at least one entry. */
  boolean isWellFormed() {
    byte[] bytes = data.bytes();
    if (bytes.length < 2 || bytes[0] != FORMAT) return false;
    Cursor at = new Cursor();
    int from = -1;
    int to = -1;
    while (at.next()) {
      if (from >= 0 && Arrays.compareUnsigned(bytes, from, to, bytes, at.name, at.nameEnd) >= 0)
        return false;
      if (type == ValueType.ZSET && !at.hasScore()) return false;
      from = at.name;
      to = at.nameEnd;
    }
    return at.start == bytes.length;
  }

  int count() {
    int count = 0;
    for (Cursor at = new Cursor(); at.next(); ) count++;
    return count;
  }

  /** Passes each name and its value, which is empty in a set. */
  void forEach(BiConsumer<Blob, Blob> action) {
    for (Cursor at = new Cursor(); at.next(); )
      action.accept(slice(at.name, at.nameEnd), slice(at.value, at.end));
  }

  Optional<Blob> get(Blob name) {
    return Optional.ofNullable(get(List.of(name)).get(name));
  }

  /** The values of those names that exist. */
  Map<Blob, Blob> get(List<Blob> names) {
    Map<Blob, Blob> found = new TreeMap<>();
    Cursor at = new Cursor();
    boolean hasEntry = at.next();
    for (Blob name : new TreeSet<>(names)) {
      while (hasEntry && at.compareTo(name) < 0) hasEntry = at.next();
      if (hasEntry && at.compareTo(name) == 0) found.put(name, slice(at.value, at.end));
    }
    return found;
  }

  /** The entries after changes. A name without a value is removed. */
  Entries with(SortedMap<Blob, Optional<Blob>> changes) {
    ByteWriter out = ByteWriter.growing(data.size() + 64);
    Cursor at = new Cursor();
    boolean hasEntry = at.next();
    int copied = 0;
    for (Map.Entry<Blob, Optional<Blob>> change : changes.entrySet()) {
      while (hasEntry && at.compareTo(change.getKey()) < 0) hasEntry = at.next();
      out.writeRaw(slice(copied, at.start).bytes());
      if (hasEntry && at.compareTo(change.getKey()) == 0) hasEntry = at.next();
      copied = at.start;
      if (change.getValue().isEmpty()) continue;
      out.writeBlob(change.getKey());
      if (type != ValueType.SET) out.writeBlob(change.getValue().get());
    }
    out.writeRaw(slice(copied, data.size()).bytes());
    return new Entries(type, Blob.wrap(out.toByteArray()));
  }

  private Blob slice(int from, int to) {
    return Blob.wrap(Arrays.copyOfRange(data.bytes(), from, to));
  }

  /** The offsets of one entry. After the last one, {@code start} is the end of the bytes. */
  private final class Cursor {

    private static final int MAX_LENGTH_BITS = 28;

    private final byte[] bytes = data.bytes();
    private int start;
    private int name;
    private int nameEnd;
    private int value;
    private int end = 1;

    /** Returns false at the end, and at an entry that is cut off. */
    boolean next() {
      start = end;
      if (!readPart()) return false;
      name = value;
      nameEnd = end;
      value = end;
      return type == ValueType.SET || readPart();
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

    boolean hasScore() {
      return end - value == Double.BYTES && !Double.isNaN(ByteBuffer.wrap(bytes).getDouble(value));
    }

    int compareTo(Blob other) {
      return Arrays.compareUnsigned(bytes, name, nameEnd, other.bytes(), 0, other.size());
    }
  }
}
