package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A loss of power can keep a log whose writes are in tables, with pages that were never synced. */
class ObsoleteLogTest {

  private final Random random = new Random(1);
  private final Scratch scratch = Scratch.create();

  @AfterEach
  void deleteFiles() {
    scratch.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JAVA", "LEVELDB_JNI", "ROCKSDB"})
  void keepsLaterWritesWhenObsoleteLogHasHole(EngineChoice engine) throws IOException {
    Path root = scratch.at("data");
    Path log;
    byte[] bytes;
    int count = 0;
    Path crashed;
    try (DataDirectory directory = open(root, engine)) {
      while (count < 10) put(directory, count++);
      log = Scratch.newest(root.resolve("db"), FolderInspection.LOGS);
      bytes = Files.readAllBytes(log);
      while (Files.exists(log)) put(directory, count++);
    }
    try (DataDirectory directory = open(root, engine)) {
      put(directory, count++);
      crashed = scratch.copyOf(root, "crashed");
    }
    Arrays.fill(bytes, 0, 20, (byte) 0);
    Files.write(crashed.resolve("db").resolve(log.getFileName()), bytes);

    try (DataDirectory directory = open(crashed, engine)) {
      assertThat(directory.damageSetAside()).isFalse();
      for (int i = 0; i < count; i++)
        assertThat(directory.store(0).get(Cart.key(i))).isEqualTo(Cart.holding(1));
    }
  }

  private static void put(DataDirectory directory, int number) {
    var answer = new Answer();
    Store store = directory.store(0);
    Key key = Cart.key(number);
    store.put(key, store.get(key), Cart.holding(1), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private DataDirectory open(Path root, EngineChoice engine) {
    return TestDirectory.at(root, EngineContract.SMALL.withEngine(engine))
        .node(Cart.ANN)
        .randomness(random::nextLong)
        .open();
  }
}
