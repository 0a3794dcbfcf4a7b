package io.gramme.core.index;

import java.util.Comparator;

/**
 * The order of the results of a query. {@link TermEntry#START} is first in both. Messages contain
 * the ordinal.
 */
public enum TermOrder implements Comparator<TermEntry> {
  ASCENDING,
  DESCENDING;

  @Override
  public int compare(TermEntry one, TermEntry other) {
    return this == ASCENDING || one.isStart() || other.isStart()
        ? one.compareTo(other)
        : other.compareTo(one);
  }
}
