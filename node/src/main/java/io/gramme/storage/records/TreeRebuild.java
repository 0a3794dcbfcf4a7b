package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.HashTree;
import io.gramme.core.merkle.TreeNode;
import io.gramme.core.model.Key;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes the hash trees of a partition from its records, and corrects the index and the entries
 * by time that differ. An instance runs once.
 *
 * <p>One pass over the records and one over the index produce two sets of trees. Only the leaves
 * that differ are compared entry by entry. The rebuild therefore reads in order and writes only
 * differences. Memory use does not grow with the partition, apart from the trees.
 */
final class TreeRebuild {

  private static final int MAX_BATCH_CHANGES = 256;
  private static final List<EntryKind> TIME_INDEXES =
      List.of(EntryKind.TOMBSTONE, EntryKind.EXPIRY);

  private final PartitionEntries entries;
  private final SortedMap<Integer, HashTree> trees = new TreeMap<>();
  private final SortedMap<Integer, HashTree> indexed = new TreeMap<>();
  private final List<EntryChange> changes = new ArrayList<>();
  private long timeIndexSum;
  private int repaired;

  TreeRebuild(PartitionEntries entries) {
    this.entries = entries;
  }

  /**
   * Runs the rebuild.
   *
   * @return the number of corrected entries
   * @throws io.gramme.storage.engine.StoreDamagedException if a record is damaged
   * @throws io.gramme.storage.files.StorageFailedException if the writer rejects corrections
   */
  int run() {
    countRecords();
    countIndex();
    if (!differingLeaves().isEmpty()) repairIndex();
    countTimeIndex();
    if (timeIndexSum != 0) repairTimeIndex();
    flush();
    return repaired;
  }

  /** The trees of the records, by number of replicas. */
  SortedMap<Integer, HashTree> trees() {
    return trees;
  }

  private void countRecords() {
    forEachRecord((key, record) -> {
      EntryDigest digest = EntryDigest.of(key, record.siblings());
      of(trees, record.policy().replicas()).replace(digest.keyHash(), 0, digest.digest());
      TimeIndexKey.ofTombstone(entries.partition(), key, record).ifPresent(this::addTimeIndex);
      TimeIndexKey.ofExpiry(entries.partition(), key, record).ifPresent(this::addTimeIndex);
    });
  }

  private void addTimeIndex(TimeIndexKey indexKey) {
    long keyHash = EntryDigest.of(indexKey.key(), LocalRecord.NONE.siblings()).keyHash();
    int turn = indexKey.kind().letter();
    timeIndexSum ^= Long.rotateLeft(keyHash, turn) ^ keyHash * (2 * indexKey.millis() + 1);
  }

  private void countIndex() {
    entries.forEach(
        EntryKind.INDEX,
        (key, value) -> {
          IndexKey at = PartitionEntries.decodedIndexKey(key);
          long digest = PartitionEntries.digestOrAbsent(key, value);
          of(indexed, at.replicas()).replace(at.keyHash(), 0, digest);
          return true;
        });
  }

  /** The leaves whose index entries do not match the records, by number of replicas. */
  private Map<Integer, Set<TreeNode>> differingLeaves() {
    Map<Integer, Set<TreeNode>> differing = new TreeMap<>();
    indexed.keySet().forEach(replicas -> of(trees, replicas));
    trees.forEach((replicas, tree) -> {
      Set<TreeNode> leaves = Set.copyOf(tree.differences(of(indexed, replicas)));
      if (!leaves.isEmpty()) differing.put(replicas, leaves);
    });
    return differing;
  }

  private void repairIndex() {
    Map<Integer, Set<TreeNode>> differing = differingLeaves();
    entries.forEach(
        EntryKind.INDEX,
        (key, value) -> {
          IndexKey at = PartitionEntries.decodedIndexKey(key);
          if (isAmong(differing, at.replicas(), at.keyHash()) && !hasRecord(at))
            change(new EntryChange.Delete(key));
          return true;
        });
    forEachRecord((key, record) -> {
      EntryDigest digest = EntryDigest.of(key, record.siblings());
      int replicas = record.policy().replicas();
      if (!isAmong(differing, replicas, digest.keyHash())) return;
      byte[] at = new IndexKey(entries.partition(), replicas, digest.keyHash(), key).toBytes();
      boolean isCorrect =
          entries
              .writer()
              .get(at)
              .filter(value -> PartitionEntries.digestOrAbsent(at, value) == digest.digest())
              .isPresent();
      if (!isCorrect) change(ChecksummedValue.ofLong(digest.digest()).under(at));
    });
  }

  /**
   * Whether the record belongs at this position of the index. Another check compares the digest.
   */
  private boolean hasRecord(IndexKey at) {
    LocalRecord record = entries.record(at.key());
    return !record.siblings().isEmpty()
        && record.policy().replicas() == at.replicas()
        && EntryDigest.of(at.key(), record.siblings()).keyHash() == at.keyHash();
  }

  private static boolean isAmong(Map<Integer, Set<TreeNode>> leaves, int replicas, long keyHash) {
    TreeNode leaf =
        new TreeNode(PartitionEntries.SHAPE.depth(), PartitionEntries.SHAPE.leafOf(keyHash));
    return leaves.getOrDefault(replicas, Set.of()).contains(leaf);
  }

  private void countTimeIndex() {
    for (EntryKind kind : TIME_INDEXES) {
      entries.forEach(
          kind,
          (key, value) -> {
            if (PartitionEntries.matchesChecksum(key, value))
              addTimeIndex(PartitionEntries.decodedTimeIndexKey(kind, key));
            return true;
          });
    }
  }

  private void repairTimeIndex() {
    for (EntryKind kind : TIME_INDEXES) {
      entries.forEach(
          kind,
          (key, value) -> {
            TimeIndexKey at = PartitionEntries.decodedTimeIndexKey(kind, key);
            if (!at.asOf(entries.record(at.key())).filter(at::equals).isPresent())
              change(new EntryChange.Delete(key));
            else if (!PartitionEntries.matchesChecksum(key, value))
              change(ChecksummedValue.NOTHING.under(key));
            return true;
          });
    }
    forEachRecord((key, record) -> {
      repairMissing(TimeIndexKey.ofTombstone(entries.partition(), key, record));
      repairMissing(TimeIndexKey.ofExpiry(entries.partition(), key, record));
    });
  }

  private void repairMissing(Optional<TimeIndexKey> required) {
    required
        .map(TimeIndexKey::toBytes)
        .filter(at -> entries.writer().get(at).isEmpty())
        .ifPresent(at -> change(ChecksummedValue.NOTHING.under(at)));
  }

  @FunctionalInterface
  private interface RecordVisitor {
    void visit(Key key, LocalRecord record);
  }

  private void forEachRecord(RecordVisitor visitor) {
    entries.forEach(
        EntryKind.RECORD,
        (key, value) -> {
          visitor.visit(
              PartitionEntries.decodedKey(key), PartitionEntries.decodedRecord(key, value));
          return true;
        });
  }

  private void change(EntryChange change) {
    changes.add(change);
    if (changes.size() >= MAX_BATCH_CHANGES) flush();
  }

  private void flush() {
    entries.repair(List.copyOf(changes));
    repaired += changes.size();
    changes.clear();
  }

  private static HashTree of(SortedMap<Integer, HashTree> trees, int replicas) {
    return trees.computeIfAbsent(replicas, n -> HashTree.empty(PartitionEntries.SHAPE));
  }
}
