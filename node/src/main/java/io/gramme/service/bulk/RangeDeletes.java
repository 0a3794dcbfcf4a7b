package io.gramme.service.bulk;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.service.backup.RecordBatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A range in which the deleted keys stand apart. A key counts as deleted if one replica of the
 * quorum shows that.
 *
 * @param deleted the merged versions of the deleted keys, as replicas store them
 * @param others the other keys, all omitted
 */
public record RangeDeletes(List<RecordBatch.Item> deleted, Range others) {

  /**
   * @param isDeleted whether a read of stored versions finds no value
   */
  static RangeDeletes of(
      Bucket bucket, int partitions, List<RangeRead> responses, Predicate<Siblings> isDeleted) {
    Optional<Blob> last = Range.lastOf(responses);
    List<RecordBatch.Item> deleted = new ArrayList<>();
    List<RangeEntry> others = new ArrayList<>();
    Range.copiesUpTo(last, responses)
        .forEach((name, copies) -> {
          Siblings merged =
              copies.stream().anyMatch(RangeEntry::isOmitted)
                  ? Siblings.NONE
                  : copies.stream()
                      .map(RangeEntry::siblings)
                      .reduce(Siblings.NONE, Siblings::merge);
          if (isDeleted.test(merged))
            deleted.add(new RecordBatch.Item(new Key(bucket, name), merged));
          else others.add(RangeEntry.omitted(name));
        });
    return new RangeDeletes(deleted, new Range(partitions, others, last.orElse(Blob.EMPTY)));
  }

  /** The range with all its keys omitted. */
  Range all() {
    List<RangeEntry> all = new ArrayList<>(others.entries());
    deleted.forEach(it -> all.add(RangeEntry.omitted(it.key().name())));
    all.sort(Comparator.comparing(RangeEntry::name));
    return new Range(others.partitions(), all, others.last());
  }
}
