package io.gramme.storage.records;

import io.gramme.core.merkle.HashTree;
import io.gramme.core.merkle.TreeNode;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.RecordUpdate.LeafChange;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The hash trees of one partition in memory, one per number of replicas in use.
 *
 * <p>The leaves on disk match the records, except after a failed write. Writes that waited behind
 * it, or an engine that restores the failed write later, can cause a difference. The trees are then
 * <i>invalid</i> until they are rebuilt from the records. Meanwhile writes do not change the
 * leaves. Not thread-safe.
 */
final class PartitionTrees {

  private static final int MAX_RECOUNTS = 3;

  private final PartitionEntries entries;
  private final StartValidity validity;
  private final SortedMap<Integer, HashTree> trees = new TreeMap<>();
  private boolean loaded;
  private boolean unreadable;
  private long failuresSeen;

  PartitionTrees(PartitionEntries entries, StartValidity validity) {
    this.entries = entries;
    this.validity = validity;
  }

  /**
   * Whether the trees match the records. The first call loads them; its cost grows with the number
   * of non-empty leaves.
   */
  boolean areValid() {
    if (loaded) return entries.writer().failures() == failuresSeen;
    if (unreadable || entries.writer().failures() > 0 || !validity.areLeavesValid(entries))
      return false;
    try {
      trees.clear();
      load();
    } catch (StoreDamagedException damaged) {
      unreadable = true;
    }
    return loaded;
  }

  private void load() {
    entries.forEach(
        EntryKind.LEAF,
        (key, value) -> {
          LeafKey leaf = PartitionEntries.decodedLeafKey(key);
          of(leaf.replicas()).setLeaf(leaf.leaf(), ChecksummedValue.readLong(key, value));
          return true;
        });
    loaded = true;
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
    loaded = true;
    failuresSeen = failures;
    validity.counted(entries);
    return repaired;
  }

  /** The changes on disk for changed leaves. The trees in memory stay the same. */
  List<EntryChange> changes(List<LeafChange> leafChanges) {
    List<EntryChange> changes = new ArrayList<>(leafChanges.size());
    for (LeafChange leafChange : leafChanges) {
      LeafKey key = new LeafKey(entries.partition(), leafChange.replicas(), leafChange.leaf());
      changes.add(
          key.holding(leafHash(leafChange.replicas(), leafChange.leaf()) ^ leafChange.bits()));
    }
    return changes;
  }

  /** Applies changed leaves to the trees in memory. */
  void flip(List<LeafChange> leafChanges) {
    for (LeafChange leafChange : leafChanges) {
      setLeaf(
          leafChange.replicas(),
          leafChange.leaf(),
          leafHash(leafChange.replicas(), leafChange.leaf()) ^ leafChange.bits());
    }
  }

  void setLeaf(int replicas, int leaf, long hash) {
    of(replicas).setLeaf(leaf, hash);
  }

  long leafHash(int replicas, int leaf) {
    return view(replicas).hash(new TreeNode(PartitionEntries.SHAPE.depth(), leaf));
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

  /** The numbers of replicas that have, or had, a tree. */
  List<Integer> replicaCounts() {
    return List.copyOf(trees.keySet());
  }

  SortedMap<Integer, Long> roots() {
    SortedMap<Integer, Long> roots = new TreeMap<>();
    trees.forEach(
        (replicas, tree) -> {
          if (tree.root() != 0) roots.put(replicas, tree.root());
        });
    return roots;
  }

  private HashTree of(int replicas) {
    return trees.computeIfAbsent(replicas, n -> HashTree.empty(PartitionEntries.SHAPE));
  }
}
