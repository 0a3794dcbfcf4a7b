package io.gramme.core.causality;

/**
 * The place of a version under last-write-wins. Of equal ranks, the higher dot wins.
 *
 * @param time that of a plain write. A version with a {@link Lineage} has the time of the write
 *     that it follows
 * @param order 0 for a plain write; it orders the versions that follow one
 */
public record Rank(HybridTime time, long order) implements Comparable<Rank> {

  @Override
  public int compareTo(Rank other) {
    int byTime = time.compareTo(other.time);
    return byTime != 0 ? byTime : Long.compare(order, other.order);
  }
}
