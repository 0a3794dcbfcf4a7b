package io.gramme.core.merkle;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.gramme.core.causality.Pasts;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Key;

/**
 * A key of a leaf with its digest, which replicas exchange.
 *
 * @param digest the {@link EntryDigest#digest} of the key
 */
public record LeafEntry(Key key, long digest) {

  private static final int HASH_BITS = 48;
  private static final long SURPLUS_TAG = 0x7061;

  /**
   * An entry that stands for the {@linkplain Pasts#surplusOf surplus} of a key, and not for its
   * versions. It matches no record, so no replica takes it for a tombstone.
   */
  public static LeafEntry ofSurplus(Key key, VersionVector surplus) {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    for (VersionVector.Entry each : surplus.entries())
      hasher.putLong(each.writerId()).putLong(each.counter());
    long hash = hasher.hash().asLong() >>> (Long.SIZE - HASH_BITS);
    return new LeafEntry(key, (SURPLUS_TAG << HASH_BITS) | hash);
  }

  /** True for each result of {@link #ofSurplus}, and for one in 65,536 other entries. */
  public boolean mayBeSurplus() {
    return digest >>> HASH_BITS == SURPLUS_TAG;
  }

  /** Writes the bytes that replicas exchange. */
  public void writeTo(ByteWriter out) {
    out.writeKey(key).writeLong(digest);
  }

  /** Reads what {@link #writeTo} wrote. */
  public static LeafEntry readFrom(ByteReader in) {
    return new LeafEntry(in.readKey(), in.readLong());
  }
}
