package io.gramme.core.model;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Immutable bytes, compared by content and ordered as unsigned bytes.
 *
 * <p>The array is shared, not copied, so that values move from disk to socket without a copy.
 * Callers must not change an array after they pass it to {@link #wrap} or receive it from {@link
 * #bytes}.
 */
public final class Blob implements Comparable<Blob> {

  public static final Blob EMPTY = new Blob(new byte[0]);

  private final byte[] bytes;

  private Blob(byte[] bytes) {
    this.bytes = bytes;
  }

  /** A blob that shares {@code bytes}. The caller must not change them. */
  public static Blob wrap(byte[] bytes) {
    return bytes.length == 0 ? EMPTY : new Blob(bytes);
  }

  /** The UTF-8 bytes of a text. */
  public static Blob utf8(String text) {
    return wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The shared bytes. The caller must not change them. */
  public byte[] bytes() {
    return bytes;
  }

  /** The number of bytes. */
  public int size() {
    return bytes.length;
  }

  /**
   * The bytes decoded as UTF-8, with U+FFFD for invalid parts. Use it for logs and pages, not for
   * keys.
   */
  public String text() {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** The lowest bytes above these. */
  public Blob successor() {
    return new Blob(Arrays.copyOf(bytes, bytes.length + 1));
  }

  @Override
  public int compareTo(Blob other) {
    return Arrays.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Blob blob && Arrays.equals(bytes, blob.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return bytes.length <= 64 ? "Blob[" + printable() + "]" : "Blob[" + bytes.length + " bytes]";
  }

  private String printable() {
    for (byte b : bytes) if (b < 0x20 || b == 0x7f) return HexFormat.of().formatHex(bytes);
    return text();
  }
}
