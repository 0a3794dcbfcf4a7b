package io.gramme.storage.records;

import static io.gramme.storage.Cart.deleted;
import static io.gramme.storage.Cart.expiring;
import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.TreeShape;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.FailingEngine.Next;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.entries.EntryKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** After rejected or failed writes, the trees match the records, also after a crash. */
class FailedWriteTest {

  private static final int PARTITION = 3;

  private final SecureRandom random = new SecureRandom();
  private final Scratch scratch = Scratch.create();
  private final FailingEngine.Switch broken = new FailingEngine.Switch();
  private final List<DataDirectory> opened = new ArrayList<>();
  private final Path data = scratch.at("data");

  @AfterEach
  void clean() {
    broken.goOn();
    opened.forEach(DataDirectory::close);
    scratch.close();
  }

  @Test
  void keepsTreesWhenWriteIsRejected() {
    DataDirectory directory = open(data, new StorageSettings.Queue(1, 1 << 20));
    Store store = directory.store(PARTITION);
    Answer taken = stalled(store, key(1), deleted(1, 3));
    SortedMap<Integer, Long> roots = store.roots();
    assertThat(store.tombstones()).isEqualTo(1);
    assertThat(put(store, key(1), holding(2)).results()).containsExactly("OVERLOADED");
    assertThat(put(store, key(2), deleted(2, 5)).results()).containsExactly("OVERLOADED");
    assertThat(store.roots()).isEqualTo(roots);
    assertThat(store.tombstones()).isEqualTo(1);
    broken.goOn();
    assertThat(taken.await()).isEqualTo(Answer.STORED);
    Audit.check(directory, PARTITION);
  }

  @Test
  void scansForExpiredValuesOnlyWhenOneCanBeDue() {
    Store store = open(data, StorageSettings.DEFAULTS.queue()).store(PARTITION);
    put(store, key(1), expiring(5_000, 3)).await();
    assertThat(store.expiringBefore(2_000, 9)).isEmpty();
    int scans = broken.scans().size();
    assertThat(store.expiringBefore(6_000, 9)).isEmpty();
    assertThat(broken.scans()).hasSize(scans);
    put(store, key(2), expiring(3_000, 3)).await();
    assertThat(store.expiringBefore(4_001, 9)).containsExactly(key(2));
    assertThat(store.expiringBefore(6_001, 9)).containsExactly(key(2), key(1));
  }

  @Test
  void findsExpiredValueWhoseReplacementFailed() {
    DataDirectory directory = open(data, StorageSettings.DEFAULTS.queue());
    Store store = directory.store(PARTITION);
    put(store, key(1), expiring(1, 3)).await();
    Answer replaced = stalled(store, key(1), holding(2));
    assertThat(store.expiringBefore(Long.MAX_VALUE, 9)).isEmpty();
    broken.next(Next.FAILS);
    broken.goOn();
    assertThat(replaced.await()).isNotEqualTo(Answer.STORED);
    awaitAdmission(directory);
    assertThat(store.expiringBefore(Long.MAX_VALUE, 9)).containsExactly(key(1));
  }

  @Test
  void excludesFailedWriteFromTrees() {
    DataDirectory directory = failWithOthersBehind(Next.FAILS);
    assertThat(directory.store(PARTITION).get(keysOfOneLeaf().get(0))).isEqualTo(LocalRecord.NONE);
    awaitAdmission(directory);
    Audit.check(directory, PARTITION);
  }

  @Test
  void rebuildsTreesWhenCrashFollowsFailedWrite() {
    for (Next how : List.of(Next.FAILS, Next.HAPPENS_AND_FAILS)) {
      failWithOthersBehind(how);
      Path crashed = scratch.copyOf(data, "crashed-" + how);
      DataDirectory after = open(crashed, StorageSettings.DEFAULTS.queue());
      Audit.check(after, PARTITION);
      after.close();
      broken.scans().clear();
      DataDirectory later = open(crashed, StorageSettings.DEFAULTS.queue());
      Audit.check(later, PARTITION);
    }
  }

  @Test
  void includesFailedWriteThatTheEngineStored() {
    DataDirectory directory = failWithOthersBehind(Next.HAPPENS_AND_FAILS);
    awaitAdmission(directory);
    Audit.check(directory, PARTITION);
  }

  @Test
  void includesWriteBeforeRebuild() {
    DataDirectory directory = failWithOthersBehind(Next.FAILS);
    Store store = directory.store(PARTITION);
    awaitAdmission(directory);
    assertThat(put(store, keysOfOneLeaf().get(0), holding(77, 5)).await()).isEqualTo(Answer.STORED);
    Audit.check(directory, PARTITION);
  }

