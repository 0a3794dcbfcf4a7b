package io.gramme.core.causality;

import io.gramme.core.causality.VersionVector.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The coordinators that have recently changed a consistent key. A coordinator runs one round for a
 * key at a time, so its entry shows whether the value is built on the proposal of its current
 * round.
 *
 * @param last for each writer id, its last revision in the history of the value, and the time of
 *     that
 * @param floor the highest revision whose entry may be missing; 0 if none is
 */
public record Writers(VersionVector last, long floor) {
  /** The writers of a key without a history. */
  public static final Writers NONE = new Writers(VersionVector.EMPTY, 0);

  static final int MAX_ENTRIES = 16;

  /** Twice the time of a request. With a wrong clock, more outcomes are unknown, and none wrong. */
  static final long MAX_AGE_MILLIS = 20_000;

  /** The writers after a new value. The oldest entries become part of the floor. */
  public Writers after(long writerId, long revision, HybridTime time) {
    Dot own = new Dot(Ballots.unreserved(writerId), revision);
    List<Entry> kept = new ArrayList<>(last.size());
    long raised = floor;
    for (Entry entry : last.entries()) {
      if (entry.writerId() == own.writerId()) continue;
      if (time.millis() - entry.time().millis() <= MAX_AGE_MILLIS) kept.add(entry);
      else raised = Math.max(raised, entry.counter());
    }
    while (kept.size() >= MAX_ENTRIES) {
      Entry oldest = Collections.min(kept, Comparator.comparingLong(Entry::counter));
      kept.remove(oldest);
      raised = Math.max(raised, oldest.counter());
    }
    return new Writers(new VersionVector(kept).with(own, time), raised);
  }

  /** The last revision of a writer id; 0 without an entry. */
  public long revisionOf(long writerId) {
    return last.counterOf(Ballots.unreserved(writerId));
  }
}
