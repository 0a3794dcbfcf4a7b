package io.gramme.simulation;

import java.util.PriorityQueue;

/**
 * The virtual time. Events run in the order of their times, and equal times in the order of their
 * creation.
 */
public final class Timeline {

  /** A simulation with more events has a fault. They would need more than 500 MiB. */
  private static final int MAX_PENDING = 5_000_000;

  private record Moment(long atMillis, long number, Runnable event) implements Comparable<Moment> {
    @Override
    public int compareTo(Moment other) {
      return atMillis != other.atMillis
          ? Long.compare(atMillis, other.atMillis)
          : Long.compare(number, other.number);
    }
  }

  private final PriorityQueue<Moment> moments = new PriorityQueue<>();
  private long nowMillis;
  private long planned;
  private long hash;

  public long nowMillis() {
    return nowMillis;
  }

  /** The number of scheduled events. */
  public long events() {
    return planned;
  }

  /** A hash of the times and the order of all events that have run. */
  long hash() {
    return hash;
  }

  public void after(long millis, Runnable event) {
    if (moments.size() >= MAX_PENDING)
      throw new IllegalStateException(MAX_PENDING + " events are pending");
    moments.add(new Moment(nowMillis + Math.max(0, millis), ++planned, event));
  }

  /** Runs all events up to a time. */
  public void runUntil(long millis) {
    while (!moments.isEmpty() && moments.peek().atMillis() <= millis) {
      Moment next = moments.remove();
      nowMillis = next.atMillis();
      hash = 31 * (31 * hash + nowMillis) + next.number();
      next.event().run();
    }
    nowMillis = Math.max(nowMillis, millis);
  }
}
