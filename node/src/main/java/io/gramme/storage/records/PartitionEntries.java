package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.merkle.TreeShape;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.Engine.EntryVisitor;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and decodes the entries of one partition. All read methods throw like {@link
 * GroupCommit#get}, and throw {@link StoreDamagedException} for a damaged entry.
 *
 * @param partition from 0
 */
record PartitionEntries(int partition, GroupCommit writer) {

  static final TreeShape SHAPE = TreeShape.DEFAULT;

  private static final Logger LOG = LoggerFactory.getLogger(PartitionEntries.class);

  /** The record of a key, or {@link LocalRecord#NONE}. */
  LocalRecord record(Key key) {
    byte[] stored = new StoredKey(partition, key).toBytes();
    Optional<byte[]> value = writer.get(stored);
    return value.isPresent() ? decodedRecord(stored, value.get()) : LocalRecord.NONE;
  }

  /**
   * The record of a key; empty if it is damaged. The check of the record itself reports the damage.
   */
  Optional<LocalRecord> readable(Key key) {
    byte[] stored = new StoredKey(partition, key).toBytes();
    Optional<byte[]> value = writer.get(stored);
    if (value.isEmpty()) return Optional.of(LocalRecord.NONE);
    try {
      return Optional.of(decodedRecord(stored, value.get()));
    } catch (StoreDamagedException damaged) {
      return Optional.empty();
    }
  }

  static LocalRecord decodedRecord(byte[] key, byte[] value) {
    try {
      return LocalRecord.readFrom(ChecksummedValue.read(key, value));
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(e.getMessage(), e);
    }
  }

  static Key decodedKey(byte[] key) {
    try {
      return StoredKey.fromBytes(key).key();
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(e.getMessage(), e);
    }
  }

  static IndexKey decodedIndexKey(byte[] key) {
    try {
      return IndexKey.fromBytes(key);
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(e.getMessage(), e);
    }
  }

  static TimeIndexKey decodedTimeIndexKey(EntryKind kind, byte[] key) {
    try {
      return TimeIndexKey.fromBytes(kind, key);
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(e.getMessage(), e);
    }
  }

  /**
   * A leaf without a hash. Version 0.6.0 stores the leaves of its trees, and rebuilds them if it
   * finds this one. It must reach the disk with the first change of the index in each start, or
   * that version would trust its old leaves after a downgrade.
   */
  EntryChange voidLeaves() {
    return ChecksummedValue.NOTHING.under(
        EntryKind.FORMER_LEAF.begin(partition).writeByte(1).writeInt(0).toByteArray());
  }

  /** The number in an entry, 0 if the entry does not exist. */
  long longAt(byte[] key) {
    Optional<byte[]> value = writer.get(key);
    return value.isPresent() ? ChecksummedValue.readLong(key, value.get()) : 0;
  }

  /** Visits all entries of a kind. */
  void forEach(EntryKind kind, EntryVisitor visitor) {
    writer.scan(kind.firstOf(partition), kind.endOf(partition), visitor);
  }

  /** The keys of a leaf with their digests. */
  List<LeafEntry> leaf(int replicas, int leaf) {
    List<LeafEntry> entries = new ArrayList<>();
    forEachOfLeaf(
        replicas,
        leaf,
        (key, value) ->
            entries.add(
                new LeafEntry(decodedIndexKey(key).key(), ChecksummedValue.readLong(key, value))));
    return entries;
  }

  /** The hash of a leaf according to its index entries. Damaged entries are ignored. */
  long leafHash(int replicas, int leaf) {
    long[] hash = {0};
    forEachOfLeaf(
        replicas,
        leaf,
        (key, value) -> {
          hash[0] ^= digestOrAbsent(key, value);
          return true;
        });
    return hash[0];
  }

  /** The digest in an index entry, or {@link EntryDigest#ABSENT} if the entry is damaged. */
  static long digestOrAbsent(byte[] key, byte[] value) {
    try {
      return ChecksummedValue.readLong(key, value);
    } catch (StoreDamagedException damaged) {
      return EntryDigest.ABSENT;
    }
  }

  static boolean matchesChecksum(byte[] key, byte[] value) {
    try {
      ChecksummedValue.read(key, value);
      return true;
    } catch (StoreDamagedException damaged) {
      return false;
    }
  }

  private void forEachOfLeaf(int replicas, int leaf, EntryVisitor visitor) {
    writer.scan(
        IndexKey.firstOf(partition, replicas, SHAPE, leaf),
        IndexKey.endOf(partition, replicas, SHAPE, leaf),
        visitor);
  }

  /**
   * Corrects entries. Reaping and expiry wait for corrections, so these pass on a low disk.
   *
   * @throws StorageFailedException if the writer rejects the changes
   */
  void repair(List<EntryChange> changes) {
    if (changes.isEmpty()) return;
    WriteListener listener =
        new WriteListener() {
          @Override
          public void stored() {
            LOG.info("Corrected {} entries of partition {}", changes.size(), partition);
          }

          @Override
          public void failed(WriteFailure reason) {
            LOG.warn(
                "Cannot correct entries of partition {}. The next scrub tries again: {}",
                partition,
                reason);
          }
        };
    List<EntryChange> all = new ArrayList<>(changes);
    all.add(voidLeaves());
    if (!writer.submitShrinking(all, 0, Durability.OS, listener))
      throw new StorageFailedException(
          "the entries of partition "
              + partition
              + " need corrections, but the disk accepts no writes");
  }
}
