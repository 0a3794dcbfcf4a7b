package io.gramme.client;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The full name of one value: bucket type, bucket and key.
 *
 * @param type the bucket type; {@code default} if none is specified
 */
record KeyLocation(String type, Name bucket, Name key) {

  /** The highest number of partitions of a ring. */
  static final int MAX_PARTITIONS = 65_536;

  private static final MessageDigest MD5 = newMd5();

  /** The URL path for operations on a convergent data type, encoded. */
  String dataTypePath() {
    return "/types/" + type + "/buckets/" + bucket.encoded() + "/datatypes/" + key.encoded();
  }

  /**
   * The partition of this key in a ring (Dynamo §6.2, strategy 3). It is the top bits of an MD5
   * hash of the type, bucket and key, with the lengths of the first two. Servers use the same rule,
   * and {@code docs/develop/vectors} has examples for both.
   *
   * @param count the number of partitions, a power of two from 1 to {@link #MAX_PARTITIONS}
   */
  int partition(int count) {
    byte[] typeBytes = type.getBytes(StandardCharsets.US_ASCII);
    MessageDigest md5 = md5();
    md5.update(
        new byte[] {(byte) typeBytes.length, (byte) (bucket.size() >>> 8), (byte) bucket.size()});
    md5.update(typeBytes);
    md5.update(bucket.bytes());
    byte[] digest = md5.digest(key.bytes());
    int top = (digest[0] & 0xFF) << 16 | (digest[1] & 0xFF) << 8 | digest[2] & 0xFF;
    return top >>> 24 - Integer.numberOfTrailingZeros(count);
  }

  /** A copy of the digest. Looking up the algorithm takes longer than the hash. */
  private static MessageDigest md5() {
    try {
      return (MessageDigest) MD5.clone();
    } catch (CloneNotSupportedException e) {
      return newMd5();
    }
  }

  private static MessageDigest newMd5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has MD5", e);
    }
  }
}
