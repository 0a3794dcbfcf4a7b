package io.gramme.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The name of a bucket or a key: 1 to {@link #MAX_BYTES} bytes. Immutable.
 *
 * <p>Most names are text. Methods with a {@code String} parameter use its UTF-8 bytes.
 */
public final class Name {

  /** The highest number of bytes of a name. */
  public static final int MAX_BYTES = 4096;

  private final byte[] bytes;

  private Name(byte[] bytes) {
    if (bytes.length == 0 || bytes.length > MAX_BYTES)
      throw new IllegalArgumentException(
          "a name has 1 to " + MAX_BYTES + " bytes, not " + bytes.length);
    this.bytes = bytes;
  }

  /**
   * A name with the UTF-8 bytes of a text.
   *
   * @throws IllegalArgumentException if the text is empty or longer than {@link #MAX_BYTES}
   */
  public static Name of(String text) {
    return new Name(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * A name with these bytes.
   *
   * @throws IllegalArgumentException if there are none or more than {@link #MAX_BYTES}
   */
  public static Name ofBytes(byte[] bytes) {
    return new Name(bytes.clone());
  }

  /** A copy of the bytes. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /** The number of bytes. */
  public int size() {
    return bytes.length;
  }

  /** The bytes as UTF-8 text. */
  public String text() {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** The name as one part of a URL path. */
  String encoded() {
    return FormEncoding.encode(bytes);
  }

  /**
   * Decodes the result of {@link #encoded}.
   *
   * @throws IllegalArgumentException if the text is truncated or not a valid name
   */
  static Name decode(String encoded) {
    return new Name(FormEncoding.decode(encoded));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Name name && Arrays.equals(bytes, name.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return text();
  }
}
