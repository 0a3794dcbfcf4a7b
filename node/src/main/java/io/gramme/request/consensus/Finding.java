package io.gramme.request.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.Writers;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.Vote.Promised;
import java.util.Optional;

/**
 * The state of a key according to a majority that has granted a {@code Prepare}.
 *
 * @param siblings the version with the highest ballot; none if no replica has a record
 * @param isChosen whether a majority has voted for it in this form, so that every later round finds
 *     it or a successor
 * @param missingBytes size of its value if all responses omit it, else 0
 */
record Finding(Siblings siblings, boolean isChosen, long missingBytes) {

  /**
   * A majority that agrees decides alone, as if the other responses were late. A proposal that is
   * under way at a minority, or a stale replica, therefore causes no write.
   */
  static Finding of(Votes votes) {
    Siblings merged = Siblings.NONE;
    for (Vote vote : votes.slots()) {
      if (!(vote instanceof Promised promised)) continue;
      Siblings record = promised.siblings();
      if (votes.hasMajority(other -> isVoteFor(record, other))) return of(record, true, votes);
      merged = Reconciliation.HIGHEST_BALLOT.merge(merged, record);
    }
    return of(merged, false, votes);
  }

  private static boolean isVoteFor(Siblings record, Vote vote) {
    return vote instanceof Promised promised
        && promised.isVoted()
        && promised.siblings().hasSameVersionsAs(record)
        && promised.siblings().isDeleted() == record.isDeleted();
  }

  /** Takes the value from a response that contains it. */
  private static Finding of(Siblings record, boolean isChosen, Votes votes) {
    Optional<Version> current = Ballots.current(record);
    if (current.isEmpty() || current.get().isTombstone())
      return new Finding(current.map(Siblings::of).orElse(Siblings.NONE), isChosen, 0);
    long missingBytes = 0;
    for (Vote vote : votes.slots()) {
      if (!(vote instanceof Promised promised)) continue;
      for (Version version : promised.siblings().versions()) {
        if (version.isTombstone() || !version.dot().equals(current.get().dot())) continue;
        if (promised.omittedBytes() == 0) return new Finding(Siblings.of(version), isChosen, 0);
        missingBytes = promised.omittedBytes();
      }
    }
    return new Finding(Siblings.of(current.get()), isChosen, missingBytes);
  }

  /**
   * The tombstone of an expired value is not chosen yet: a node with a slower clock would still
   * return the value.
   */
  Finding asOf(long nowMillis) {
    Siblings then = siblings.asOf(nowMillis);
    return then == siblings ? this : new Finding(then, false, 0);
  }

  boolean hasValue() {
    return !siblings.isEmpty() && !siblings.isDeleted();
  }

  Optional<Value> value() {
    return !siblings.isEmpty() && siblings.versions().get(0).payload() instanceof Value value
        ? Optional.of(value)
        : Optional.empty();
  }

  /** The revision of the version, also of a tombstone; 0 if it has none. */
  long revision() {
    return Ballots.revisionOf(siblings);
  }

  Writers writers() {
    return Ballots.writersOf(siblings);
  }
}
