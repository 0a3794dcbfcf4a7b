package io.gramme.storage.records;

import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.storage.Answer;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.DirectoryIdentity;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.LogInspection;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damage is reported and set aside. It never results in fewer records without an error. */
@Tag("cluster")
class DamageTest {

  private static final int RECORDS = 300;
  private static final String TEXT = "milk ".repeat(200);

  private final SecureRandom random = new SecureRandom();
  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private final Path db = data.resolve("db");

  @ParameterizedTest
  @EnumSource(
      value = EngineChoice.class,
      names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void setsDatabaseAsideWhenLogIsDamaged(EngineChoice engine) throws IOException {
    long before =
        fill(
            engine,
            EngineContract.SMALL.with(new StorageSettings.Memory(1 << 20, 1 << 22)),
            RECORDS);
    Path log = Scratch.newest(db, "\\d+\\.log");
    Scratch.flip(log, (int) Files.size(log) / 2);
    try (DataDirectory directory = open(engine)) {
      assertThat(directory.damageSetAside()).isTrue();
      assertThat(directory.repairs().pending()).containsExactly(2);
      assertThat(directory.incarnation()).isNotEqualTo(before);
      assertThat(data.resolve("db.damaged-2").resolve(log.getFileName())).exists();
      assertThat(directory.store(1).get(key(0))).isEqualTo(holding(0, TEXT));
      assertThat(directory.store(1).get(key(RECORDS - 1))).isEqualTo(LocalRecord.NONE);
      assertThat(put(directory, 7)).isEqualTo(Answer.STORED);
    }
    try (DataDirectory directory = open(engine)) {
      assertThat(directory.damageSetAside()).isFalse();
      assertThat(directory.repairs().pending()).containsExactly(2);
      directory.repairs().complete(2);
      assertThat(directory.repairs().pending()).isEmpty();
      assertThat(directory.store(1).get(key(7))).isEqualTo(holding(7));
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = EngineChoice.class,
      names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void failsReadsWhenTableIsDamaged(EngineChoice engine) throws IOException {
    long before = fill(engine, EngineContract.SMALL, RECORDS);
    for (Path table : Scratch.files(db, "\\d+\\.(sst|ldb)")) {
      Scratch.flip(table, (int) Files.size(table) / 2);
    }
    try (DataDirectory directory = open(engine)) {
      if (engine != EngineChoice.LEVELDB_JAVA) {
        assertThat(damagedReads(directory)).isPositive();
        assertThatThrownBy(() -> directory.store(1).forEach((key, record) -> true))
            .isInstanceOf(StoreDamagedException.class);
        assertThat(directory.incarnation()).isNotEqualTo(before);
        assertThat(directory.repairs().pending()).containsExactly(2);
      } else {
        assertThat(directory.damageSetAside()).isTrue();
      }
    }
    try (DataDirectory directory = open(engine)) {
      assertThat(directory.damageSetAside()).isEqualTo(engine != EngineChoice.LEVELDB_JAVA);
      assertThat(directory.repairs().pending()).isNotEmpty();
      List<LocalRecord> found = readAll(directory);
      assertThat(found.get(0)).isEqualTo(LocalRecord.NONE);
      for (int i = 0; i < RECORDS; i++)
        assertThat(found.get(i)).isIn(LocalRecord.NONE, holding(i, TEXT));
    }
  }

  /** The damaged table may be one that the engine was about to delete. */
  @RepeatedTest(5)
  void returnsRecordOrReportsDamage() throws IOException {
    fill(EngineChoice.LEVELDB_JNI, EngineContract.SMALL, RECORDS);
    Path table = Scratch.newest(db, "\\d+\\.(sst|ldb)");
    Scratch.flip(table, (int) Files.size(table) / 2);
    try (DataDirectory directory = open(EngineChoice.LEVELDB_JNI)) {
      int damaged = damagedReads(directory);
      List<LocalRecord> seen = new ArrayList<>();
      try {
        directory.store(1).forEach((key, record) -> seen.add(record));
        assertThat(seen).hasSize(RECORDS);
        assertThat(damaged).isZero();
      } catch (StoreDamagedException damage) {
        assertThat(damaged).isPositive();
      }
    }
  }

  /**
   * Reads all records, and returns the number of reads that found damage. All others must be
   * correct.
   */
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

  @Test
  void namesKeyOfDamagedRecord() throws IOException {
    fill(EngineChoice.LEVELDB_JNI, EngineContract.SMALL, RECORDS);
    for (Path table : Scratch.files(db, "\\d+\\.(sst|ldb)")) {
      for (int at = 100; at < Files.size(table) - 4096; at += 1000) Scratch.flip(table, at);
    }
    try (DataDirectory directory = open(EngineChoice.LEVELDB_JNI)) {
      assertThatThrownBy(() -> directory.store(1).get(key(5)))
          .isInstanceOf(StoreDamagedException.class)
          .hasMessageContaining("default/shop/cart000005");
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = EngineChoice.class,
      names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void losesOnlyIncompleteWriteAfterCrash(EngineChoice engine) throws IOException {
    fill(engine, EngineContract.SMALL.with(new StorageSettings.Memory(1 << 20, 1 << 22)), 20);
    Path log = Scratch.newest(db, "\\d+\\.log");
    Scratch.cut(log, (int) Files.size(log) - 40);
    Scratch.markUnclean(data);
    try (DataDirectory directory = open(engine)) {
      assertThat(directory.damageSetAside()).isFalse();
      assertThat(directory.store(1).get(key(18))).isEqualTo(holding(18, TEXT));
      assertThat(directory.store(1).get(key(19))).isEqualTo(LocalRecord.NONE);
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = EngineChoice.class,
      names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void ignoresIncompleteTableAfterCrash(EngineChoice engine) throws IOException {
    fill(engine, EngineContract.SMALL, RECORDS);
    Path table = Scratch.newest(db, "\\d+\\.(sst|ldb)");
    Path unfinished = db.resolve("000999" + table.getFileName().toString().substring(6));
    Files.copy(table, unfinished);
    Scratch.cut(unfinished, (int) Files.size(table) / 2);
    Scratch.markUnclean(data);
    DurableFile file = new DurableFile(data.resolve("identity"));
    DirectoryIdentity crashed = DirectoryIdentity.readFrom(file);
    crashed.foundSuspect(crashed.incarnation()).writeTo(file);
    try (DataDirectory directory = open(engine)) {
      assertThat(directory.damageSetAside()).isFalse();
      assertThat(readAll(directory)).doesNotContain(LocalRecord.NONE);
    }
  }

  @Test
  void reportsDamageWhenLogIsCutAfterCleanClose() throws IOException {
    fill(
        EngineChoice.LEVELDB_JNI,
        EngineContract.SMALL.with(new StorageSettings.Memory(1 << 20, 1 << 22)),
        20);
    Path log = Scratch.newest(db, "\\d+\\.log");
    Scratch.cut(log, (int) Files.size(log) - 40);
    try (DataDirectory directory = open(EngineChoice.LEVELDB_JNI)) {
      assertThat(directory.damageSetAside()).isTrue();
      assertThat(directory.store(1).get(key(18))).isEqualTo(holding(18, TEXT));
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = EngineChoice.class,
      names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void setsDatabaseAsideWhenManifestIsMissingOrDamaged(EngineChoice engine) throws IOException {
    fill(engine, EngineContract.SMALL, RECORDS);
    Files.delete(db.resolve("CURRENT"));
    try (DataDirectory directory = open(engine)) {
      assertThat(directory.damageSetAside()).isTrue();
      assertThat(data.resolve("db.damaged-2")).isDirectory();
      put(directory, 1);
    }
    Path manifest = Scratch.newest(db, "MANIFEST-\\d+");
    Scratch.flip(manifest, 20);
    try (DataDirectory directory = open(engine)) {
      assertThat(directory.damageSetAside()).isTrue();
      assertThat(data.resolve("db.damaged-3")).isDirectory();
    }
    new DurableFolder(db).delete();
    try (DataDirectory directory = open(engine)) {
      assertThat(directory.damageSetAside()).isTrue();
      assertThat(directory.repairs().pending()).containsExactly(2, 3, 4);
    }
  }

  @Test
  void losesNoRecordWhenCrashInterruptsSalvage() throws IOException {
    fill(EngineChoice.LEVELDB_JNI, EngineContract.SMALL, 50);
    Files.move(db, data.resolve("db.carried"));
    try (DataDirectory directory = open(EngineChoice.LEVELDB_JNI)) {
      assertThat(readAll(directory).subList(0, 50)).doesNotContain(LocalRecord.NONE);
    }
    Path half = data.resolve("db.carried");
    Files.createDirectory(half);
    Files.writeString(half.resolve("000009.log"), "half");
    try (DataDirectory directory = open(EngineChoice.LEVELDB_JNI)) {
      assertThat(readAll(directory).subList(0, 50)).doesNotContain(LocalRecord.NONE);
      assertThat(half).doesNotExist();
    }
  }

  @Test
  void detectsEveryFlippedByteInLog() throws IOException {
    fill(
        EngineChoice.LEVELDB_JNI,
        EngineContract.SMALL.with(new StorageSettings.Memory(1 << 20, 1 << 22)),
        20);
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

  private long fill(EngineChoice engine, StorageSettings settings, int records) {
    try (DataDirectory directory =
        TestDirectory.at(data, settings.withEngine(engine)).randomness(random::nextLong).open()) {
      List<Answer> answers = new ArrayList<>();
      for (int i = 0; i < records; i++) {
        Answer answer = new Answer();
        directory.store(1).put(key(i), LocalRecord.NONE, holding(i, TEXT), Durability.OS, answer);
        answers.add(answer);
        if (i % 10 == 0 || records < 100) answer.await();
      }
      assertThat(answers).extracting(Answer::await).containsOnly(Answer.STORED);
      directory.repairs().complete(1);
      return directory.incarnation();
    }
  }

  private static String put(DataDirectory directory, int number) {
    Answer answer = new Answer();
    Store store = directory.store(1);
    store.put(key(number), store.get(key(number)), holding(number), Durability.SYNC, answer);
    return answer.await();
  }

  private static List<LocalRecord> readAll(DataDirectory directory) {
    List<LocalRecord> records = new ArrayList<>();
    for (int i = 0; i < RECORDS; i++) records.add(directory.store(1).get(key(i)));
    return records;
  }

  private DataDirectory open(EngineChoice engine) {
    return TestDirectory.at(data, EngineContract.SMALL.withEngine(engine))
        .randomness(random::nextLong)
        .open();
  }

  @ParameterizedTest
  @EnumSource(
      value = EngineChoice.class,
      names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void keepsDatabaseWhenSuspectedDamageIsNotFound(EngineChoice engine) throws IOException {
    fill(engine, EngineContract.SMALL, RECORDS);
    assertThat(Scratch.files(db, "\\d+\\.(sst|ldb)")).isNotEmpty();
    DurableFile file = new DurableFile(data.resolve("identity"));
    DirectoryIdentity clean = DirectoryIdentity.readFrom(file);
    clean.foundSuspect(clean.incarnation()).writeTo(file);
    try (DataDirectory directory = open(engine)) {
      assertThat(directory.damageSetAside()).isFalse();
      assertThat(directory.incarnation()).isNotEqualTo(clean.incarnation());
      assertThat(readAll(directory)).doesNotContain(LocalRecord.NONE);
    }
    assertThat(DirectoryIdentity.readFrom(file).suspect()).isFalse();
  }
}
