package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Checks one slice of a partition's entries, of all kinds, in the order of their keys.
 *
 * <p>A record or a voter entry is correct if its checksum matches. Every other entry must match the
 * records. Each record needs its index entry, its entries by time and its terms, and no others may
 * exist. The hash of a leaf must be the XOR of its index entries.
 *
 * <p>Incomplete terms are no damage, and are left to their build. A {@link TermPurge} finds the
 * terms without a record. Wrong entries are corrected immediately, an index entry together with its
 * leaf. Slices do not depend on each other, so writes can come between them. An instance checks one
 * slice.
 */
final class ScrubPass {

  /** The size of the records after which a slice ends: 4 MiB. Requests of the partition wait. */
  private static final long MAX_RECORD_BYTES = 4 << 20;

  private final PartitionEntries entries;
  private final PartitionTrees trees;
  private final PartitionIndexes indexes;
  private final DamageReporter damage;
  private final TermCheck terms;

  private final List<String> removed = new ArrayList<>();
  private int checked;
  private long recordBytes;
  private int repaired;
  private boolean hasMore;
  private byte[] last = {};
  private long lastPosition = -1;

  ScrubPass(
      PartitionEntries entries,
      PartitionTrees trees,
      PartitionIndexes indexes,
      DamageReporter damage) {
    this.entries = entries;
    this.trees = trees;
    this.indexes = indexes;
    this.damage = damage;
    this.terms = indexes.check(this::repair);
  }

  /**
   * Checks the next entries.
   *
   * @param after the last key of the previous slice
   * @param limit the maximum number of entries, at least 1
   */
  ScrubResult slice(Optional<Blob> after, int limit) {
    ensureValid();
    byte[] from =
        after
            .map(position -> Arrays.copyOf(position.bytes(), position.size() + 1))
            .orElseGet(() -> partitionStart(entries.partition()));
    entries
        .writer()
        .scan(
            from,
            partitionStart(entries.partition() + 1),
            (key, value) -> {
              hasMore =
                  checked == limit || recordBytes >= MAX_RECORD_BYTES || terms.hasWorkedEnough();
              if (hasMore) return false;
              checked++;
              last = key;
              check(key, value);
              return true;
            });
    return new ScrubResult(
        hasMore ? Optional.of(Blob.wrap(last)) : Optional.empty(), checked, repaired, removed);
  }

  /**
   * Damaged records prevent a rebuild of the trees. This pass removes them, and a later one
   * corrects the leaves.
   */
  private void ensureValid() {
    try {
      repaired += trees.ensureValid();
    } catch (StoreDamagedException damaged) {
      damage.reportDamage(damaged);
    }
  }

  private static byte[] partitionStart(int partition) {
    return ByteWriter.growing(Integer.BYTES).writeInt(partition).toByteArray();
  }

  private void check(byte[] key, byte[] value) {
    try {
      if (EntryKind.INDEX.isKindOf(key))
        checkIndex(PartitionEntries.decodedIndexKey(key), key, value);
      else if (EntryKind.TOMBSTONE.isKindOf(key)) checkTimeIndex(EntryKind.TOMBSTONE, key, value);
      else if (EntryKind.EXPIRY.isKindOf(key)) checkTimeIndex(EntryKind.EXPIRY, key, value);
    } catch (StoreDamagedException damagedKey) {
      repair(new EntryChange.Delete(key));
    }
    if (EntryKind.RECORD.isKindOf(key)) checkRecord(key, value);
    else if (EntryKind.VOTER.isKindOf(key)) checkVoterEntry(key, value);
  }

  /** Nothing here can restore the ceiling, so the replica must enrol again. */
  private void checkVoterEntry(byte[] key, byte[] value) {
    try {
      VoterEntry.of(key, value);
    } catch (StoreDamagedException damaged) {
      damage.reportRemoval(damaged);
      repair(new EntryChange.Delete(key));
    }
  }

  private void checkIndex(IndexKey at, byte[] key, byte[] value) {
    long position = PartitionTrees.positionOf(at);
    if (position != lastPosition && correctLeaf(at)) repaired++;
    lastPosition = position;
    Optional<LocalRecord> record = readable(at.key());
    if (record.isEmpty()) return;
    EntryDigest digest = EntryDigest.of(at.key(), record.get().siblings());
    boolean belongs =
        record.get().policy().replicas() == at.replicas() && digest.keyHash() == at.keyHash();
    long correct = belongs ? digest.digest() : EntryDigest.ABSENT;
    long found = PartitionEntries.digestOrAbsent(key, value);
    if (correct == EntryDigest.ABSENT || found != correct) repairIndex(at, correct);
  }

