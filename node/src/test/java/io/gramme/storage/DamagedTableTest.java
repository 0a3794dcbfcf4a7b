package io.gramme.storage;

import static io.gramme.storage.LayeredDatabase.KEYS;
import static io.gramme.storage.LayeredDatabase.key;
import static io.gramme.storage.LayeredDatabase.newest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.storage.Database.Past;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.engine.Table;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** After damage in a table, each key has its newest value or none, and most keys stay. */
@Tag("cluster")
class DamagedTableTest {

  /** A key in an upper and a lower table. */
  private static final int CHANGED = 301;

  @AutoClose private static final Scratch ORIGINALS = Scratch.create();
  private static final Map<EngineKind, Path> FOLDERS = new EnumMap<>(EngineKind.class);

  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path aside = scratch.at("db.damaged-2");

  @BeforeAll
  static void createDatabases() throws IOException, RocksDBException {
    for (EngineKind kind : engines().toList())
      FOLDERS.put(kind, LayeredDatabase.create(kind, ORIGINALS.at(kind.name())).folder());
  }

  static Stream<EngineKind> engines() {
    return Stream.of(EngineKind.values()).filter(EngineKind::isLasting);
  }

  static Stream<Arguments> losses() {
    return engines()
        .flatMap(kind ->
            Stream.of(TableDamage.values())
                .filter(damage -> damage != TableDamage.EXTENDED)
                .map(damage -> Arguments.of(kind, damage)));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void uncoversNoOlderValueWhenUpperTableIsDamaged(EngineKind kind, TableDamage damage)
      throws IOException {
    LayeredDatabase database = copyOf(kind);
    assertThat(database.tablesOf(CHANGED)).hasSize(2);
    Path table = database.tablesOf(CHANGED).get(0).fileIn(database.folder());
    damage.applyTo(table);
    Optional<byte[]> damaged = bytesOf(table);

    boolean needsRead = damage.name().startsWith("FLIPPED") && kind != EngineKind.LEVELDB_JAVA;
    List<Integer> lost = needsRead ? lostAfterRestart(database) : lostAtStart(database, Past.CLEAN);

    assertThat(lost).contains(CHANGED).doesNotContain(0, KEYS - 1).hasSizeLessThan(KEYS / 2);
    assertThat(bytesOf(aside.resolve(table.getFileName())).orElse(null))
        .isEqualTo(damaged.orElse(null));
    Database.Opened again = database.open(Past.SUSPECT);
    try (Engine engine = again.engine()) {
      assertThat(again.damaged()).isFalse();
      assertThat(lostKeys(engine)).isEqualTo(lost);
      engine.write(List.of(new EntryChange.Put(key(CHANGED), newest(CHANGED).get())), false);
      assertThat(lostKeys(engine)).doesNotContain(CHANGED);
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void keepsNewerValuesWhenLowestTableIsDamaged(EngineKind kind) throws IOException {
    LayeredDatabase database = copyOf(kind);
    int shared = LayeredDatabase.FIRST_CHANGED;
    Table lowest = database.tablesOf(shared).get(1);
    TableDamage.HALF.applyTo(lowest.fileIn(database.folder()));

    assertThat(lostAtStart(database, Past.CRASHED)).isNotEmpty().allMatch(key -> key < shared);
    assertThat(Scratch.files(aside, ".*\\.sst")).containsExactly(lowest.fileIn(aside));
  }

  @ParameterizedTest
  @MethodSource("engines")
  void losesNothingWhenTableIsExtended(EngineKind kind) throws IOException {
    LayeredDatabase database = copyOf(kind);
    Table table = database.tablesOf(CHANGED).get(0);
    TableDamage.EXTENDED.applyTo(table.fileIn(database.folder()));

    assertThat(lostAtStart(database, Past.CLEAN)).isEmpty();
    assertThat(table.fileIn(aside)).hasSize(table.bytes() + 100);
  }

  @ParameterizedTest
  @MethodSource("engines")
  void setsLogAndTableAsideWhenBothAreDamaged(EngineKind kind) throws IOException {
    LayeredDatabase database = copyOf(kind);
    TableDamage.HALF.applyTo(database.tablesOf(CHANGED).get(0).fileIn(database.folder()));
    Path log = Scratch.newest(database.folder(), "\\d+\\.log");
    TableDamage.flip(log, 20);

    try (Engine engine = database.open(Past.CLEAN).engine()) {
      assertThat(engine.get(key(0))).isPresent();
      assertThat(engine.get(key(CHANGED))).isEmpty();
    }
    assertThat(aside.resolve(log.getFileName())).exists();
    assertThat(scratch.at("db.damaged-2-2")).isDirectory();
  }

  /** The listener runs when the successor is complete, directly before the folders move. */
  @ParameterizedTest
  @MethodSource("engines")
  void beginsAgainWhenStartEndsBeforeSuccessorIsInPlace(EngineKind kind) throws IOException {
    LayeredDatabase database = copyOf(kind);
    TableDamage.HALF.applyTo(database.tablesOf(CHANGED).get(0).fileIn(database.folder()));
    Database.DamageListener ending =
        (what, loss) -> {
          throw new IOException("the process ends");
        };
    assertThatThrownBy(
            () -> new Database(database.folder(), database.settings()).open(Past.CLEAN, 2, ending))
        .isInstanceOf(StorageFailedException.class);
    assertThat(scratch.at("db.carried")).isDirectory();

    assertThat(lostAtStart(database, Past.CRASHED)).contains(CHANGED).doesNotContain(0);
  }

  @Test
  void startsEmptyWhenRocksDbHasDamagedTableInLevelZero() throws Exception {
    LayeredDatabase database = copyOf(EngineKind.ROCKSDB);
    flushLog(database);
    Table newest = database.tablesOf(KEYS - 1).get(0);
    assertThat(newest.level()).isZero();
    int tables = database.tables().size();
    TableDamage.HALF.applyTo(newest.fileIn(database.folder()));

    assertThat(lostAtStart(database, Past.CLEAN)).contains(0, CHANGED, KEYS - 1);
    assertThat(Scratch.files(aside, ".*\\.sst")).hasSize(tables);
  }

  /** Covers the index, the filter, the properties and the footer. */
  @Tag("long")
  @ParameterizedTest
  @MethodSource("engines")
  void keepsUndamagedTablesWhenAnyByteNearEndOfTableIsFlipped(EngineKind kind) throws IOException {
    for (int fromEnd = 1; fromEnd < 2_000; fromEnd += fromEnd < 54 ? 1 : 97) {
      LayeredDatabase database =
          new LayeredDatabase(kind, scratch.copyOf(FOLDERS.get(kind), "db" + fromEnd));
      Table table = database.tablesOf(CHANGED).get(0);
      TableDamage.flip(table.fileIn(database.folder()), table.bytes() - fromEnd);
      assertThat(lostAfterRestart(database)).as("byte %d", fromEnd).doesNotContain(0, KEYS - 1);
    }
  }

  private LayeredDatabase copyOf(EngineKind kind) {
    return new LayeredDatabase(kind, scratch.copyOf(FOLDERS.get(kind), "db"));
  }

  private static void flushLog(LayeredDatabase database) throws RocksDBException {
    try (Options options = new Options().setDisableAutoCompactions(true);
        RocksDB rocks = RocksDB.open(options, database.folder().toString());
        FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
      rocks.flush(flush);
    }
  }

  private static List<Integer> lostAtStart(LayeredDatabase database, Past past) {
    Database.Opened opened = database.open(past);
    try (Engine engine = opened.engine()) {
      assertThat(opened.damaged()).isTrue();
      return lostKeys(engine);
    }
  }

  /** Reads all keys, and starts again if that finds damage, as a node does. */
  private static List<Integer> lostAfterRestart(LayeredDatabase database) {
    try (Engine engine = database.open(Past.CLEAN).engine()) {
      return lostKeys(engine);
    } catch (StoreDamagedException damage) {
      assertThat(damage.isInFile()).isTrue();
      return lostAtStart(database, Past.SUSPECT);
    }
  }

  /** The keys whose value is missing. All others must have their newest value. */
  private static List<Integer> lostKeys(Engine engine) {
    List<Integer> lost = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) {
      Optional<byte[]> value = engine.get(key(i));
      if (value.isPresent())
        assertThat(value.get()).as("key %d", i).isEqualTo(newest(i).orElse(null));
      else if (newest(i).isPresent()) lost.add(i);
    }
    return lost;
  }

  private static Optional<byte[]> bytesOf(Path file) throws IOException {
    return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
  }
}
