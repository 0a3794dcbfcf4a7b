package io.gramme.core.causality;

import java.util.BitSet;

/**
 * An immutable set of writes, by the numbers of {@link TrueHistory}.
 *
 * @param numbers one bit per write; owned by this set
 */
public record Events(BitSet numbers) {

  /** The empty set. */
  public static final Events NONE = new Events(new BitSet());

  /** The union of both sets. */
  public Events and(Events others) {
    if (others.isEmpty()) return this;
    if (isEmpty()) return others;
    BitSet union = (BitSet) numbers.clone();
    union.or(others.numbers);
    return new Events(union);
  }

  /** The set with one more write. */
  public Events and(int number) {
    BitSet more = (BitSet) numbers.clone();
    more.set(number);
    return new Events(more);
  }

  /** The set without the other writes. */
  public Events without(Events others) {
    if (!numbers.intersects(others.numbers)) return this;
    BitSet rest = (BitSet) numbers.clone();
    rest.andNot(others.numbers);
    return new Events(rest);
  }

  /** Whether the set contains a write. */
  public boolean contains(int number) {
    return numbers.get(number);
  }

  /** Whether the set contains all other writes. */
  public boolean containsAll(Events others) {
    return others.without(this).numbers.isEmpty();
  }

  /** The numbers in ascending order. */
  public int[] toArray() {
    int[] all = new int[numbers.cardinality()];
    int last = -1;
    for (int i = 0; i < all.length; i++) {
      last = numbers.nextSetBit(last + 1);
      all[i] = last;
    }
    return all;
  }

  /** Whether the set is empty. */
  public boolean isEmpty() {
    return numbers.isEmpty();
  }

  @Override
  public String toString() {
    return numbers.toString();
  }
}
