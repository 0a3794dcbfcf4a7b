package io.gramme.core.merkle;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
import java.nio.charset.StandardCharsets;

/**
 * The contribution of one key to a hash tree: its position, and a digest of the key and its dots.
 *
 * <p>A dot identifies one version permanently, so the dots represent the siblings. 64 bits suffice,
 * because no client can choose the random writer ids in the dots. Two different leaves have equal
 * hashes once in 2^64 comparisons, and the next write to either leaf ends the collision.
 *
 * @param keyHash the hash of the key, which selects the leaf
 * @param digest the digest of key and dots, 0 if and only if the key has no siblings
 */
public record EntryDigest(long keyHash, long digest) {

  /** The digest of a key without siblings. */
  public static final long ABSENT = 0;

  /**
   * The digest of a key and its siblings (murmur3, Appleby 2011). It is the same on every machine.
   */
  public static EntryDigest of(Key key, Siblings siblings) {
    return new EntryDigest(hash(key), ABSENT).with(siblings);
  }

  /** The digest of the same key with other siblings. */
  public EntryDigest with(Siblings siblings) {
    if (siblings.isEmpty()) return new EntryDigest(keyHash, ABSENT);
    Hasher hasher = Hashing.murmur3_128().newHasher().putLong(keyHash);
    for (Version version : siblings.versions()) {
      hasher.putLong(version.dot().writerId()).putLong(version.dot().counter());
      // Beside a live state other scans may not empty it, so a repair must spread that form.
      if (version.isEmptiedState() && siblings.values().findAny().isPresent())
        hasher.putBoolean(true);
    }
    long hash = hasher.hash().asLong();
    return new EntryDigest(keyHash, hash == ABSENT ? 1 : hash);
  }

  private static long hash(Key key) {
    byte[] type = key.bucket().type().getBytes(StandardCharsets.US_ASCII);
    byte[] bucket = key.bucket().name().bytes();
    return Hashing.murmur3_128()
        .newHasher()
        .putInt(type.length)
        .putBytes(type)
        .putInt(bucket.length)
        .putBytes(bucket)
        .putBytes(key.name().bytes())
        .hash()
        .asLong();
  }
}
