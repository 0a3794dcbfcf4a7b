package io.gramme.storage.records;

import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.Answer;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trees are loaded from the index, in slices between which writes continue. */
class TreeLoadTest {

  private static final int PARTITION = 3;
  private static final int KEYS = 3 * Store.TREE_SLICE_ENTRIES;

  @TempDir Path root;
  @AutoClose private DataDirectory directory;
  private Store store;

  @BeforeEach
  void open() {
    directory = TestDirectory.at(root, EngineContract.SMALL.withEngine(EngineChoice.MEMORY)).open();
    store = directory.store(PARTITION);
  }

  @Test
  void countsEachWriteBetweenSlicesOnce() {
    for (int i = 0; i < KEYS; i++) put(key(i), holding(1, 2 + i % 2));
    Random random = new Random(1);
    int slices = 1;
    for (; !store.loadTrees(); slices++)
      for (int i = 0; i < 2_000; i++)
        put(
            key(random.nextInt(KEYS + 500)),
            i % 9 == 0 ? LocalRecord.NONE : holding(1 + slices, 1 + random.nextInt(4)));
    assertThat(slices).isGreaterThan(2);
    Audit.check(directory, PARTITION);
  }

  @Test
  void rebuildsIndexWithDamagedEntry() {
    for (int i = 0; i < 9; i++) put(key(i), holding(1, 3));
    long hash = EntryDigest.of(key(4), LocalRecord.NONE.siblings()).keyHash();
    write(new EntryChange.Put(new IndexKey(PARTITION, 3, hash, key(4)).toBytes(), new byte[12]));
    assertThat(store.loadTrees()).isTrue();
    Audit.check(directory, PARTITION);
  }

  @Test
  void ignoresLeavesOfFormat5() {
    put(key(1), holding(1, 3));
    write(
        ChecksummedValue.ofLong(7)
            .under(EntryKind.FORMER_LEAF.begin(PARTITION).writeByte(3).writeInt(9).toByteArray()));
    Audit.check(directory, PARTITION);
  }

  private void put(Key key, LocalRecord record) {
    Answer answer = new Answer();
    store.put(key, store.get(key), record, Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private void write(EntryChange change) {
    Answer answer = new Answer();
    directory.writer().submit(List.of(change), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }
}
