package io.gramme.core.index;

/** A term of a value in one index. The order is by index first. */
public record IndexTerm(IndexName index, Term term) implements Comparable<IndexTerm> {

  @Override
  public int compareTo(IndexTerm other) {
    int byIndex = index.compareTo(other.index);
    return byIndex != 0 ? byIndex : term.compareTo(other.term);
  }
}
