package io.gramme.storage.records;

import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.Headroom;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.entries.EntryKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The space of deleted entries returns, in tables and logs. */
@Tag("cluster")
class CompactionsTest {

  private static final int PARTITIONS = 4;
  private static final int KEYS = 120;
  private static final int VALUE_BYTES = 100_000;
  private static final long MEBIBYTE = 1 << 20;

  private static final long EMPTY_BYTES = 2 * MEBIBYTE;

  private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private final SplittableRandom random = new SplittableRandom(1);
  private final AtomicLong freeBytes = new AtomicLong(Long.MAX_VALUE);
  private final AtomicLong nanos = new AtomicLong();

  @AfterEach
  void deleteFiles() {
    scratch.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void returnsTheSpaceOfDeletedKeysAndKeepsTheOthers(EngineChoice engine) {
    try (DataDirectory directory = open(data, engine)) {
      write(directory, 1, this::large);
      long full = diskBytes(data);
      write(directory, 2, number -> Cart.deleted(number, 3));
      compact(directory);
      assertThat(diskBytes(data)).isLessThan(full * 6 / 10);
      assertThat(store(directory, 1).get(key(1)).siblings().dataBytes()).isEqualTo(VALUE_BYTES);
      write(directory, 1, number -> LocalRecord.NONE);
      compact(directory);
      assertThat(diskBytes(data)).isLessThan(EMPTY_BYTES);
      assertThat(directory.compactions().deadBytes()).isLessThan(MEBIBYTE / 10);
      Audit.check(directory, 1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void returnsTheSpaceOfSmallerValuesAfterACrash(EngineChoice engine) {
    Path crashed;
    try (DataDirectory directory = open(data, engine)) {
      write(directory, 1, this::large);
      write(directory, 1, Cart::holding);
      crashed = scratch.copyOf(data, "crashed");
    }
    try (DataDirectory directory = open(crashed, engine)) {
      compact(directory);
      assertThat(directory.compactions().steps()).isEqualTo(1);
      assertThat(diskBytes(crashed)).isLessThan(EMPTY_BYTES);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void compactsOnceWhatAnEarlierVersionHasDeleted(EngineChoice engine) throws IOException {
    EngineKind kind;
    try (DataDirectory directory = open(data, engine)) {
      kind = directory.engineKind();
      write(directory, 1, this::large);
    }
    try (Engine earlier = kind.open(data.resolve("db"), StorageSettings.DEFAULTS)) {
      List<EntryChange> deletes = new ArrayList<>();
      earlier.scan(
          new byte[1], new byte[] {1}, (key, any) -> deletes.add(new EntryChange.Delete(key)));
      earlier.write(deletes, true);
    }
    Files.delete(data.resolve("swept"));
    for (int steps : List.of(1, 0)) {
      try (DataDirectory directory = open(data, engine)) {
        compact(directory);
        assertThat(directory.compactions().steps()).isEqualTo(steps);
        assertThat(diskBytes(data)).isLessThan(EMPTY_BYTES);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void returnsTheSpaceOfDeliveredHints(EngineChoice engine) {
    try (DataDirectory directory = open(data, engine)) {
      for (int i = 0; i < KEYS; i++) {
        HintStore.Hint hint = new HintStore.Hint(large(i), 0);
        directory.hints().put(Cart.ANN, 1, key(i), hint, Durability.OS, new Answer());
        Answer deleted = new Answer();
        directory.hints().delete(Cart.ANN, 1, key(i), Durability.OS, deleted);
        assertThat(deleted.await()).isEqualTo(Answer.STORED);
      }
      compact(directory);
      assertThat(diskBytes(data)).isLessThan(EMPTY_BYTES);
      assertThat(directory.hints().targets()).isEmpty();
      assertThat(directory.isSuspect()).isFalse();
    }
  }

  @Test
  void compactsNothingAfterOverwritesOfEqualSize() {
    try (DataDirectory directory = open(data, EngineChoice.MEMORY)) {
      write(directory, 1, this::large);
      write(directory, 1, this::large);
      compact(directory);
      assertThat(directory.compactions().deadBytes()).isZero();
      assertThat(directory.compactions().steps()).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void deletesOnALowDiskAndCompactsOnlyWithRoom(EngineChoice engine) {
    try (DataDirectory directory = open(data, engine)) {
      write(directory, 1, this::large);
      setFree(100 * MEBIBYTE);
      assertThat(put(directory, KEYS, Cart.holding(KEYS))).isEqualTo("DISK_FULL");
      write(directory, 1, number -> Cart.deleted(number, 3));
      write(directory, 2, number -> LocalRecord.NONE);
      setFree(20 * MEBIBYTE);
      assertThat(put(directory, 1, LocalRecord.NONE)).isEqualTo("DISK_FULL");
      compact(directory);
      assertThat(directory.compactions().steps()).isZero();
      setFree(100 * MEBIBYTE);
      compact(directory);
      assertThat(diskBytes(data)).isLessThan(EMPTY_BYTES);
    }
  }

  @Test
  void endsItsStepsWithoutACompactionInTheJavaPort() {
    try (DataDirectory directory = open(data, EngineChoice.LEVELDB_JAVA)) {
      write(directory, 1, this::large);
      write(directory, 1, number -> LocalRecord.NONE);
      compact(directory);
      assertThat(directory.compactions().prepare()).isEmpty();
      assertThat(Scratch.files(data.resolve("db"), ".*\\.sst")).isEmpty();
    }
  }

  @Test
  void compactsNothingAfterAFailedStart() {
    open(data, EngineChoice.ROCKSDB).close();
    assertThatThrownBy(() -> open(data, EngineChoice.LEVELDB_JAVA))
        .isInstanceOf(DirectoryRefusedException.class);
    try (DataDirectory directory = open(data, EngineChoice.ROCKSDB)) {
      assertThat(directory.compactions().prepare()).isEmpty();
    }
  }

  @Test
  void correctsTreesOnALowDisk() {
    try (DataDirectory directory = open(data, EngineChoice.MEMORY)) {
      put(directory, 0, Cart.deleted(1, 3));
      List<EntryChange> lost = new ArrayList<>();
      new PartitionEntries(0, directory.writer())
          .forEach(EntryKind.TOMBSTONE, (key, any) -> lost.add(new EntryChange.Delete(key)));
      directory.writer().submit(lost, Durability.OS, new Answer());
      setFree(100 * MEBIBYTE);
      assertThat(directory.store(0).recount()).isEqualTo(1);
      assertThat(directory.store(0).tombstones()).isEqualTo(1);
    }
  }

  @Test
  void reportsTheLimitOfAnEngineThatNeedsMoreThanTheSetting() {
    SpaceGuard space = new SpaceGuard(freeBytes::get, 40, () -> new Headroom(50, 100), nanos::get);
    setFree(119);
    assertThat(space.limitBytes()).isEqualTo(120);
    assertThat(space.isLow()).isTrue();
    setFree(120);
    assertThat(space.isLow()).isFalse();
  }

  /** A scan of LevelDB ends at the second live entry after its range. */
  @Test
  void storesTwoStopsBeforeTheDeletedRecordsOfAPartition() {
    try (DataDirectory directory = open(data, EngineChoice.MEMORY)) {
      write(directory, 1, this::large);
      write(directory, 1, number -> LocalRecord.NONE);
      List<byte[]> between = new ArrayList<>();
      directory
          .writer()
          .scan(StoredKey.endOf(1), StoredKey.firstOf(2), (key, value) -> between.add(key));
      assertThat(between).filteredOn(key -> !EntryKind.FORMER_LEAF.isKindOf(key)).hasSize(2);
    }
  }

  private void setFree(long bytes) {
    freeBytes.set(bytes);
    nanos.addAndGet(1_000_000_000);
  }

  /** Performs the steps that are due within a few pauses. */
  private static void compact(DataDirectory directory) {
    for (int pauses = 0; pauses < 6; pauses++) {
      while (directory.compactions().prepare().isPresent()) directory.compactions().perform();
    }
  }

  private static void write(DataDirectory directory, int every, IntFunction<LocalRecord> records) {
    for (int number = 0; number < KEYS; number += every)
      assertThat(put(directory, number, records.apply(number))).isEqualTo(Answer.STORED);
  }

  private static String put(DataDirectory directory, int number, LocalRecord record) {
    Store store = store(directory, number);
    Answer answer = new Answer();
    store.put(key(number), store.get(key(number)), record, Durability.OS, answer);
    return answer.await();
  }

  private static Store store(DataDirectory directory, int number) {
    return directory.store(number * PARTITIONS / KEYS);
  }

  private LocalRecord large(int number) {
    byte[] bytes = new byte[VALUE_BYTES / 4 * 3];
    random.nextBytes(bytes);
    return Cart.holding(number, Base64.getEncoder().encodeToString(bytes));
  }

  private static long diskBytes(Path root) {
    return Scratch.files(root.resolve("db"), ".*").stream()
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  private DataDirectory open(Path root, EngineChoice engine) {
    return TestDirectory.at(root, StorageSettings.DEFAULTS.withEngine(engine))
        .node(Cart.ANN)
        .randomness(random::nextLong)
        .freeBytes(freeBytes::get)
        .nanos(nanos::get)
        .open();
  }
}
