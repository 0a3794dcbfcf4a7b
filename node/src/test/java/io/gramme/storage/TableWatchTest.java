package io.gramme.storage;

import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.engine.Table;
import io.gramme.storage.engine.Tables;
import io.gramme.storage.records.Store;
import io.gramme.storage.records.StoredKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** An open directory reports a damaged table, and its next start continues without it. */
@Tag("cluster")
class TableWatchTest {

  private static final int RECORDS = 500;
  private static final int IN_TABLE = 460;
  private static final int MAX_WRITES = 5_000;

  private final SecureRandom random = new SecureRandom();
  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private final Path db = data.resolve("db");

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void rebuildsTreesAndRequiresRepairWhenTableIsLost(EngineKind kind) throws Exception {
    long before = fill(kind);
    TableDamage.HALF.applyTo(table(kind));
    try (DataDirectory directory = open(kind)) {
      assertThat(directory.incarnation()).isNotEqualTo(before);
      assertThat(directory.repairs().pending()).containsExactly(3);
    }
    try (DataDirectory directory = open(kind)) {
      Store store = directory.store(1);
      assertThat(readAll(store)).isEqualTo(RECORDS - IN_TABLE);
      var roots = store.roots();
      assertThat(store.recount()).isZero();
      assertThat(store.roots()).isEqualTo(roots);
    }
  }

  /** LevelDB opens a table at its first read. RocksDB keeps reading a deleted one. */
  @ParameterizedTest
  @CsvSource({
    "LEVELDB_JNI, EMPTY",
    "LEVELDB_JNI, HALF",
    "LEVELDB_JNI, MISSING",
    "LEVELDB_JNI, FLIPPED_FOOTER",
    "ROCKSDB, EMPTY",
    "ROCKSDB, HALF",
    "ROCKSDB, FLIPPED_DATA"
  })
  void reportsTableWhenScanMeetsDamage(EngineKind kind, TableDamage damage) throws Exception {
    fill(kind);
    Path table = table(kind);
    try (DataDirectory directory = open(kind)) {
      damage.applyTo(table);
      assertThatThrownBy(() -> directory.store(1).recount())
          .isInstanceOf(StoreDamagedException.class);
      assertThat(directory.tables().hasFoundDamage()).isTrue();
    }
    assertRecovers(kind);
  }

  @ParameterizedTest
  @CsvSource({"LEVELDB_JNI, HALF", "LEVELDB_JNI, FLIPPED_DATA", "ROCKSDB, FLIPPED_DATA"})
  void reportsTableWhenCompactionMeetsDamage(EngineKind kind, TableDamage damage) throws Exception {
    fill(kind);
    Path table = table(kind);
    try (DataDirectory directory = open(kind)) {
      damage.applyTo(table);
      for (int i = 0; i < MAX_WRITES && !directory.tables().hasFoundDamage(); i++) {
        Answer answer = new Answer();
        byte[] key =
            new StoredKey(1, Key.of("shop", key(i * 7 % RECORDS).name().text() + "-" + i))
                .toBytes();
        directory
            .writer()
            .submit(List.of(new EntryChange.Put(key, bytes(i))), Durability.OS, answer);
        answer.await();
      }
      assertThat(directory.tables().hasFoundDamage()).isTrue();
    }
    assertRecovers(kind);
  }

