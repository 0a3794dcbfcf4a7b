package io.gramme.storage.records;

import io.gramme.core.merkle.HashTree;
import io.gramme.core.merkle.TreeNode;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.RecordUpdate.LeafChange;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The hash trees of one partition in memory, one per number of replicas in use.
 *
 * <p>A leaf is the XOR of its index entries, so the trees are loaded from the index, in its order
 * and in slices. A write changes only the leaves that are loaded: the load finds the others in the
 * index.
 *
 * <p>The index matches the records, except after a failed write. Writes that waited behind it, or
 * an engine that restores the failed write later, can cause a difference. The trees are then
 * <i>invalid</i> until they are rebuilt from the records. Not thread-safe.
 */
final class PartitionTrees {

  private static final int MAX_RECOUNTS = 3;

  /** The position after all leaves. */
  private static final long END = Long.MAX_VALUE;

  private final PartitionEntries entries;
  private final StartValidity validity;
  private final SortedMap<Integer, HashTree> trees = new TreeMap<>();

  /** The position of the first leaf that is not loaded. */
  private long loadedBelow;

  private boolean isTrusted;
  private boolean isUnreadable;
  private long failuresSeen;

  PartitionTrees(PartitionEntries entries, StartValidity validity) {
    this.entries = entries;
    this.validity = validity;
  }

  /** Whether the index matches the records, and so the trees as far as they are loaded. */
  boolean areValid() {
    if (isUnreadable || entries.writer().failures() != failuresSeen) return false;
    isTrusted = isTrusted || validity.isIndexValid(entries);
    return isTrusted;
  }

  /**
   * Loads the next whole leaves. A damaged entry makes the trees invalid.
   *
   * @param limit the number of entries after which it begins no further leaf; at least 1
   * @return whether nothing is left to load, also because the trees need a rebuild
   */
  boolean load(int limit) {
    if (loadedBelow == END || !areValid()) return true;
    int partition = entries.partition();
    SortedMap<Long, Long> hashes = new TreeMap<>();
    long[] end = {END};
    int[] count = {0};
    try {
      entries
          .writer()
          .scan(
              IndexKey.firstOf(
                  partition, replicasAt(loadedBelow), PartitionEntries.SHAPE, (int) loadedBelow),
              EntryKind.INDEX.endOf(partition),
              (key, value) -> {
                IndexKey at = PartitionEntries.decodedIndexKey(key);
                long position = positionOf(at);
                if (count[0]++ >= limit && position != hashes.lastKey()) end[0] = position;
                else hashes.merge(position, ChecksummedValue.readLong(key, value), (a, b) -> a ^ b);
                return end[0] == END;
              });
    } catch (StoreDamagedException damaged) {
      isUnreadable = true;
      return true;
    }
    loadedBelow = end[0];
    hashes.forEach((position, hash) -> setLeaf(replicasAt(position), position.intValue(), hash));
    return loadedBelow == END;
  }

  /** A number for the leaf of an entry. These numbers have the order of the index. */
  static long positionOf(IndexKey at) {
    return positionOf(at.replicas(), PartitionEntries.SHAPE.leafOf(at.keyHash()));
  }

  private static long positionOf(int replicas, int leaf) {
    return (long) replicas << Integer.SIZE | leaf;
  }

  private static int replicasAt(long position) {
    return (int) (position >>> Integer.SIZE);
  }

  boolean isLoaded(int replicas, int leaf) {
    return positionOf(replicas, leaf) < loadedBelow;
  }

  /**
   * Rebuilds the trees if they are invalid.
   *
   * @return the number of corrected entries
   * @throws StoreDamagedException if a record is damaged
   * @throws StorageFailedException if writes fail during the rebuild, or the writer rejects the
   *     corrections
   */
  int ensureValid() {
    int repaired = 0;
    for (int i = 0; i < MAX_RECOUNTS && !areValid(); i++) repaired += count();
    if (areValid()) return repaired;
    throw new StorageFailedException(
        "the hash trees of partition "
            + entries.partition()
            + " cannot be rebuilt while writes fail");
  }

  /**
   * Rebuilds the trees from the records, and corrects the entries that differ.
   *
   * @return the number of corrected entries
   */
  int count() {
    long failures = entries.writer().failures();
    TreeRebuild rebuild = new TreeRebuild(entries);
    int repaired = rebuild.run();
    trees.clear();
    trees.putAll(rebuild.trees());
    loadedBelow = END;
    isTrusted = true;
    isUnreadable = false;
    failuresSeen = failures;
    validity.counted(entries);
    return repaired;
  }

  /** Applies changed leaves to the trees. */
  void flip(List<LeafChange> leafChanges) {
    for (LeafChange leafChange : leafChanges) {
      setLeaf(
          leafChange.replicas(),
          leafChange.leaf(),
          leafHash(leafChange.replicas(), leafChange.leaf()) ^ leafChange.bits());
    }
  }

  /** Has no effect on a leaf that is not loaded. */
  void setLeaf(int replicas, int leaf, long hash) {
    if (isLoaded(replicas, leaf)) of(replicas).setLeaf(leaf, hash);
  }

  /** 0 for a leaf that is not loaded. */
  long leafHash(int replicas, int leaf) {
    HashTree tree = trees.get(replicas);
    return tree == null ? 0 : tree.hash(new TreeNode(PartitionEntries.SHAPE.depth(), leaf));
  }

  /**
   * The tree of the keys with this number of replicas, possibly empty. The caller must not change
   * it.
   */
  HashTree view(int replicas) {
    return trees.containsKey(replicas)
        ? trees.get(replicas)
        : HashTree.empty(PartitionEntries.SHAPE);
  }

  SortedMap<Integer, Long> roots() {
    SortedMap<Integer, Long> roots = new TreeMap<>();
    trees.forEach((replicas, tree) -> {
      if (tree.root() != 0) roots.put(replicas, tree.root());
    });
    return roots;
  }

  private HashTree of(int replicas) {
    return trees.computeIfAbsent(replicas, n -> HashTree.empty(PartitionEntries.SHAPE));
  }
}
