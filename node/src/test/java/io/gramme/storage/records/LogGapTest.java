package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.Answer;
import io.gramme.storage.BootId;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.LogReader;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.CrashedLogs;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A loss of power can take the end of one log of the database and keep the next log. */
class LogGapTest {

  private static final Key LOST = Cart.key(0);
  private static final Key KEPT =
      IntStream.iterate(1, number -> number + 1)
          .mapToObj(Cart::key)
          .filter(key -> leafOf(key) == leafOf(LOST))
          .findFirst()
          .orElseThrow();

  private final Random random = new Random(1);
  private final Scratch scratch = Scratch.create();
  private EngineChoice engine = EngineChoice.ROCKSDB;
  private long permit;

  @AfterEach
  void deleteFiles() {
    scratch.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void rebuildsLeafThatCoversLostRecordAndKeepsTheVotes(EngineChoice choice) throws IOException {
    engine = choice;
    Path root = crashedWithGap();
    open(root, "tuesday").close();
    try (DataDirectory directory = open(root, "tuesday")) {
      Store store = directory.store(0);
      assertThat(store.get(LOST)).isEqualTo(LocalRecord.NONE);
      assertThat(store.get(KEPT)).isEqualTo(Cart.holding(2));
      assertThat(store.hasCompleteIndexes()).isFalse();
      var roots = store.roots();
      assertThat(store.recount()).isZero();
      assertThat(store.roots()).isEqualTo(roots);
      assertThat(directory.permit().id()).isEqualTo(permit);
    }
  }

  /** The second write has the same versions as the lost one, so it has no entry. */
  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void refillsChangeLogOnceAndKeepsItsCursors(EngineChoice choice) throws IOException {
    engine = choice;
    Path crashed;
    LogReader reader;
    try (DataDirectory directory = open(scratch.at("data"), "monday")) {
      reader = LogReader.now(KEPT.bucket(), followed(directory));
    }
    try (DataDirectory directory = open(scratch.at("data"), "monday")) {
      reader.page(followed(directory), 0);
      put(directory, KEPT, 2);
      put(directory, KEPT, 2);
      crashed = copyWithGap();
    }
    long id = reader.id();
    assertThat(keysAfterStart(crashed, reader)).containsExactly(KEPT.name().text());
    assertThat(keysAfterStart(crashed, reader)).isEmpty();
    assertThat(reader.id()).isEqualTo(id);
  }

  private List<String> keysAfterStart(Path root, LogReader reader) {
    try (DataDirectory directory = open(root, "tuesday")) {
      ChangeLogs logs = followed(directory);
      var upkeep = new LogUpkeep(logs, LogFixture.RETENTION);
      while (upkeep.isDue()) upkeep.slice();
      return reader.keys(logs);
    }
  }

  private static ChangeLogs followed(DataDirectory directory) {
    directory.changeLogs().follow(KEPT.bucket()::equals, () -> 1L << 40);
    return directory.changeLogs();
  }

  @Test
  void keepsTheTreesWhenThereIsOneLog() {
    try (DataDirectory directory = open(scratch.at("data"), "monday")) {
      put(directory, KEPT, 2);
      Path crashed = scratch.copyOf(scratch.at("data"), "crashed");
      open(crashed, "tuesday").close();
      assertThat(crashed.resolve("failed-writes")).doesNotExist();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void keepsTreesAndIndexesWhenSeveralLogsHaveNoGap(EngineChoice choice) throws IOException {
    engine = choice;
    Path crashed;
    try (DataDirectory directory = open(scratch.at("data"), "monday")) {
      put(directory, LOST, 1);
      put(directory, KEPT, 2);
      crashed = copyWithSecondLog(false);
    }
    assertKeepsTreesAndIndexes(crashed);
  }

  /** No start keeps an earlier log, because a sync of it may have failed. */
  @Test
  void keepsTreesAndIndexesAfterSeveralKills() throws IOException {
    Path crashed = scratch.at("data");
    for (int start = 0; start < 3; start++) {
      try (DataDirectory directory = open(crashed, "monday")) {
        put(directory, LOST, 1);
        put(directory, KEPT, 2);
        crashed = scratch.copyOf(crashed, "crashed-" + start);
      }
    }
    assertThat(new DurableFolder(crashed.resolve("db")).files(FolderInspection.LOGS)).hasSize(1);
    assertKeepsTreesAndIndexes(crashed);
  }

  private void assertKeepsTreesAndIndexes(Path crashed) {
    try (DataDirectory directory = open(crashed, "tuesday")) {
      assertThat(crashed.resolve("failed-writes")).doesNotExist();
      assertThat(directory.store(0).hasCompleteIndexes()).isTrue();
      assertThat(directory.store(0).get(LOST)).isEqualTo(Cart.holding(1));
      assertThat(directory.store(0).get(KEPT)).isEqualTo(Cart.holding(2));
    }
  }

  @Test
  void findsGapBetweenTwoLogsWithRecords() throws IOException {
    try (DataDirectory directory = open(scratch.at("data"), "monday")) {
      for (int number = 1; number <= 3; number++) put(directory, KEPT, number);
      assertThat(new CrashedLogs(copyWithGap().resolve("db")).mayHaveGap()).isTrue();
    }
  }

  private Path crashedWithGap() throws IOException {
    try (DataDirectory directory = open(scratch.at("data"), "monday")) {
      permit = directory.permit().grant();
      put(directory, LOST, 1);
      put(directory, KEPT, 2);
      return copyWithGap();
    }
  }

  /** Moves the last write to a new log, and drops the write before it. */
  private Path copyWithGap() throws IOException {
    return copyWithSecondLog(true);
  }

  private Path copyWithSecondLog(boolean hasGap) throws IOException {
    Path crashed = scratch.copyOf(scratch.at("data"), "crashed");
    Path log = Scratch.newest(crashed.resolve("db"), FolderInspection.LOGS);
    byte[] bytes = Files.readAllBytes(log);
    int start = 0;
    int second = endOfRecord(bytes, 0);
    while (hasRecordAt(bytes, endOfRecord(bytes, second))) {
      start = second;
      second = endOfRecord(bytes, second);
    }
    Files.write(log, Arrays.copyOf(bytes, hasGap ? start : second));
    Files.write(
        log.resolveSibling("000099.log"),
        Arrays.copyOfRange(bytes, second, endOfRecord(bytes, second)));
    return crashed;
  }

  /** LevelDB fills the rest of its log with zeros, which are no type of a record. */
  private static boolean hasRecordAt(byte[] log, int start) {
    return start < log.length && log[start + 6] != 0;
  }

  /** The header of a record has a checksum, two bytes of length, and a type. */
  private static int endOfRecord(byte[] log, int start) {
    return start + 7 + ByteBuffer.wrap(log).order(ByteOrder.LITTLE_ENDIAN).getShort(start + 4);
  }

  private static void put(DataDirectory directory, Key key, int number) {
    var answer = new Answer();
    Store store = directory.store(0);
    store.put(key, store.get(key), Cart.holding(number), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private static int leafOf(Key key) {
    return PartitionEntries.SHAPE.leafOf(EntryDigest.of(key, Siblings.NONE).keyHash());
  }

  private DataDirectory open(Path root, String boot) {
    return TestDirectory.at(root, EngineContract.SMALL.withEngine(engine))
        .node(Cart.ANN)
        .randomness(random::nextLong)
        .boot(new BootId(boot))
        .open();
  }
}
