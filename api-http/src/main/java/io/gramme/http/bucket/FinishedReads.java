package io.gramme.http.bucket;

import io.gramme.api.limits.ByteBudget;
import io.gramme.core.causality.Siblings;
import io.gramme.request.coordination.ReadOutcome;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The outcomes of the reads for one page of records, which arrive in any order. It holds only those
 * that can still be on the page, and reserves their memory until {@link #close}. Thread-safe.
 */
final class FinishedReads {

  /** A page ends with the record that reaches this size. */
  private static final long PAGE_BYTES = 1 << 20;

  private final ByteBudget.Reservation reservation;
  private final SortedMap<Integer, ReadOutcome> outcomes = new TreeMap<>();
  private long bytes;
  private boolean isClosed;

  FinishedReads(ByteBudget budget) {
    reservation = budget.take(0).orElseThrow();
  }

  /** The record of an outcome; none for an absent key or a refusal. */
  static Siblings siblings(ReadOutcome outcome) {
    return outcome instanceof ReadOutcome.Found found ? found.siblings() : Siblings.NONE;
  }

  /**
   * Adds an outcome, or closes if the budget has no room.
   *
   * @param place the position of its key in the request
   */
  synchronized void add(int place, ReadOutcome outcome) {
    if (isClosed) return;
    outcomes.put(place, outcome);
    bytes = 0;
    for (Iterator<ReadOutcome> each = outcomes.values().iterator(); each.hasNext(); ) {
      ReadOutcome next = each.next();
      if (isFull()) each.remove();
      else bytes += siblings(next).maxEncodedBytes();
    }
    if (!reservation.resize(bytes)) close();
  }

  synchronized boolean isFull() {
    return bytes >= PAGE_BYTES;
  }

  synchronized boolean isClosed() {
    return isClosed;
  }

  /** The outcomes in the order of their keys. Without a read in progress, they have no gap. */
  synchronized List<ReadOutcome> inOrder() {
    return List.copyOf(outcomes.values());
  }

  /** Drops all outcomes, also later ones, and releases their memory. */
  synchronized void close() {
    isClosed = true;
    outcomes.clear();
    reservation.release();
  }
}
