package io.gramme.core.merkle;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Key;

/**
 * A key of a leaf with its digest, which replicas exchange.
 *
 * @param digest the {@link EntryDigest#digest} of the key
 */
public record LeafEntry(Key key, long digest) {

  /** Writes the bytes that replicas exchange. */
  public void writeTo(ByteWriter out) {
    out.writeKey(key).writeLong(digest);
  }

  /** Reads what {@link #writeTo} wrote. */
  public static LeafEntry readFrom(ByteReader in) {
    return new LeafEntry(in.readKey(), in.readLong());
  }
}
