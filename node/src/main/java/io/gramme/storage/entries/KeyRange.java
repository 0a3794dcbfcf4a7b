package io.gramme.storage.entries;

import io.gramme.core.model.Blob;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.Predicate;

/** The keys of an engine from {@code from}, inclusive, to {@code to}, exclusive. */
public record KeyRange(Blob from, Blob to) {

  /** All keys of a database. */
  public static final KeyRange ALL =
      new KeyRange(Blob.wrap(new byte[] {0}), Blob.wrap(new byte[] {-1, -1}));

  /** The longest bound that this class creates. Longer keys are rounded outward. */
  private static final int BOUND_BYTES = 64;

  /** A short range that contains a key. The key does not begin with the byte 255. */
  static KeyRange around(byte[] key) {
    if (key.length < BOUND_BYTES)
      return new KeyRange(Blob.wrap(key), Blob.wrap(Arrays.copyOf(key, key.length + 1)));
    BigInteger start = number(key);
    return new KeyRange(bound(start), bound(start.add(BigInteger.ONE)));
  }

  /** The shortest range that contains both. */
  public KeyRange span(KeyRange other) {
    return new KeyRange(
        from.compareTo(other.from) <= 0 ? from : other.from,
        to.compareTo(other.to) >= 0 ? to : other.to);
  }

  /** The rest of this range after its beginning. */
  public KeyRange after(KeyRange beginning) {
    return new KeyRange(beginning.to, to);
  }

  public boolean isEmpty() {
    return from.compareTo(to) >= 0;
  }

  /**
   * The shortest beginning of this range that is large enough, found by bisection; otherwise the
   * whole range. It is never empty, so repeated calls reach the end.
   */
  public KeyRange beginning(Predicate<KeyRange> isLargeEnough) {
    if (!isLargeEnough.test(this)) return this;
    KeyRange shortest = this;
    BigInteger low = number(from.bytes());
    BigInteger high = number(to.bytes());
    while (high.subtract(low).compareTo(BigInteger.ONE) > 0) {
      BigInteger middle = low.add(high).shiftRight(1);
      KeyRange candidate = new KeyRange(from, bound(middle));
      if (isLargeEnough.test(candidate)) {
        shortest = candidate;
        high = middle;
      } else {
        low = middle;
      }
    }
    return shortest;
  }

  private static BigInteger number(byte[] key) {
    return new BigInteger(1, Arrays.copyOf(key, BOUND_BYTES));
  }

  private static Blob bound(BigInteger number) {
    byte[] withLeadingOne = number.setBit(BOUND_BYTES * Byte.SIZE).toByteArray();
    return Blob.wrap(Arrays.copyOfRange(withLeadingOne, 1, withLeadingOne.length));
  }
}
