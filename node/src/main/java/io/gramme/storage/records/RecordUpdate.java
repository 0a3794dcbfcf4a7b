package io.gramme.storage.records;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.TreeShape;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.ChecksummedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The changes that replace one record of a key by another. They are written in one batch.
 *
 * @param changes the record, its index entry and its entries by time, as far as they differ
 * @param leafChanges the changed leaves of the hash trees
 * @param timeEntries the entries by time that the new record has
 * @param tombstones the change in the number of records that contain only tombstones: 1, 0 or -1
 */
record RecordUpdate(
    List<EntryChange> changes,
    List<LeafChange> leafChanges,
    List<TimeIndexKey> timeEntries,
    int tombstones) {

  /** An overwrite that frees less takes about as much for its own entries. */
  private static final int MIN_FREED_BYTES = 512;

  /**
   * A change of a leaf.
   *
   * @param replicas the number of replicas, which selects the tree
   * @param bits the bits that are XORed into the hash
   */
  record LeafChange(int replicas, int leaf, long bits) {}

  RecordUpdate {
    changes = List.copyOf(changes);
    leafChanges = List.copyOf(leafChanges);
    timeEntries = List.copyOf(timeEntries);
  }

  /**
   * The update from one record to another. {@link LocalRecord#NONE} stands for no record and is
   * never stored.
   */
  static RecordUpdate of(int partition, Key key, LocalRecord before, LocalRecord after) {
    EntryDigest from = EntryDigest.of(key, before.siblings());
    EntryDigest to = from.with(after.siblings());
    List<EntryChange> changes = new ArrayList<>();
    changes.add(record(new StoredKey(partition, key), after));
    List<LeafChange> leafChanges = new ArrayList<>();
    int leaf = TreeShape.DEFAULT.leafOf(from.keyHash());
    boolean stays = before.policy().replicas() == after.policy().replicas();
    if (from.digest() != EntryDigest.ABSENT && (!stays || to.digest() == EntryDigest.ABSENT)) {
      IndexKey gone = new IndexKey(partition, before.policy().replicas(), from.keyHash(), key);
      changes.add(new EntryChange.Delete(gone.toBytes()));
      leafChanges.add(new LeafChange(gone.replicas(), leaf, from.digest()));
    }
    if (to.digest() != EntryDigest.ABSENT && !(stays && to.digest() == from.digest())) {
      IndexKey here = new IndexKey(partition, after.policy().replicas(), to.keyHash(), key);
      changes.add(ChecksummedValue.ofLong(to.digest()).under(here.toBytes()));
      leafChanges.add(
          new LeafChange(here.replicas(), leaf, stays ? from.digest() ^ to.digest() : to.digest()));
    }
    Optional<TimeIndexKey> expiry = TimeIndexKey.ofExpiry(partition, key, after);
    replace(TimeIndexKey.ofExpiry(partition, key, before), expiry, changes);
    Optional<TimeIndexKey> oldTombstone = TimeIndexKey.ofTombstone(partition, key, before);
    Optional<TimeIndexKey> tombstone = TimeIndexKey.ofTombstone(partition, key, after);
    replace(oldTombstone, tombstone, changes);
    List<TimeIndexKey> timeEntries = new ArrayList<>();
    expiry.ifPresent(timeEntries::add);
    tombstone.ifPresent(timeEntries::add);
    int tombstones = (tombstone.isPresent() ? 1 : 0) - (oldTombstone.isPresent() ? 1 : 0);
    return new RecordUpdate(changes, leafChanges, timeEntries, tombstones);
  }

  /**
   * Whether an update frees space: the new record has no value, or at most half of the data. A
   * tombstone counts even for an absent key, because reaping needs it on every replica. So does a
   * vote for the stored revision, which adds nothing and which a read can need.
   */
  static boolean isShrinking(LocalRecord before, LocalRecord after) {
    long dataBytes = after.siblings().dataBytes();
    long oldBytes = before.siblings().dataBytes();
    return (oldBytes - dataBytes >= Math.max(dataBytes, MIN_FREED_BYTES))
        || after.siblings().isEmpty()
        || after.siblings().isDeleted()
        || after.dots().isVote() && (hasSameRevision(before, after) || isReduced(before, after));
  }

  /** A Redis client frees space by removing entries, and by a first or an earlier expiry. */
  private static boolean isReduced(LocalRecord before, LocalRecord after) {
    if (before.siblings().isEmpty()
        || !(before.siblings().versions().get(0).payload() instanceof Value old)
        || !(after.siblings().versions().get(0).payload() instanceof Value next)) return false;
    if (next.data().size() < old.data().size())
      return next.contentType().startsWith("application/vnd.gramme.redis-");
    return next.expiry() instanceof Expiry.At end
        && !old.expiry().hasPassed(end.millis())
        && next.data().equals(old.data());
  }

  /**
   * Whether a change log names the key: the record gains or loses a dot, or a value or state
   * expires. Reaping and cleanup remove a record without a change that a client could see.
   */
  static boolean isLogged(Siblings before, Siblings after) {
    if (after.isEmpty() || before == after) return false;
    if (!before.hasSameVersionsAs(after)) return true;
    for (int i = 0; i < after.size(); i++)
      if (before.versions().get(i).isEmpty() != after.versions().get(i).isEmpty()) return true;
    return false;
  }

  private static boolean hasSameRevision(LocalRecord before, LocalRecord after) {
    return !before.siblings().isEmpty()
        && Ballots.revisionOf(before.siblings()) == Ballots.revisionOf(after.siblings());
  }

  /** The size of a record on disk, with its metadata. */
  static long storedBytes(LocalRecord record) {
    return record.siblings().isEmpty() ? 0 : ByteWriter.sizeOf(record::writeTo);
  }

  private static EntryChange record(StoredKey key, LocalRecord after) {
    return after.siblings().isEmpty()
        ? new EntryChange.Delete(key.toBytes())
        : new ChecksummedValue(after.expectedBytes(), after::writeTo).under(key.toBytes());
  }

  private static void replace(
      Optional<TimeIndexKey> from, Optional<TimeIndexKey> to, List<EntryChange> changes) {
    if (from.equals(to)) return;
    from.ifPresent(gone -> changes.add(new EntryChange.Delete(gone.toBytes())));
    to.ifPresent(here -> changes.add(ChecksummedValue.NOTHING.under(here.toBytes())));
  }
}
