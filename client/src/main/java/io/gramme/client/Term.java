package io.gramme.client;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The bytes by which an index finds a key. In an index whose name ends in {@code _int}, they are
 * the decimal digits of an integer. Immutable.
 */
public final class Term {

  private final byte[] bytes;

  private Term(byte[] bytes) {
    this.bytes = bytes;
  }

  /** A term with the UTF-8 bytes of a text. */
  public static Term of(String text) {
    return new Term(text.getBytes(StandardCharsets.UTF_8));
  }

  /** A term with the digits of an integer. */
  public static Term of(long integer) {
    return of(Long.toString(integer));
  }

  /** A term with the digits of an integer of any size. */
  public static Term of(BigInteger integer) {
    return of(integer.toString());
  }

  /** A term with a decimal number, for an index whose name ends in {@code _num}. */
  public static Term of(BigDecimal number) {
    return of(number.toString());
  }

  /** A term with these bytes. */
  public static Term ofBytes(byte[] bytes) {
    return new Term(bytes.clone());
  }

  /** A copy of the bytes. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /** The bytes as UTF-8 text. */
  public String text() {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /**
   * The term as an integer.
   *
   * @throws NumberFormatException if it is none
   */
  public BigInteger integer() {
    return new BigInteger(text());
  }

  /**
   * The term as a decimal number.
   *
   * @throws NumberFormatException if it is none
   */
  public BigDecimal decimal() {
    return new BigDecimal(text());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Term term && Arrays.equals(bytes, term.bytes);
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
