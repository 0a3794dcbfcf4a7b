package io.gramme.core.merkle;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;

/**
 * The <i>place</i> of a key: the upper bits of its hash in the trees. It orders the keys of a
 * partition in the same way on every node, and for all time. Keys can share a place.
 */
public final class HashPlace {

  /** With the 16 bits of a partition, a place still fits into a double. */
  public static final int BITS = 36;

  /** The number after the last place. */
  public static final long END = 1L << BITS;

  private HashPlace() {}

  public static long of(Key key) {
    return ofHash(EntryDigest.of(key, Siblings.NONE).keyHash());
  }

  public static long ofHash(long keyHash) {
    return keyHash >>> Long.SIZE - BITS;
  }

  /** The lowest hash of a place, as an unsigned number. */
  public static long minHashOf(long place) {
    return place << Long.SIZE - BITS;
  }
}