  @Test
  void rejectsWritesUntilFailureIsRecorded() throws IOException {
    DataDirectory directory = open(data, StorageSettings.DEFAULTS.queue());
    Store store = directory.store(PARTITION);
    Path obstacle = Files.createDirectory(data.resolve("failed-writes.new"));
    broken.next(Next.FAILS);
    assertThat(put(store, key(1), holding(1)).await()).isEqualTo("FAILED");
    assertThat(put(store, key(2), holding(2)).await()).isEqualTo("FAILED");
    Files.delete(obstacle);
    awaitAdmission(directory);
    assertThat(put(store, key(2), holding(2)).await()).isEqualTo(Answer.STORED);
    assertThat(data.resolve("failed-writes")).hasContent("1");
    Audit.check(directory, PARTITION);
  }

  @Test
  void needsNoRebuildAfterCrashWithoutFailedWrite() {
    DataDirectory directory = open(data, StorageSettings.DEFAULTS.queue());
    for (int i = 0; i < 50; i++) put(directory.store(PARTITION), key(i), holding(i)).await();
    SortedMap<Integer, Long> roots = directory.store(PARTITION).roots();
    Path crashed = scratch.copyOf(data, "crashed");
    broken.scans().clear();
    Store after = open(crashed, StorageSettings.DEFAULTS.queue()).store(PARTITION);
    assertThat(after.roots()).isEqualTo(roots);
    assertThat(broken.scans()).noneMatch(EntryKind.RECORD::isKindOf);
  }

  @Test
  void writesAtMostThreeEntriesPerRecord() {
    LocalRecord value = holding(1);
    assertThat(changes(LocalRecord.NONE, value)).isEqualTo(2);
    assertThat(changes(value, holding(2))).isEqualTo(2);
    assertThat(changes(value, value)).isEqualTo(1);
    assertThat(changes(value, deleted(2, 3))).isEqualTo(3);
    assertThat(changes(deleted(2, 3), holding(3))).isEqualTo(3);
    assertThat(changes(deleted(2, 3), LocalRecord.NONE)).isEqualTo(3);
    assertThat(changes(value, holding(2, 5))).isEqualTo(3);
  }

  private static int changes(LocalRecord before, LocalRecord after) {
    RecordUpdate update = RecordUpdate.of(PARTITION, key(1), before, after);
    return update.changes().size();
  }

  /** Writes three keys of one leaf. The first write fails while the others wait behind it. */
  private DataDirectory failWithOthersBehind(Next how) {
    opened.forEach(DataDirectory::close);
    DataDirectory directory = open(data, StorageSettings.DEFAULTS.queue());
    Store store = directory.store(PARTITION);
    store.recount();
    // Flushes the corrections of the recount, so that only the first write arrives at the gate.
    put(directory.store(0), key(0), holding(0)).await();
    List<Key> keys = keysOfOneLeaf();
    Answer first = stalled(store, keys.get(0), deleted(1, 3));
    Answer second = put(store, keys.get(1), holding(2));
    Answer third = put(store, keys.get(2), deleted(3, 3));
    broken.next(how);
    broken.goOn();
    assertThat(first.await()).isEqualTo("FAILED");
    assertThat(List.of(second.await(), third.await())).containsOnly(Answer.STORED);
    return directory;
  }

  private static List<Key> keysOfOneLeaf() {
    List<Key> keys = new ArrayList<>();
    for (int i = 1000; keys.size() < 3; i++) {
      long hash = EntryDigest.of(key(i), LocalRecord.NONE.siblings()).keyHash();
      if (TreeShape.DEFAULT.leafOf(hash) == 7) keys.add(key(i));
    }
    return keys;
  }

  private static void awaitAdmission(DataDirectory directory) {
    String result = "";
    while (!result.equals(Answer.STORED))
      result = put(directory.store(0), key(9), holding(9)).await();
  }

  /**
   * Writes a record while the disk hangs. The write is synced, so the writer's thread waits and not
   * the caller.
   */
  private Answer stalled(Store store, Key key, LocalRecord record) {
    broken.stall();
    Answer answer = put(store, key, record, Durability.SYNC);
    broken.awaitStalledWrite();
    return answer;
  }

  private static Answer put(Store store, Key key, LocalRecord record) {
    return put(store, key, record, Durability.OS);
  }

  private static Answer put(Store store, Key key, LocalRecord record, Durability durability) {
    Answer answer = new Answer();
    store.put(key, store.get(key), record, durability, answer);
    return answer;
  }

  private DataDirectory open(Path root, StorageSettings.Queue queue) {
    StorageSettings settings =
        EngineContract.SMALL.withEngine(EngineChoice.LEVELDB_JNI).with(queue);
    DataDirectory directory =
        TestDirectory.at(root, settings)
            .node(Cart.ANN)
            .randomness(random::nextLong)
            .engines(engine -> new FailingEngine(engine, broken))
            .open();
    opened.add(directory);
    return directory;
  }
}