  @ParameterizedTest
  @CsvSource({"LEVELDB_JNI, FLIPPED_INDEX", "LEVELDB_JAVA, HALF", "LEVELDB_JAVA, MISSING"})
  void reportsTableThatNoRequestReads(EngineKind kind, TableDamage damage) throws Exception {
    fill(kind);
    Path table = table(kind);
    try (DataDirectory directory = open(kind)) {
      damage.applyTo(table);
      for (int i = 0; i < 100; i++) directory.tables().check();
      assertThat(directory.tables().hasFoundDamage()).isTrue();
    }
    assertRecovers(kind);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA"})
  void reportsNothingWhileCompactionsReplaceTables(EngineKind kind) {
    try (DataDirectory directory = open(kind)) {
      for (int i = 0; i < 4 * RECORDS; i++) {
        put(directory.store(1), i % RECORDS);
        if (i % 5 == 0) directory.tables().check();
      }
      assertThat(directory.tables().hasFoundDamage()).isFalse();
    }
  }

  @Test
  void reportsDamagedIndexBeforeAStepCompactsIt() throws Exception {
    fill(EngineKind.LEVELDB_JNI);
    Path table = table(EngineKind.LEVELDB_JNI);
    Files.delete(data.resolve("swept"));
    try (DataDirectory directory = open(EngineKind.LEVELDB_JNI)) {
      assertThat(directory.compactions().prepare()).isPresent();
      TableDamage.FLIPPED_INDEX.applyTo(table);
      directory.compactions().perform();
      assertThat(directory.tables().hasFoundDamage()).isTrue();
    }
    assertRecovers(EngineKind.LEVELDB_JNI);
  }

  @Test
  void reportsNoTableWhenOneRecordIsDamaged() {
    try (DataDirectory directory = open(EngineKind.ROCKSDB)) {
      EntryChange wrong = new EntryChange.Put(new StoredKey(1, key(0)).toBytes(), new byte[2]);
      directory.writer().submit(List.of(wrong), Durability.OS, new Answer());
      assertThatThrownBy(() -> directory.store(1).get(key(0)))
          .isInstanceOf(StoreDamagedException.class);
      assertThat(directory.tables().hasFoundDamage()).isFalse();
    }
  }

  private void assertRecovers(EngineKind kind) {
    try (DataDirectory directory = open(kind)) {
      assertThat(directory.damageSetAside()).isTrue();
      assertThat(directory.tables().hasFoundDamage()).isFalse();
      assertThat(readAll(directory.store(1))).isEqualTo(RECORDS - IN_TABLE);
      put(directory.store(1), 0);
    }
  }

  /**
   * Writes most records into one table, and the last ones into the log. The next start then has no
   * compaction to do, which could replace the table.
   */
  private long fill(EngineKind kind) throws RocksDBException, IOException {
    StorageSettings large = settings(kind).with(new StorageSettings.Memory(1 << 20, 1 << 22));
    try (DataDirectory directory =
        TestDirectory.at(data, large).randomness(random::nextLong).open()) {
      for (int i = 0; i < IN_TABLE; i++) put(directory.store(1), i);
    }
    if (kind == EngineKind.ROCKSDB) {
      try (RocksDB rocks = RocksDB.open(db.toString())) {
        rocks.compactRange();
      }
    } else if (kind == EngineKind.LEVELDB_JNI) {
      // A start scans for declarations, which opens and maps all tables of level 0.
      try (DB level =
          JniDBFactory.factory.open(
              db.toFile(), new Options().compressionType(CompressionType.NONE))) {
        level.compactRange(null, null);
      }
    }
    try (DataDirectory directory =
        TestDirectory.at(data, large).randomness(random::nextLong).open()) {
      for (int i = IN_TABLE; i < RECORDS; i++) put(directory.store(1), i);
      directory.repairs().complete(1);
      return directory.incarnation();
    }
  }

  private Path table(EngineKind kind) throws IOException {
    List<Table> tables = Tables.of(kind, db, settings(kind)).live();
    assertThat(tables).hasSize(1);
    return tables.get(0).fileIn(db);
  }

  /** The number of records. Each must be correct. */
  private static int readAll(Store store) {
    int present = 0;
    for (int i = 0; i < RECORDS; i++) {
      LocalRecord found = store.get(key(i));
      if (found.equals(LocalRecord.NONE)) continue;
      assertThat(found).isEqualTo(record(i));
      present++;
    }
    return present;
  }

  private static void put(Store store, int number) {
    Answer answer = new Answer();
    store.put(key(number), store.get(key(number)), record(number), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private static LocalRecord record(int number) {
    return holding(number, Base64.getEncoder().encodeToString(bytes(number)));
  }

  private static byte[] bytes(int seed) {
    byte[] bytes = new byte[750];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private DataDirectory open(EngineKind kind) {
    return TestDirectory.at(data, settings(kind)).randomness(random::nextLong).open();
  }

  private static StorageSettings settings(EngineKind kind) {
    return EngineContract.SMALL.withEngine(EngineChoice.valueOf(kind.name()));
  }
}
