package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.causality.LocalRecord;
import io.gramme.causality.Siblings;
import io.gramme.merkle.EntryDigest;
import io.gramme.model.Durability;
import io.gramme.model.Key;
import io.gramme.storage.Answer;
import io.gramme.storage.BootId;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Naming;
import io.gramme.storage.Scratch;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.FolderInspection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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
      var roots = store.roots();
      assertThat(store.recount()).isZero();
      assertThat(store.roots()).isEqualTo(roots);
      assertThat(directory.voterPermit().id()).isEqualTo(permit);
    }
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

  /** Moves the last write to a new log, and drops the write before it. */
  private Path crashedWithGap() throws IOException {
    Path root = scratch.at("data");
    try (DataDirectory directory = open(root, "monday")) {
      permit = directory.voterPermit().grant();
      put(directory, LOST, 1);
      put(directory, KEPT, 2);
      Path crashed = scratch.copyOf(root, "crashed");
      Path log = Scratch.newest(crashed.resolve("db"), FolderInspection.LOGS);
      byte[] bytes = Files.readAllBytes(log);
      int second = endOfRecord(bytes, 0);
      Scratch.cut(log, 0);
      Files.write(
          log.resolveSibling("000099.log"),
          Arrays.copyOfRange(bytes, second, endOfRecord(bytes, second)));
      return crashed;
    }
  }

  /** The header of a record has a checksum, two bytes of length, and a type. */
  private static int endOfRecord(byte[] log, int start) {
    return start + 7 + ByteBuffer.wrap(log).order(ByteOrder.LITTLE_ENDIAN).getShort(start + 4);
  }

  private static void put(DataDirectory directory, Key key, int number) {
    var answer = new Answer();
    directory.store(0).put(key, LocalRecord.NONE, Cart.holding(number), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private static int leafOf(Key key) {
    return PartitionEntries.SHAPE.leafOf(EntryDigest.of(key, Siblings.NONE).keyHash());
  }

  private DataDirectory open(Path root, String boot) {
    DataDirectory.Dependencies usual = DataDirectory.dependencies(root, random::nextLong);
    return DataDirectory.open(
        root,
        Naming.only(root, Cart.ANN),
        EngineContract.SMALL.withEngine(engine),
        new DataDirectory.Dependencies(
            usual.randomness(),
            usual.freeBytes(),
            usual.nanos(),
            usual.engines(),
            new BootId(boot)));
  }
}
