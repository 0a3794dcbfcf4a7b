package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.records.IndexBuildSlice.Position;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The secondary indexes of one partition: their entries, their completion note and their build.
 *
 * <p>The entries are complete if the note is in the {@link IndexSeries}, and no write has failed
 * and no entry was damaged since. Writes that waited behind a failed one have changed the entries
 * of a record that does not exist. Any thread can call {@link #state}; the store's lock guards the
 * rest.
 */
final class PartitionIndexes {

  /** The note of a partition that needs a build. No series contains it. */
  private static final long REVOKED = -1;

  /**
   * The state as of a number of faults.
   *
   * @param faults the count of {@link NodeTerms#faults}
   */
  private record Known(IndexState state, long faults) {}

  /** The number of deleted entries, and the size of the record that was read for them. */
  record Purged(int entries, long recordBytes) {}

  private final PartitionEntries entries;
  private final NodeTerms terms;
  private final IndexSeries series;
  private volatile Known known = new Known(IndexState.UNKNOWN, 0);
  private Position position;
  private long requiredPass = 1;
  private long faultsAtLastSlice;

  PartitionIndexes(PartitionEntries entries, NodeTerms terms, StartValidity validity) {
    this.entries = entries;
    this.terms = terms;
    this.series = terms.series().after(validity);
    this.position = Position.firstOf(EntryKind.FORMER_TERM, entries.partition());
  }

  /** The state, without a read of the disk. */
  IndexState state() {
    Known last = known;
    return last.faults() == terms.faults() ? last.state() : IndexState.INCOMPLETE;
  }

  /** Whether the entries match the records. The first call reads the note. */
  boolean areComplete() {
    if (state() == IndexState.UNKNOWN)
      known = new Known(hasValidNote() ? IndexState.COMPLETE : IndexState.INCOMPLETE, 0);
    return state() == IndexState.COMPLETE;
  }

  /** Whether the entries of a bucket match its records, with those of declared indexes. */
  boolean areComplete(Bucket bucket) {
    return areComplete() && !terms.declared().isBuilding(bucket);
  }

  TermCheck check(Consumer<EntryChange> corrections) {
    return new TermCheck(entries, terms, corrections);
  }

  private boolean hasValidNote() {
    try {
      return series.contains(entries.longAt(noteKey()));
    } catch (StoreDamagedException damaged) {
      return false;
    }
  }

  /**
   * Demands a build, because any entry may become wrong or missing. Searches do not take the
   * store's lock, so the call precedes the write that causes this.
   *
   * @return the change that demands the build after a restart too
   */
  EntryChange revoke() {
    restartBuild();
    requiredPass = terms.buildPurge().nextPass();
    return note(REVOKED);
  }

  private void restartBuild() {
    known = new Known(IndexState.INCOMPLETE, terms.faults());
    position = Position.firstOf(EntryKind.FORMER_TERM, entries.partition());
  }

  /**
   * Whether a failed batch has undone the record that a write replaces. That write leaves wrong
   * entries, which a purge on another thread may have passed already.
   */
  boolean isUndone(Key key, LocalRecord before) {
    if (faultsAtLastSlice == terms.faults()) return false;
    try {
      return !terms
          .of(key, entries.record(key).siblings())
          .equals(terms.of(key, before.siblings()));
    } catch (StoreDamagedException damaged) {
      return true;
    }
  }

  /** Whether the build waits for a pass of {@link NodeTerms#buildPurge}. */
  boolean awaitsPurge() {
    return !areComplete() && !terms.buildPurge().hasEnded(requiredPass);
  }

  /**
   * Continues the build after its purge; see {@link IndexBuildSlice}.
   *
   * @return whether the entries are complete
   */
  boolean build(int limit) {
    if (areComplete()) return true;
    if (known.faults() != terms.faults()) restartBuild();
    faultsAtLastSlice = known.faults();
    if (awaitsPurge()) return false;
    Optional<Position> next =
        new IndexBuildSlice(entries, terms, limit).run(position, note(series.start()));
    if (next.isPresent()) {
      position = next.get();
      return false;
    }
    known = new Known(IndexState.COMPLETE, known.faults());
    return areComplete();
  }

  /**
   * Deletes the entries of those terms that a record lacks. A damaged record keeps its entries
   * until a scrub has removed it.
   */
  Purged purge(Key key, List<IndexTerm> stored) {
    Optional<Siblings> siblings = entries.readable(key).map(LocalRecord::siblings);
    if (siblings.isEmpty()) return new Purged(0, 0);
    Set<IndexTerm> correct = terms.of(key, siblings.get()).keySet();
    List<EntryChange> deletes =
        stored.stream()
            .filter(term -> !correct.contains(term))
            .map(term -> new TermKey(entries.partition(), key, term).toBytes())
            // A write since the scan may have deleted it.
            .filter(entry -> entries.writer().get(entry).isPresent())
            .<EntryChange>map(EntryChange.Delete::new)
            .toList();
    if (!deletes.isEmpty()) new IndexWrites(entries.writer()).submitShrinking(deletes);
    return new Purged(deletes.size(), siblings.get().memoryBytes());
  }

  private EntryChange note(long start) {
    return ChecksummedValue.ofLong(start).under(noteKey());
  }

  private byte[] noteKey() {
    return EntryKind.BUILT.firstOf(entries.partition());
  }
}
