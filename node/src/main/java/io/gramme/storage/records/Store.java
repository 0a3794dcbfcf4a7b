package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.merkle.Branch;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.merkle.TreeNode;
import io.gramme.core.merkle.TreeShape;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.HeldReads;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.Engine.EntryVisitor;
import io.gramme.storage.engine.Engine.ShortVisitor;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.entries.KeyRange;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The records of one partition, with their index, their hash trees, their entries by time for
 * tombstones and expiry, and their terms in the secondary indexes.
 *
 * <p>Any number of threads can read, but only one caller writes. Each write states the record that
 * it replaces. Writes take effect in the order of the calls, and later reads include them. If a
 * write fails, reads return the previous record, and the incarnation of the {@link DataDirectory}
 * has changed by then.
 *
 * <p>A record, its index entry, its entries by time, its terms and its entry in the {@link
 * ChangeLogs} change in one batch. There is one hash tree of {@link TreeShape#DEFAULT} per number
 * of replicas in use. The first use loads the trees from the index. After a failed write they may
 * differ from the records. The store then rebuilds them before it returns any hash, also after a
 * restart.
 *
 * <p>Each entry has a checksum of its key and value, so damage causes an exception and never
 * another record.
 */
public final class Store {

  /** Receives the records of a scan. */
  @FunctionalInterface
  public interface RecordVisitor {

    /**
     * Receives the next record.
     *
     * @return whether to continue
     */
    boolean visit(Key key, LocalRecord record);

    /** See {@link EntryVisitor#isShort}. */
    default boolean isShort() {
      return false;
    }
  }

  /** A key whose record contains only tombstones, and its position in their order by time. */
  public record Deleted(Key key, Blob position) {}

  /**
   * The maximum size that {@link #bytesAfter} adds up itself if the engine has no estimate: 4 MiB.
   */
  public static final long MAX_TOTAL_BYTES = 4 << 20;

  /** The index entries that the trees load at a time. Requests of the partition wait for them. */
  static final int TREE_SLICE_ENTRIES = 4_096;

  /** The position of a scrub that has passed its partition, and checks the terms of the node. */
  private static final Optional<Blob> AT_TERMS =
      Optional.of(Blob.wrap(EntryKind.TERM.firstOf(EntryKind.NODE)));

  private final int partition;
  private final GroupCommit writer;
  private final DamageReporter damage;
  private final PartitionEntries entries;
  private final PartitionTrees trees;
  private final TimeIndexes times;
  private final PartitionIndexes indexes;
  private final NodeTerms terms;
  private final ChangeLogs logs;
  private boolean hasVoidedLeaves;
  private boolean tombstonesCounted;
  private long tombstones;

  public Store(
      int partition,
      GroupCommit writer,
      DamageReporter damage,
      StartValidity validity,
      NodeTerms terms,
      ChangeLogs logs) {
    this.logs = logs;
    this.terms = terms;
    this.partition = partition;
    this.writer = writer;
    this.damage = damage;
    this.entries = new PartitionEntries(partition, writer);
    this.trees = new PartitionTrees(entries, validity);
    this.times = new TimeIndexes(partition, writer);
    this.indexes = new PartitionIndexes(entries, terms, validity);
  }

  /**
   * The record of a key, or {@link LocalRecord#NONE}.
   *
   * @throws StoreDamagedException if the record is damaged; the message names the key
   * @throws StorageFailedException if the disk cannot be read
   * @throws StorageClosedException if the directory is closed
   */
  public LocalRecord get(Key key) {
    try {
      return entries.record(key);
    } catch (StoreDamagedException e) {
      throw reported(
          new StoreDamagedException("the record of " + key.path() + ": " + e.getMessage(), e));
    }
  }

  /**
   * Replaces the record of a key. A record without siblings deletes the key. The call takes as long
   * as {@link GroupCommit#submit}, and the listener receives the result.
   *
   * @param before the result of {@link #get}, without another write of this key in between
   * @return whether the writer has accepted the write
   */
  public synchronized boolean put(
      Key key,
      LocalRecord before,
      LocalRecord after,
      Durability durability,
      WriteListener listener) {
    boolean isUndone;
    try {
      isUndone = indexes.isUndone(key, before);
    } catch (StorageClosedException e) {
      listener.failed(WriteFailure.CLOSED);
      return false;
    } catch (StorageFailedException e) {
      listener.failed(WriteFailure.FAILED);
      return false;
    }
    RecordUpdate update = RecordUpdate.of(partition, key, before, after);
    List<EntryChange> changes = new ArrayList<>(update.changes());
    TermUpdate ofTerms =
        TermUpdate.of(partition, key, before.siblings(), after.siblings(), terms.declared());
    changes.addAll(ofTerms.changes());
    if (!hasVoidedLeaves) changes.add(entries.voidLeaves());
    if (ofTerms.isTooLarge() || isUndone) changes.add(indexes.revoke());
    BooleanSupplier submit =
        () ->
            RecordUpdate.isShrinking(before, after)
                ? writer.submitShrinking(
                    changes, RecordUpdate.storedBytes(before), durability, listener)
                : writer.submit(changes, durability, listener);
    boolean isAccepted =
        RecordUpdate.isLogged(before.siblings(), after.siblings())
            ? logs.submit(key, changes, submit, listener)
            : submit.getAsBoolean();
    if (!isAccepted) return false;
    hasVoidedLeaves = true;
    trees.flip(update.leafChanges());
    tombstones += update.tombstones();
    update.timeEntries().forEach(times::added);
    return true;
  }

  /**
   * Deletes the record of a key, like {@link #put}.
   *
   * @param before the result of {@link #get}, without another write of this key in between
   */
  public void delete(Key key, LocalRecord before, Durability durability, WriteListener listener) {
    put(key, before, LocalRecord.NONE, durability, listener);
  }

  /**
   * The voter entry; {@link VoterEntry#NONE} if there is none. A damaged one is reported and counts
   * as none, so that an enrolment can replace it. Throws like {@link #get} if it cannot be read.
   */
  public VoterEntry voterEntry() {
    byte[] key = VoterEntry.keyOf(partition);
    Optional<byte[]> value = reading(() -> writer.get(key));
    try {
      return value.map(bytes -> VoterEntry.of(key, bytes)).orElse(VoterEntry.NONE);
    } catch (StoreDamagedException e) {
      reported(e);
      return VoterEntry.NONE;
    }
  }

  /**
   * Replaces the voter entry with a sync. Deletes need it, so it passes on a low disk. Any thread
   * can call it.
   *
   * @return as {@link GroupCommit#submit}
   */
  public boolean putVoterEntry(VoterEntry entry, WriteListener listener) {
    return writer.submitShrinking(List.of(entry.toChange(partition)), 0, Durability.SYNC, listener);
  }

  /**
   * Reports to the listener when the disk has all earlier writes; see {@link GroupCommit#syncAll}.
   */
  public void sync(WriteListener listener) {
    writer.syncAll(listener);
  }

  /**
   * The number of failed batches. After each, reads can return entries that no later sync brings to
   * the disk, until they are written again.
   */
  public long doubts() {
    return writer.failures();
  }

  /**
   * Loads the next slice of the trees. A caller that must not wait for the whole index repeats this
   * before {@link #roots} or {@link #branch}. Throws like {@link #get}.
   *
   * @return whether nothing is left to load
   */
  public synchronized boolean loadTrees() {
    return reading(() -> trees.load(TREE_SLICE_ENTRIES));
  }

  /**
   * The root hashes of the non-empty trees, by number of replicas.
   *
   * @throws StoreDamagedException if a rebuild finds a damaged record
   * @throws StorageFailedException if the disk cannot be read, or the trees need a rebuild and the
   *     disk accepts no writes
   * @throws StorageClosedException if the directory is closed
   */
  public synchronized SortedMap<Integer, Long> roots() {
    ensureLoaded();
    return trees.roots();
  }

  /**
   * An inner node of the tree for a number of replicas, empty if no key has this number. Throws
   * like {@link #roots}.
   *
   * @throws IndexOutOfBoundsException if the shape has no such inner node
   */
  public synchronized Branch branch(int replicas, TreeNode node) {
    ensureLoaded();
    return trees.view(replicas).branch(node);
  }

  /**
   * The keys of a leaf with their digests, in no particular order. Throws like {@link #roots}.
   *
   * @throws IndexOutOfBoundsException if the shape has no such leaf
   */
  public synchronized List<LeafEntry> leaf(int replicas, int leaf) {
    Objects.checkIndex(leaf, PartitionEntries.SHAPE.leaves());
    ensureValid();
    return reading(() -> entries.leaf(replicas, leaf));
  }

  /** See {@link PlaceOrder}. Writes continue meanwhile. Throws like {@link #roots}. */
  public PlaceOrder.Found keysFrom(long place, Bucket bucket, Blob prefix, int wanted) {
    while (!loadTrees()) Thread.yield();
    List<Integer> counts = List.copyOf(roots().keySet());
    return reading(() -> new PlaceOrder(entries, bucket, prefix, place).find(counts, wanted));
  }

  /**
   * The number of records that contain only tombstones. The first call counts them. Throws like
   * {@link #roots}.
   */
  public synchronized long tombstones() {
    ensureValid();
    if (tombstonesCounted) return tombstones;
    long[] counted = {0};
    reading(() -> {
      entries.forEach(EntryKind.TOMBSTONE, (key, value) -> ++counted[0] > 0);
      return true;
    });
    tombstones = counted[0];
    tombstonesCounted = true;
    return tombstones;
  }

  /**
   * The time of the oldest record that contains only tombstones, in milliseconds since 1970. Throws
   * like {@link #roots}.
   */
  public synchronized OptionalLong oldestTombstoneMillis() {
    List<TimeIndexKey> oldest = earliest(EntryKind.TOMBSTONE, Blob.EMPTY, Long.MAX_VALUE, 1);
    return oldest.isEmpty() ? OptionalLong.empty() : OptionalLong.of(oldest.get(0).millis());
  }

  /**
   * The keys whose records contain only tombstones, all older than a time, oldest first. Throws
   * like {@link #roots}.
   *
   * @param after the position of a key of an earlier call; {@link Blob#EMPTY} to start
   * @param millis the upper bound for the latest tombstone of a record, in milliseconds since 1970
   * @param limit the maximum number of keys
   */
  public synchronized List<Deleted> tombstonesBefore(Blob after, long millis, int limit) {
    return earliest(EntryKind.TOMBSTONE, after, millis, limit).stream()
        .map(entry -> new Deleted(entry.key(), Blob.wrap(entry.toBytes())))
        .toList();
  }

  /**
   * The keys with a value that expires before a time, earliest first. Throws like {@link #roots}.
   *
   * @param millis the upper bound, in milliseconds since 1970
   * @param limit the maximum number of keys
   */
  public synchronized List<Key> expiringBefore(long millis, int limit) {
    return earliest(EntryKind.EXPIRY, Blob.EMPTY, millis, limit).stream()
        .map(TimeIndexKey::key)
        .toList();
  }

  private List<TimeIndexKey> earliest(EntryKind kind, Blob after, long millis, int limit) {
    ensureValid();
    return reading(() -> times.earliest(kind, after, millis, limit));
  }

  /**
   * Rebuilds the trees from the records, and corrects the index and the entries by time that
   * differ. It reads the whole partition. Throws like {@link #roots}.
   *
   * @return the number of corrected entries
   */
  public synchronized int recount() {
    clearSummaries();
    return reading(trees::count);
  }

  /**
   * Checks a slice of the partition: records against their checksums, all other entries against the
   * records. It corrects wrong entries. It removes damaged records, so that other replicas can
   * restore them, and records a full repair in {@link DataDirectory#repairs} first. The scrub of
   * partition 0 ends with a {@link TermPurge} for all partitions.
   *
   * @param after the end of the previous slice; empty for the first one
   * @param limit the maximum number of entries, at least 1; a record has at least two
   * @throws StoreDamagedException if the engine cannot read past the damage; the next start sets it
   *     aside
   * @throws StorageFailedException if the disk cannot be read, or rejects corrections
   * @throws StorageClosedException if the directory is closed
   */
  public ScrubResult scrub(Optional<Blob> after, int limit) {
    if (limit < 1) throw new IllegalArgumentException("limit is " + limit + ", must be at least 1");
    if (after.equals(AT_TERMS)) {
      TermPurge.Slice slice = reading(() -> terms.scrubPurge().slice(limit));
      return new ScrubResult(
          slice.isEnd() ? Optional.empty() : AT_TERMS, slice.checked(), slice.deleted(), List.of());
    }
    ScrubResult own = scrubOwnEntries(after, limit);
    if (partition > 0 || own.last().isPresent()) return own;
    return new ScrubResult(AT_TERMS, own.entries(), own.repaired(), own.removed());
  }

  private synchronized ScrubResult scrubOwnEntries(Optional<Blob> after, int limit) {
    clearSummaries();
    return reading(() -> new ScrubPass(entries, trees, indexes, damage).slice(after, limit));
  }

  /** The state of the secondary indexes. The call never waits. */
  public IndexState indexState() {
    return indexes.state();
  }

  /**
   * Whether the terms match the records. Only the first call waits: it reads the disk, like {@link
   * #get}.
   */
  public boolean hasCompleteIndexes() {
    IndexState state = indexes.state();
    if (state != IndexState.UNKNOWN) return state == IndexState.COMPLETE;
    synchronized (this) {
      return indexes.areComplete();
    }
  }

  /**
   * Continues the build of the secondary indexes, if they need one. Writes can come between the
   * calls. Throws like {@link #roots}.
   *
   * @param limit the maximum number of terms and records; 0 completes only an empty partition
   * @return whether the indexes are complete
   */
  public boolean buildIndexes(int limit) {
    if (awaitsPurge()) reading(() -> terms.buildPurge().slice(limit));
    synchronized (this) {
      return reading(() -> indexes.build(limit));
    }
  }

  private synchronized boolean awaitsPurge() {
    return indexes.awaitsPurge();
  }

  /** See {@link IndexBuildSlice#addTerms}. Any thread can call it. */
  synchronized Optional<Blob> addTerms(KeyRange records, Set<IndexName> names, int limit) {
    return reading(() -> new IndexBuildSlice(entries, terms, limit).addTerms(records, names));
  }

  /** Returns when the writer has the write that is in progress. */
  synchronized void awaitWrite() {
    // Each write holds this lock.
  }

  /** See {@link PartitionIndexes#purge}. Any thread can call it. */
  synchronized PartitionIndexes.Purged purge(Key key, List<IndexTerm> stored) {
    return indexes.purge(key, stored);
  }

  /** Holds back the results of reads until their writes are synced. */
  public HeldReads reads() {
    return writer.reads();
  }

  /** The terms of all stores of this database. */
  public NodeTerms terms() {
    return terms;
  }

  /** Corrections and failed writes change entries without {@link #put}. */
  private void clearSummaries() {
    tombstonesCounted = false;
    times.clear();
  }

  private void ensureLoaded() {
    reading(() -> trees.load(Integer.MAX_VALUE));
    ensureValid();
  }

  private void ensureValid() {
    boolean counted = !reading(trees::areValid);
    if (!counted) return;
    clearSummaries();
    reading(trees::ensureValid);
  }

  /**
   * Visits the records of the partition in the order of type, bucket and key, approximately as of
   * the call. Memory use is bounded by the size of the waiting writes.
   *
   * @throws StoreDamagedException if records are damaged; earlier ones may have been visited
   * @throws StorageFailedException if the disk cannot be read
   * @throws StorageClosedException if the directory is closed, also during the scan
   */
  public void forEach(RecordVisitor visitor) {
    scan(StoredKey.firstOf(partition), StoredKey.endOf(partition), visitor);
  }

  /** Visits the records after {@code key}, which need not exist, like {@link #forEach}. */
  public void forEachAfter(Key key, RecordVisitor visitor) {
    scan(new StoredKey(partition, key).next(), StoredKey.endOf(partition), visitor);
  }

  /** Visits the records of a bucket, like {@link #forEach}. */
  public void forEachIn(Bucket bucket, RecordVisitor visitor) {
    forEachIn(bucket, Blob.EMPTY, visitor);
  }

  /** Visits the records of a bucket from a name on, inclusive, like {@link #forEach}. */
  public void forEachIn(Bucket bucket, Blob from, RecordVisitor visitor) {
    scan(StoredKey.firstOf(partition, bucket, from), StoredKey.endOf(partition, bucket), visitor);
  }

  /**
   * Visits the records of a bucket from the last to the first, like {@link #forEach}.
   *
   * @param end the name above the first visited one; empty for all records
   */
  public void forEachBefore(Bucket bucket, Optional<Blob> end, RecordVisitor visitor) {
    byte[] to =
        end.map(name -> StoredKey.firstOf(partition, bucket, name))
            .orElse(StoredKey.endOf(partition, bucket));
    scan(StoredKey.firstOf(partition, bucket), to, true, visitor);
  }

  /** Visits the records of all buckets of a type, like {@link #forEach}. */
  public void forEachOf(String type, RecordVisitor visitor) {
    scan(StoredKey.firstOf(partition, type), StoredKey.endOf(partition, type), visitor);
  }

  /** Visits the records of a bucket and the later ones of its type, like {@link #forEach}. */
  public void forEachFrom(Bucket bucket, RecordVisitor visitor) {
    scan(StoredKey.firstOf(partition, bucket), StoredKey.endOf(partition, bucket.type()), visitor);
  }

  /** Visits the records of the later buckets of the same type, like {@link #forEach}. */
  public void forEachAfter(Bucket bucket, RecordVisitor visitor) {
    scan(StoredKey.endOf(partition, bucket), StoredKey.endOf(partition, bucket.type()), visitor);
  }

  /** The approximate size of all records; see {@link #bytesAfter}. */
  public long bytes() {
    return bytesFrom(StoredKey.firstOf(partition));
  }

  /**
   * The approximate size of the records after {@code key}. The call is cheap. If the engine has no
   * estimate, because all writes are recent, it adds up at most {@link #MAX_TOTAL_BYTES}.
   *
   * @throws StorageFailedException if the disk cannot be read
   * @throws StorageClosedException if the directory is closed
   */
  public long bytesAfter(Key key) {
    return bytesFrom(new StoredKey(partition, key).next());
  }

  private long bytesFrom(byte[] from) {
    byte[] to = StoredKey.endOf(partition);
    long counted = reading(() -> writer.approximateBytes(from, to));
    if (counted > 0) return counted;
    long[] bytes = {0};
    return reading(() -> {
      writer.scan(
          from, to, (key, value) -> (bytes[0] += key.length + value.length) < MAX_TOTAL_BYTES);
      return bytes[0];
    });
  }

  private void scan(byte[] from, byte[] to, RecordVisitor visitor) {
    scan(from, to, false, visitor);
  }

  private void scan(byte[] from, byte[] to, boolean isBackward, RecordVisitor visitor) {
    EntryVisitor decoding =
        (key, value) ->
            visitor.visit(
                PartitionEntries.decodedKey(key), PartitionEntries.decodedRecord(key, value));
    reading(() -> {
      writer.scan(
          from, to, isBackward, visitor.isShort() ? (ShortVisitor) decoding::visit : decoding);
      return true;
    });
  }

  private <T> T reading(Supplier<T> read) {
    try {
      return read.get();
    } catch (StoreDamagedException e) {
      throw reported(
          new StoreDamagedException("partition " + partition + ": " + e.getMessage(), e));
    }
  }

  private StoreDamagedException reported(StoreDamagedException found) {
    damage.reportDamage(found);
    return found;
  }
}
