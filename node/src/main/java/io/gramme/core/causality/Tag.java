package io.gramme.core.causality;

import io.gramme.core.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;

/**
 * A short identifier of letters and digits: the entity tag of one or several versions, or a new
 * random key.
 *
 * @param text the identifier in base 62, at most 27 characters
 */
public record Tag(String text) {

  private static final String DIGITS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  private static final int RANDOM_BYTES = 20;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** The tag of one version. It is computed from the dot, so that it is equal on all replicas. */
  public static Tag of(Dot dot) {
    return base62(ByteWriter.growing(16).writeLong(dot.writerId()).writeLong(dot.counter()));
  }

  /** The tag of all siblings: a digest of their version vector. */
  public static Tag of(VersionVector clock) {
    ByteWriter out = ByteWriter.growing(64);
    clock.writeTo(out);
    try {
      return base62(MessageDigest.getInstance("MD5").digest(out.toByteArray()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime has no MD5", e);
    }
  }

  /** The tag of a key with at least one version. */
  public static Tag of(Siblings shown, Context context) {
    return shown.size() == 1 ? of(shown.versions().get(0).dot()) : of(context.seen());
  }

  /** A random identifier of 160 bits, which is unique and cannot be guessed. */
  public static Tag random() {
    byte[] bytes = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(bytes);
    return base62(bytes);
  }

  /** The tag in the format of an ETag header. */
  public String quoted() {
    return '"' + text + '"';
  }

  private static Tag base62(ByteWriter bytes) {
    return base62(bytes.toByteArray());
  }

  /**
   * Divides an array of integers in place. Every read needs a tag, and {@code BigInteger} would
   * allocate a new number for each digit.
   */
  private static Tag base62(byte[] bytes) {
    int[] rest = new int[bytes.length / Integer.BYTES];
    ByteBuffer.wrap(bytes).asIntBuffer().get(rest);
    StringBuilder digits = new StringBuilder();
    int first = 0;
    do {
      long carried = 0;
      for (int i = first; i < rest.length; i++) {
        long part = carried << Integer.SIZE | Integer.toUnsignedLong(rest[i]);
        rest[i] = (int) (part / DIGITS.length());
        carried = part % DIGITS.length();
      }
      digits.append(DIGITS.charAt((int) carried));
      while (first < rest.length && rest[first] == 0) first++;
    } while (first < rest.length);
    return new Tag(digits.reverse().toString());
  }
}
