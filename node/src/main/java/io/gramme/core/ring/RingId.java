package io.gramme.core.ring;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.model.Excerpt;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The id of a ring version, a hash of its content. Equal versions have equal ids.
 *
 * @param hex 128 bits of SHA-256 in 32 lower-case hexadecimal digits
 */
public record RingId(String hex) implements Comparable<RingId> {

  /** The parent of the first version. */
  public static final RingId NONE = new RingId("0".repeat(32));

  private static final int BYTES = 16;

  /** Rejects any text but 32 lower-case hexadecimal digits. */
  public RingId {
    if (!hex.matches("[0-9a-f]{32}"))
      throw new IllegalArgumentException(
          "'"
              + new Excerpt(hex)
              + "' is not the id of a ring version; it has 32 lower-case hexadecimal digits");
  }

  public static RingId ofContent(byte[] content) {
    try {
      return ofBytes(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  static RingId ofBytes(byte[] bytes) {
    return new RingId(HexFormat.of().formatHex(Arrays.copyOf(bytes, BYTES)));
  }

  static RingId readFrom(ByteReader in) {
    byte[] bytes = new byte[BYTES];
    for (int i = 0; i < BYTES; i++) bytes[i] = (byte) in.readByte();
    return ofBytes(bytes);
  }

  public byte[] bytes() {
    return HexFormat.of().parseHex(hex);
  }

  @Override
  public int compareTo(RingId other) {
    return hex.compareTo(other.hex);
  }

  /** The first eight digits, for logs. */
  @Override
  public String toString() {
    return hex.substring(0, 8);
  }
}
