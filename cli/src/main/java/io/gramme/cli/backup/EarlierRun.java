package io.gramme.cli.backup;

import io.gramme.cli.copy.records.Content;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether the ring's records of the keys in the backups are what an earlier run of the
 * restore has left. Such a run sends the partitions in their order, so the ring has unchanged
 * copies of the first ones. Not thread-safe.
 */
final class EarlierRun {

  private long copies;
  private Optional<Key> changed = Optional.empty();
  private Optional<RecordComparison.Pair> firstMissing = Optional.empty();
  private boolean hasCopyBehindMissing;

  /** Call it in the order of the partitions. */
  void add(RecordComparison.Pair pair, Reconciliation rule, boolean isConsistent) {
    if (pair.inRing().isEmpty()) {
      if (firstMissing.isEmpty() && !pair.restored().isDeleted()) firstMissing = Optional.of(pair);
      return;
    }
    Content inRing = content(pair.inRing().asOf(pair.endMillis()), rule, isConsistent);
    if (!areEqual(inRing, content(pair.restored(), rule, isConsistent))) {
      if (changed.isEmpty()) changed = Optional.of(pair.key());
    } else if (!pair.inRing().isDeleted()) {
      copies++;
      hasCopyBehindMissing |=
          firstMissing.filter(it -> it.partition() < pair.partition()).isPresent();
    }
  }

  private static Content content(Siblings stored, Reconciliation rule, boolean isConsistent) {
    return Content.of(
        isConsistent
            ? Ballots.current(stored).map(Siblings::of).orElse(Siblings.NONE)
            : rule.resolve(stored));
  }

  /** A value that a consensus round has copied has a new time. */
  private static boolean areEqual(Content one, Content other) {
    return one instanceof Content.Values && other instanceof Content.Values
        ? payloads(one).equals(payloads(other))
        : one.equals(other);
  }

  private static List<?> payloads(Content content) {
    return content.siblings().stream().map(Content.Sibling::payload).toList();
  }

  /** The number of keys that have the values of the backups. */
  long copies() {
    return copies;
  }

  /** The first key that the ring has with another value, or has deleted. */
  Optional<Key> changed() {
    return changed;
  }

  /** A key that the ring lacks, although the run has passed its partition. */
  Optional<Key> missing() {
    return firstMissing.filter(any -> hasCopyBehindMissing).map(RecordComparison.Pair::key);
  }
}
