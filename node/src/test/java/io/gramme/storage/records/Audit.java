package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.RecordTerms;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.HashTree;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.merkle.TreeNode;
import io.gramme.core.merkle.TreeShape;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.DeadRange;
import io.gramme.storage.entries.EntryKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes the trees, the index, the entries by time and the terms of a partition from its records,
 * and compares them with the store.
 */
public final class Audit {

  private static final List<EntryKind> NOT_DERIVED =
      List.of(EntryKind.RECORD, EntryKind.COUNTED, EntryKind.FORMER_LEAF);

  private final int partition;
  private final SortedMap<Blob, Blob> entries = new TreeMap<>();
  private final SortedMap<Integer, HashTree> trees = new TreeMap<>();
  private final SortedMap<Integer, SortedMap<Integer, List<LeafEntry>>> leaves = new TreeMap<>();
  private final List<TimeIndexKey> tombstones = new ArrayList<>();
  private final List<TimeIndexKey> expiries = new ArrayList<>();

  private Audit(int partition) {
    this.partition = partition;
  }

  /**
   * Compares the entries on disk, and the results of all methods of the store. It first runs a
   * build if the store asks for one.
   */
  public static void check(DataDirectory directory, int partition) {
    boolean isComplete = false;
    while (!isComplete) isComplete = directory.store(partition).buildIndexes(3);
    Audit audit = recorded(directory, partition);
    audit.checkStore(directory.store(partition));
    assertThat(derived(directory, partition)).isEqualTo(audit.entries);
  }

  private static Audit recorded(DataDirectory directory, int partition) {
    Audit audit = new Audit(partition);
    directory
        .store(partition)
        .forEach((key, record) -> {
          audit.add(key, record, directory.declaredIndexes().of(key.bucket()));
          return true;
        });
    return audit;
  }

  private void add(Key key, LocalRecord record, FieldIndexes declared) {
    assertThat(record.siblings().isEmpty()).isFalse();
    EntryDigest digest = EntryDigest.of(key, record.siblings());
    int replicas = record.policy().replicas();
    int leaf =
        trees
            .computeIfAbsent(replicas, n -> HashTree.empty(TreeShape.DEFAULT))
            .replace(digest.keyHash(), EntryDigest.ABSENT, digest.digest());
    leaves
        .computeIfAbsent(replicas, n -> new TreeMap<>())
        .computeIfAbsent(leaf, n -> new ArrayList<>())
        .add(new LeafEntry(key, digest.digest()));
    put(
        new IndexKey(partition, replicas, digest.keyHash(), key).toBytes(),
        longOf(digest.digest()));
    addTimeIndex(key, record);
    RecordTerms.of(key, record.siblings(), declared)
        .forEach((term, expiry) ->
            put(
                new TermKey(partition, key, term).toBytes(),
                longOf(record.siblings().size() > 1 ? ~expiry : expiry)));
  }

  private void addTimeIndex(Key key, LocalRecord record) {
    record.siblings().versions().stream()
        .flatMapToLong(version -> version.expiresMillis().stream())
        .min()
        .ifPresent(millis -> expiries.add(indexKey(EntryKind.EXPIRY, millis, key)));
    if (record.siblings().isDeleted())
      tombstones.add(indexKey(EntryKind.TOMBSTONE, record.siblings().latestTime().millis(), key));
  }

  private TimeIndexKey indexKey(EntryKind kind, long millis, Key key) {
    TimeIndexKey indexKey = new TimeIndexKey(kind, partition, millis, key);
    put(indexKey.toBytes(), new byte[0]);
    return indexKey;
  }

  private void put(byte[] key, byte[] value) {
    ChecksummedValue checked = new ChecksummedValue(value.length, out -> out.writeRaw(value));
    entries.put(Blob.wrap(key), Blob.wrap(checked.under(key).value()));
  }

  private static byte[] longOf(long value) {
    return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
  }

  private void checkStore(Store store) {
    SortedMap<Integer, Long> roots = new TreeMap<>();
    trees.forEach((replicas, tree) -> roots.put(replicas, tree.root()));
    assertThat(store.roots()).isEqualTo(roots);
    trees.forEach((replicas, tree) -> checkTree(store, replicas, tree));
    assertThat(store.roots()).doesNotContainKey(99);
    assertThat(store.branch(99, TreeNode.ROOT))
        .isEqualTo(HashTree.empty(TreeShape.DEFAULT).branch(TreeNode.ROOT));
    checkTombstones(store);
  }

  private void checkTree(Store store, int replicas, HashTree tree) {
    for (int i = 0; i < TreeShape.DEFAULT.width(); i++) {
      TreeNode node = TreeNode.ROOT.child(i, TreeShape.DEFAULT);
      assertThat(store.branch(replicas, node)).isEqualTo(tree.branch(node));
    }
    assertThat(store.branch(replicas, TreeNode.ROOT)).isEqualTo(tree.branch(TreeNode.ROOT));
    leaves
        .get(replicas)
        .forEach((leaf, expected) ->
            assertThat(store.leaf(replicas, leaf)).containsExactlyInAnyOrderElementsOf(expected));
  }

  private void checkTombstones(Store store) {
    assertThat(store.tombstones()).isEqualTo(tombstones.size());
    List<Key> all = new ArrayList<>();
    List<Store.Deleted> page = store.tombstonesBefore(Blob.EMPTY, Long.MAX_VALUE, 2);
    while (!page.isEmpty()) {
      page.forEach(each -> all.add(each.key()));
      page = store.tombstonesBefore(page.get(page.size() - 1).position(), Long.MAX_VALUE, 2);
    }
    assertThat(all)
        .containsExactlyInAnyOrderElementsOf(tombstones.stream().map(TimeIndexKey::key).toList());
    assertThat(store.expiringBefore(Long.MAX_VALUE, Integer.MAX_VALUE))
        .containsExactlyInAnyOrderElementsOf(expiries.stream().map(TimeIndexKey::key).toList());
    assertThat(all.stream().map(key -> store.get(key).siblings().latestTime().millis())).isSorted();
    assertThat(store.oldestTombstoneMillis().stream().boxed())
        .containsExactlyElementsOf(
            tombstones.stream().map(TimeIndexKey::millis).sorted().limit(1).toList());
  }

  /** The stored entries that depend on records. */
  private static SortedMap<Blob, Blob> derived(DataDirectory directory, int partition) {
    SortedMap<Blob, Blob> found = new TreeMap<>();
    directory
        .writer()
        .scan(
            ByteBuffer.allocate(4).putInt(partition).array(),
            ByteBuffer.allocate(4).putInt(partition + 1).array(),
            (key, value) -> {
              boolean isStop = key.length <= DeadRange.SECTION_BYTES + 1;
              if (!isStop && NOT_DERIVED.stream().noneMatch(it -> it.isKindOf(key)))
                found.put(Blob.wrap(key), Blob.wrap(value));
              return true;
            });
    directory
        .writer()
        .scan(
            EntryKind.TERM.firstOf(EntryKind.NODE),
            EntryKind.TERM.endOf(EntryKind.NODE),
            (key, value) -> {
              if (TermKey.partitionOf(key) == partition)
                found.put(Blob.wrap(key), Blob.wrap(value));
              return true;
            });
    return found;
  }
}
