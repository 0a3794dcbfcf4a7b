package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.index.RecordTerms;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.HeldReads;
import io.gramme.storage.engine.Engine.ShortVisitor;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.entries.KeyRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * The entries of the secondary indexes of all partitions of a node. They have one order, so that
 * one scan serves a query. Each {@link Store} writes its own entries, and states whether they are
 * complete. Thread-safe.
 */
public final class NodeTerms {

  /** Receives the entries of an index. */
  @FunctionalInterface
  public interface Visitor {
    /**
     * Receives the next entry.
     *
     * @return whether to continue
     */
    boolean visit(TermEntry entry, int partition, TermValue value);
  }

  private final GroupCommit writer;
  private final DamageReporter damage;
  private final IndexSeries series;
  private final AtomicLong damages = new AtomicLong();
  private final TermPurge buildPurge;
  private final TermPurge scrubPurge;
  private final IntFunction<Store> stores;
  private final DeclaredIndexes declared;

  /**
   * @param stores returns the store of a partition
   */
  public NodeTerms(
      GroupCommit writer, DamageReporter damage, IndexSeries series, IntFunction<Store> stores) {
    this.writer = writer;
    this.damage = damage;
    this.series = series;
    this.stores = stores;
    declared = new DeclaredIndexes(this);
    KeyRange all =
        new KeyRange(
            Blob.wrap(EntryKind.TERM.firstOf(EntryKind.NODE)),
            Blob.wrap(EntryKind.TERM.endOf(EntryKind.NODE)));
    buildPurge = new TermPurge(this, all, it -> !store(it.partition()).hasCompleteIndexes());
    scrubPurge =
        new TermPurge(
            this,
            all,
            it ->
                store(it.partition()).hasCompleteIndexes()
                    && !declared.isBuilding(it.key().bucket()));
  }

  /** Holds back the results of reads until their writes are synced. */
  public HeldReads reads() {
    return writer.reads();
  }

  public DeclaredIndexes declared() {
    return declared;
  }

  /**
   * Visits the entries of a range after a position, in its order and with expired ones. Those of a
   * partition are reliable only if {@link Store#hasCompleteIndexes} before and after the call.
   * Throws like {@link Store#forEach}.
   */
  public void forEach(Bucket bucket, TermRange range, TermEntry after, Visitor visitor) {
    TermEntry first = new TermEntry(range.from(), Blob.EMPTY);
    TermEntry next = new TermEntry(after.term(), after.key().successor());
    boolean beginsLater = !range.isDescending() && next.compareTo(first) > 0;
    boolean endsEarlier =
        range.isDescending() && !after.isStart() && after.term().compareTo(range.to()) <= 0;
    byte[] from = TermKey.firstOf(bucket, range.index(), beginsLater ? next : first);
    byte[] to =
        endsEarlier
            ? TermKey.firstOf(bucket, range.index(), after)
            : TermKey.endOf(bucket, range.index(), range.to());
    if (Arrays.compareUnsigned(from, to) >= 0) return;
    int shared = TermKey.begin(bucket, range.index()).size();
    try {
      writer.scan(
          from,
          to,
          range.isDescending(),
          (ShortVisitor)
              (key, bytes) -> {
                TermValue value = TermValue.decode(ChecksummedValue.readLong(key, bytes));
                ByteReader rest = ByteReader.of(ByteBuffer.wrap(key, shared, key.length - shared));
                return visitor.visit(TermKey.readEntry(rest), TermKey.partitionOf(key), value);
              });
    } catch (StoreDamagedException e) {
      onDamage(e);
      throw e;
    }
  }

  /**
   * The versions of a record; empty if it is damaged. It takes no lock, so a {@link Visitor} can
   * call it.
   */
  public Optional<Siblings> siblingsOf(int partition, Key key) {
    return new PartitionEntries(partition, writer).readable(key).map(LocalRecord::siblings);
  }

  /** The partition of a damaged entry is unknown, so all of them need a build. */
  void onDamage(StoreDamagedException found) {
    damage.reportDamage(
        new StoreDamagedException("a secondary index: " + found.getMessage(), found));
    damages.incrementAndGet();
  }

  /** The number of failed batches and damaged entries. After each, any entry may be wrong. */
  long faults() {
    return writer.failures() + damages.get();
  }

  /** The terms that a record must have. The caller holds the lock of its store. */
  SortedMap<IndexTerm, Long> of(Key key, Siblings siblings) {
    return TermValue.encoded(RecordTerms.of(key, siblings, declared.of(key.bucket())), siblings);
  }

  Store store(int partition) {
    return stores.apply(partition);
  }

  GroupCommit writer() {
    return writer;
  }

  IndexSeries series() {
    return series;
  }

  /** The purge of the partitions that need a build. */
  TermPurge buildPurge() {
    return buildPurge;
  }

  /** The purge of the other partitions. */
  TermPurge scrubPurge() {
    return scrubPurge;
  }
}
