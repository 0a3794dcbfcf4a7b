package io.gramme.core.model;

/**
 * A place in the change logs of one node. Later entries have higher positions.
 *
 * @param start the number of the node's start
 * @param counter a counter of that start, which all logs of the node share; not negative
 */
public record LogPosition(int start, long counter) implements Comparable<LogPosition> {

  /** The position before all entries. */
  public static final LogPosition BEGINNING = new LogPosition(0, 0);

  public LogPosition {
    if (start < 0 || counter < 0)
      throw new IllegalArgumentException("position " + start + "/" + counter);
  }

  public boolean isBefore(LogPosition other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(LogPosition other) {
    int byStart = Integer.compare(start, other.start);
    return byStart != 0 ? byStart : Long.compare(counter, other.counter);
  }
}
