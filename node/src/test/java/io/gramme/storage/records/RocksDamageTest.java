package io.gramme.storage.records;

import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.storage.Answer;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.LogInspection;
import io.gramme.storage.engine.RocksEngine;
import io.gramme.storage.engine.RocksOptions;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Damage that only RocksDB detects, or detects differently. */
class RocksDamageTest {

  private static final int RECORDS = 300;
  private static final String TEXT = "milk ".repeat(200);
  private static final StorageSettings TABLES =
      EngineContract.SMALL.withEngine(EngineChoice.ROCKSDB);
  private static final StorageSettings LOG_ALONE =
      TABLES.with(new StorageSettings.Memory(1 << 20, 1 << 22));

  private final SecureRandom random = new SecureRandom();
  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private final Path db = data.resolve("db");

  @Test
  void detectsEveryFlippedByteInLog() throws IOException {
    fill(LOG_ALONE, 20);
    Path log = Scratch.newest(db, "\\d+\\.log");
    assertThat(LogInspection.of(log).state()).isEqualTo(LogInspection.State.WHOLE);
    assertThat(LogInspection.of(log).wholeBytes()).isEqualTo(Files.size(log));
    for (int at = 0; at < Files.size(log); at += 37) {
      Scratch.flip(log, at);
      assertThat(LogInspection.of(log).state())
          .as("byte %d", at)
          .isNotEqualTo(LogInspection.State.WHOLE);
      Scratch.flip(log, at);
    }
  }

  @Test
  void refusesShorterLog() throws IOException {
    fill(LOG_ALONE, 20);
    Path log = Scratch.newest(db, "\\d+\\.log");
    int whole = (int) Files.size(log);
    Scratch.flip(log, whole / 2);
    assertThatThrownBy(() -> RocksEngine.open(db, TABLES))
        .isInstanceOf(StoreDamagedException.class);
    Scratch.flip(log, whole / 2);
    Scratch.cut(log, whole - 40);
    assertThatThrownBy(() -> RocksEngine.open(db, TABLES))
        .isInstanceOf(StoreDamagedException.class);
  }

  @Test
  void reportsDamageWhenLogIsCutAfterCleanClose() throws IOException {
    fill(LOG_ALONE, 20);
    Path log = Scratch.newest(db, "\\d+\\.log");
    Scratch.cut(log, (int) Files.size(log) - 40);
    try (DataDirectory directory = open()) {
      assertThat(directory.damageSetAside()).isTrue();
      assertThat(directory.repairs().pending()).containsExactly(2);
      assertThat(directory.store(1).get(key(18))).isEqualTo(holding(18, TEXT));
    }
  }

  @Test
  void reportsDamageWhenLogIsMissing() throws IOException {
    fill(LOG_ALONE, 20);
    Files.delete(Scratch.newest(db, "\\d+\\.log"));
    try (DataDirectory directory = open()) {
      assertThat(directory.damageSetAside()).isTrue();
      assertThat(directory.repairs().pending()).containsExactly(2);
    }
  }

  @Test
  void ignoresUnusedSpaceAtEndOfLog() throws IOException {
    fill(LOG_ALONE, 20);
    Files.write(Scratch.newest(db, "\\d+\\.log"), new byte[50_000], StandardOpenOption.APPEND);
    Scratch.markUnclean(data);
    try (DataDirectory directory = open()) {
      assertThat(directory.damageSetAside()).isFalse();
      assertThat(directory.store(1).get(key(19))).isEqualTo(holding(19, TEXT));
    }
  }

  @Test
  void reportsDamageWhenTableIsMissingOrCut() throws IOException {
    fill(TABLES, RECORDS);
    for (Path table : Scratch.files(db, "\\d+\\.sst")) Files.delete(table);
    try (DataDirectory directory = open()) {
      assertThat(directory.damageSetAside()).isTrue();
    }
    fill(TABLES, RECORDS);
    Path table = Scratch.newest(db, "\\d+\\.sst");
    Scratch.cut(table, (int) Files.size(table) - 1);
    try (DataDirectory directory = open()) {
      assertThat(directory.damageSetAside()).isTrue();
    }
  }

  @RepeatedTest(3)
  void returnsRecordOrReportsDamage() throws IOException {
    fill(TABLES, RECORDS);
    Path table = Scratch.newest(db, "\\d+\\.sst");
    Scratch.flip(table, (int) Files.size(table) / 2);
    try (DataDirectory directory = open()) {
      int damaged = damagedReads(directory);
      List<LocalRecord> seen = new ArrayList<>();
      try {
        directory.store(1).forEach((key, record) -> seen.add(record));
        assertThat(seen).hasSize(RECORDS);
        assertThat(damaged).isZero();
      } catch (StoreDamagedException damage) {
        assertThat(directory.repairs().pending()).isNotEmpty();
      }
    }
  }

  @Test
  void distinguishesFullDiskBrokenDiskAndDamage() {
    assertThat(failure(Status.Code.IOError, Status.SubCode.NoSpace))
        .isInstanceOfSatisfying(
            StorageFailedException.class, full -> assertThat(full.isDiskFull()).isTrue());
    assertThat(failure(Status.Code.IOError, Status.SubCode.None))
        .isInstanceOfSatisfying(
            StorageFailedException.class, broken -> assertThat(broken.isDiskFull()).isFalse());
    assertThat(failure(Status.Code.Corruption, Status.SubCode.None))
        .isInstanceOf(StoreDamagedException.class);
  }

  @Test
  void syncsOnlyOnRequest() {
    RocksDB.loadLibrary();
    try (RocksOptions options = new RocksOptions(TABLES.memory())) {
      assertThat(options.writing(true).sync()).isTrue();
      assertThat(options.writing(false).sync()).isFalse();
      assertThat(options.writing(false).disableWAL()).isFalse();
    }
  }

  private static RuntimeException failure(Status.Code code, Status.SubCode subCode) {
    return RocksEngine.failure("writing", new RocksDBException(new Status(code, subCode, "why")));
  }

  private static int damagedReads(DataDirectory directory) {
    int damaged = 0;
    for (int i = 0; i < RECORDS; i++) {
      try {
        assertThat(directory.store(1).get(key(i))).isEqualTo(holding(i, TEXT));
      } catch (StoreDamagedException damage) {
        damaged++;
      }
    }
    return damaged;
  }

  private void fill(StorageSettings settings, int records) {
    try (DataDirectory directory =
        TestDirectory.at(data, settings).randomness(random::nextLong).open()) {
      for (int i = 0; i < records; i++) {
        Answer answer = new Answer();
        Store store = directory.store(1);
        LocalRecord before = store.get(key(i));
        store.put(key(i), before, holding(i, TEXT), Durability.OS, answer);
        assertThat(answer.await()).isEqualTo(Answer.STORED);
      }
      directory.repairs().complete(1);
    }
  }

  private DataDirectory open() {
    return TestDirectory.at(data, TABLES).randomness(random::nextLong).open();
  }
}
