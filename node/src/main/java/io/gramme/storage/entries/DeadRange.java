package io.gramme.storage.entries;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;

/**
 * Deleted or replaced entries that may still occupy the disk. They share a <i>section</i>, the
 * first bytes of their keys: the partition and the kind of entry, or the start of a hint's target.
 *
 * @param keys a range that contains all of them
 * @param bytes their size before compression
 */
public record DeadRange(KeyRange keys, long bytes) {

  public static final int SECTION_BYTES = 5;

  DeadRange plus(DeadRange other) {
    return new DeadRange(keys.span(other.keys), bytes + other.bytes);
  }

  void writeTo(ByteWriter out) {
    out.writeBlob(keys.from()).writeBlob(keys.to()).writeVarLong(bytes);
  }

  static DeadRange readFrom(ByteReader in) {
    Blob from = in.readBlob();
    return new DeadRange(new KeyRange(from, in.readBlob()), in.readVarLong());
  }
}
