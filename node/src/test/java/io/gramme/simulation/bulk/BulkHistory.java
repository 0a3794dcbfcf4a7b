package io.gramme.simulation.bulk;

import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
import io.gramme.simulation.ViolationException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What is known of one key under last-write-wins: its acknowledged writes, and its deletes. */
final class BulkHistory {

  private static final Comparator<Version> RANK =
      Comparator.comparing(Version::rank).thenComparing(Version::dot);

  /** What a majority of the primaries has stored when a read begins. */
  record Promise(Optional<Version> written, List<Version> deleted) {}

  private final Key key;
  private final List<Version> acknowledged = new ArrayList<>();
  private final List<Version> deleted = new ArrayList<>();

  /** All that were sent, with or without a quorum. */
  private final List<Version> tombstones = new ArrayList<>();

  BulkHistory(Key key) {
    this.key = key;
  }

  void onAcknowledged(Siblings written) {
    written.values().forEach(acknowledged::add);
  }

  void onTombstone(Siblings tombstone) {
    tombstones.addAll(tombstone.versions());
  }

  void onDeleted(Siblings read) {
    deleted.addAll(read.versions());
  }

  Promise promise() {
    return new Promise(acknowledged.stream().max(RANK), List.copyOf(deleted));
  }

  /** Checks the result of a read, and returns whether it had to show a value. */
  boolean check(Promise promise, Siblings found, String reader) {
    if (found.values().anyMatch(promise.deleted()::contains))
      throw new ViolationException(key, reader + " returns a deleted value");
    Optional<Version> required =
        promise.written().filter(it -> tombstones.stream().allMatch(t -> RANK.compare(t, it) < 0));
    if (required.isPresent() && found.values().allMatch(it -> RANK.compare(it, required.get()) < 0))
      throw new ViolationException(key, reader + " misses an acknowledged write");
    return required.isPresent();
  }

  /**
   * Checks a tombstone against the acknowledged writes that are later than what it has read.
   *
   * @return the number of such writes
   */
  long checkYielding(Siblings read, Siblings tombstone) {
    List<Version> missed =
        acknowledged.stream().filter(it -> it.rank().compareTo(read.rank()) > 0).toList();
    if (missed.stream().anyMatch(it -> RANK.compare(tombstone.versions().get(0), it) > 0))
      throw new ViolationException(key, "a range deletes a write that it has not read");
    return missed.size();
  }
}
