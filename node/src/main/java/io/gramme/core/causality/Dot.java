package io.gramme.core.causality;

/**
 * The name of one write: the {@code counter}-th write of one writer id to a key (dotted version
 * vectors, Preguiça et al. 2012).
 *
 * @param writerId 64 random bits that a vnode creates per key and incarnation of its store
 * @param counter at least 1
 */
public record Dot(long writerId, long counter) implements Comparable<Dot> {

  public Dot {
    if (counter < 1)
      throw new IllegalArgumentException("the counter of a dot is at least 1, not " + counter);
  }

  /** Whether an {@link ImportWriter} has created it. No vnode or renewal reaches its counters. */
  public boolean isImported() {
    return counter > RenewedVersion.MAX_COUNTER;
  }

  @Override
  public int compareTo(Dot other) {
    int byWriterId = Long.compareUnsigned(writerId, other.writerId);
    return byWriterId != 0 ? byWriterId : Long.compare(counter, other.counter);
  }

  @Override
  public String toString() {
    return Long.toHexString(writerId) + ":" + counter;
  }
}
