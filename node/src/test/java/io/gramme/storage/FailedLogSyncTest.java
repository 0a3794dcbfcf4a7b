package io.gramme.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.core.model.Durability;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No later sync covers a log whose sync has failed, so no write may depend on it. */
class FailedLogSyncTest {

  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private final Path db = data.resolve("db");

  @ParameterizedTest
  @EnumSource(names = {"ROCKSDB", "LEVELDB_JNI", "LEVELDB_JAVA"})
  void replacesLogRequestsRepairAndResumes(EngineChoice engine) throws IOException {
    try (DataDirectory directory = open(engine)) {
      directory.repairs().complete(1);
      assertThat(put(directory, 0, Durability.SYNC)).isEqualTo(Answer.STORED);
      Path log = Scratch.newest(db, FolderInspection.LOGS);
      // The engine keeps writing to its open log, which the periodic sync does not find.
      Files.move(db, data.resolve("away"));
      Files.createFile(db);
      assertThat(put(directory, 1, Durability.OS)).isEqualTo(Answer.STORED);
      await().until(() -> !directory.repairs().pending().isEmpty());
      Files.delete(db);
      Files.move(data.resolve("away"), db);

      await().until(() -> put(directory, 2, Durability.SYNC).equals(Answer.STORED));
      await().until(() -> Files.notExists(log));
      for (int i = 0; i < 3; i++)
        assertThat(directory.store(1).get(Cart.key(i))).isEqualTo(Cart.holding(i));
    }
  }

  /** The process can end between a failed sync and the recovery. */
  @ParameterizedTest
  @EnumSource(names = {"ROCKSDB", "LEVELDB_JNI", "LEVELDB_JAVA"})
  void replacesLogAtStart(EngineChoice engine) throws IOException {
    try (DataDirectory directory = open(engine)) {
      assertThat(put(directory, 1, Durability.OS)).isEqualTo(Answer.STORED);
    }
    Path log = Scratch.newest(db, FolderInspection.LOGS);
    Scratch.markUnclean(data);
    try (DataDirectory directory = open(engine)) {
      await().until(() -> Files.notExists(log));
      assertThat(directory.store(1).get(Cart.key(1))).isEqualTo(Cart.holding(1));
    }
  }

  private DataDirectory open(EngineChoice engine) {
    return TestDirectory.at(data, EngineContract.SMALL.withEngine(engine)).open();
  }

  private static String put(DataDirectory directory, int number, Durability durability) {
    Store store = directory.store(1);
    Answer answer = new Answer();
    store.put(
        Cart.key(number), store.get(Cart.key(number)), Cart.holding(number), durability, answer);
    return answer.await();
  }
}