  private Optional<LocalRecord> readable(Key key) {
    Optional<LocalRecord> record = entries.readable(key);
    record.ifPresent(found -> recordBytes += found.siblings().memoryBytes());
    return record;
  }

  /** Sets the leaf of an entry to the hash that the index gives. Returns whether it differed. */
  private boolean correctLeaf(IndexKey at) {
    int leaf = PartitionEntries.SHAPE.leafOf(at.keyHash());
    if (!trees.areValid() || !trees.isLoaded(at.replicas(), leaf)) return false;
    long found = trees.leafHash(at.replicas(), leaf);
    long correct = entries.leafHash(at.replicas(), leaf);
    trees.setLeaf(at.replicas(), leaf, correct);
    return found != correct;
  }

  private void checkRecord(byte[] key, byte[] value) {
    recordBytes += value.length;
    Key name;
    LocalRecord record;
    try {
      name = PartitionEntries.decodedKey(key);
      record = PartitionEntries.decodedRecord(key, value);
    } catch (StoreDamagedException damaged) {
      remove(key, damaged);
      return;
    }
    EntryDigest digest = EntryDigest.of(name, record.siblings());
    IndexKey at =
        new IndexKey(entries.partition(), record.policy().replicas(), digest.keyHash(), name);
    Optional<byte[]> stored = entries.writer().get(at.toBytes());
    long found =
        stored.isPresent() ? PartitionEntries.digestOrAbsent(at.toBytes(), stored.get()) : 0;
    if (found != digest.digest()) repairIndex(at, digest.digest());
    repairMissing(TimeIndexKey.ofTombstone(entries.partition(), name, record));
    repairMissing(TimeIndexKey.ofExpiry(entries.partition(), name, record));
    if (indexes.areComplete(name.bucket())) terms.checkRecord(name, record);
  }

  private void repairMissing(Optional<TimeIndexKey> required) {
    required
        .map(TimeIndexKey::toBytes)
        .filter(indexKey -> entries.writer().get(indexKey).isEmpty())
        .ifPresent(indexKey -> repair(ChecksummedValue.NOTHING.under(indexKey)));
  }

  /**
   * Removes the entries that belong to the record first. After a crash the next pass therefore
   * finds the record again. Its terms are unknown, so only a build finds them.
   */
  private void remove(byte[] key, StoreDamagedException reason) {
    String path = HexFormat.of().formatHex(key);
    try {
      Key name = PartitionEntries.decodedKey(key);
      path = name.path();
      damage.reportRemoval(
          new StoreDamagedException("the record of " + path + ": " + reason.getMessage()));
      removeFromIndex(name);
    } catch (StoreDamagedException damagedKey) {
      damage.reportRemoval(
          new StoreDamagedException("the record at " + path + " has a damaged key"));
    }
    entries.repair(List.of(new EntryChange.Delete(key), indexes.revoke()));
    removed.add(path);
  }

  private void removeFromIndex(Key name) {
    long keyHash = EntryDigest.of(name, LocalRecord.NONE.siblings()).keyHash();
    for (int replicas = 1; replicas <= ReplicationPolicy.MAX_REPLICAS; replicas++) {
      IndexKey at = new IndexKey(entries.partition(), replicas, keyHash, name);
      if (entries.writer().get(at.toBytes()).isPresent()) repairIndex(at, EntryDigest.ABSENT);
    }
  }

  private void checkTimeIndex(EntryKind kind, byte[] key, byte[] value) {
    TimeIndexKey at = PartitionEntries.decodedTimeIndexKey(kind, key);
    Optional<LocalRecord> record = readable(at.key());
    if (record.isEmpty()) return;
    boolean correct = at.asOf(record.get()).filter(at::equals).isPresent();
    if (!correct) repair(new EntryChange.Delete(key));
    else if (!PartitionEntries.matchesChecksum(key, value))
      repair(ChecksummedValue.NOTHING.under(key));
  }

  private void repairIndex(IndexKey at, long correct) {
    byte[] key = at.toBytes();
    repair(
        correct == EntryDigest.ABSENT
            ? new EntryChange.Delete(key)
            : ChecksummedValue.ofLong(correct).under(key));
    correctLeaf(at);
  }

  private void repair(EntryChange change) {
    entries.repair(List.of(change));
    repaired++;
  }
}
