package io.gramme.core.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The equal partitions of the key space (Dynamo §6.2, strategy 3). The partition of a key is the
 * first bits of the MD5 of its bucket type, bucket and name.
 *
 * <p>The hash of a key must never change, because stores on disk use it. If the count doubles,
 * partition p becomes 2p and 2p+1.
 *
 * @param count number of partitions: a power of two from 1 to {@link #MAX_COUNT}
 */
public record Partitions(int count) {

  /** The maximum number of partitions. */
  public static final int MAX_COUNT = 65_536;

  private static final ThreadLocal<MessageDigest> MD5 = ThreadLocal.withInitial(Partitions::md5);

  /** Rejects a count that is not a power of two from 1 to {@link #MAX_COUNT}. */
  public Partitions {
    if (count < 1 || count > MAX_COUNT || Integer.bitCount(count) != 1)
      throw new IllegalArgumentException(
          "a ring has a power of two of partitions from 1 to " + MAX_COUNT + ", not " + count);
  }

  /** The partition of a key, 0 to {@code count - 1}. */
  public int of(Key key) {
    byte[] digest = hash(key);
    int top = (digest[0] & 0xFF) << 16 | (digest[1] & 0xFF) << 8 | digest[2] & 0xFF;
    return top >>> 24 - Integer.numberOfTrailingZeros(count);
  }

  /** Hashes the lengths first, so that ("ab", "c") and ("a", "bc") are different keys. */
  private static byte[] hash(Key key) {
    byte[] type = key.bucket().type().getBytes(StandardCharsets.US_ASCII);
    Blob bucket = key.bucket().name();
    MessageDigest md5 = MD5.get();
    md5.update(lengths(type.length, bucket.size()));
    md5.update(type);
    md5.update(bucket.bytes());
    return md5.digest(key.name().bytes());
  }

  private static byte[] lengths(int type, int bucket) {
    return new byte[] {(byte) type, (byte) (bucket >>> 8), (byte) bucket};
  }

  private static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has MD5", e);
    }
  }
}
