package io.gramme.storage.records;

import com.google.common.collect.Sets;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.index.Declarations.Owner;
import io.gramme.core.index.IndexName;
import io.gramme.core.model.Blob;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.entries.KeyRange;
import java.util.Optional;
import java.util.Set;

/**
 * The build of the changed indexes of one type or bucket on a node. A {@link TermPurge} deletes
 * their wrong entries, and then each partition writes their right ones. Writes follow the new
 * declarations meanwhile. One thread at a time runs a slice, and holds no lock of a store.
 */
final class FieldBuild {

  private final Owner owner;
  private final Set<IndexName> indexes;

  /** The indexes, and the marks of their excess. */
  private final Set<IndexName> written;

  private final NodeTerms terms;
  private final TermPurge purge;
  private boolean hasBegun;
  private boolean isPurged;
  private Optional<Blob> position = Optional.empty();
  private volatile int partition;

  FieldBuild(Owner owner, Set<IndexName> indexes, NodeTerms terms) {
    this.owner = owner;
    this.indexes = Set.copyOf(indexes);
    this.written = Sets.union(indexes, Set.of(IndexName.EXCESS)).immutableCopy();
    this.terms = terms;
    purge =
        new TermPurge(
            terms,
            rangeOf(EntryKind.TERM, EntryKind.NODE),
            entry -> written.contains(entry.term().index()));
  }

  Set<IndexName> indexes() {
    return indexes;
  }

  /** The first partition that may lack entries. */
  int partition() {
    return partition;
  }

  /**
   * Runs a slice. Throws like {@link Store#roots}, and can then run again.
   *
   * @return whether the build has ended
   */
  boolean run(DeclaredIndexes.Slice slice) {
    if (!hasBegun) awaitEarlierWrites(slice.partitions());
    if (!isPurged) isPurged = purge.slice(slice.limit()).isEnd();
    while (isPurged && partition < slice.partitions()) {
      KeyRange records = rangeOf(EntryKind.RECORD, partition);
      // The vnode that runs a slice reports damage as its own, so others pass only if they are
      // empty.
      int limit = partition == slice.partition() ? slice.limit() : 0;
      position =
          terms
              .store(partition)
              .addTerms(
                  new KeyRange(position.orElse(records.from()), records.to()), written, limit);
      if (position.isPresent()) return false;
      partition = partition + 1;
    }
    return isPurged;
  }

  /** A write that has read the former declarations could add a wrong entry behind the purge. */
  private void awaitEarlierWrites(int partitions) {
    for (int each = 0; each < partitions; each++) terms.store(each).awaitWrite();
    hasBegun = true;
  }

  private KeyRange rangeOf(EntryKind kind, int number) {
    ByteWriter first = kind.begin(number);
    StoredKey.writeType(first, owner.type());
    if (owner.bucket().size() > 0) StoredKey.writeName(first, owner.bucket());
    byte[] from = first.toByteArray();
    byte[] to = from.clone();
    to[to.length - 1]++;
    return new KeyRange(Blob.wrap(from), Blob.wrap(to));
  }
}
