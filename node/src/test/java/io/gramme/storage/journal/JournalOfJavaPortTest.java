package io.gramme.storage.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.LevelTables;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.awaitility.Awaitility;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A journal that the Java port of LevelDB has written opens whole with the native library. Releases
 * up to 0.6.0 use the port on arm64, and beside the engine {@code leveldb-java}.
 */
class JournalOfJavaPortTest {

  private static final int ACTOR = 10;
  private static final int EVENTS = 200;

  /** Each start adds a table, and four tables cause a compaction. */
  private static final int STARTS = 5;

  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private final Path journal = data.resolve("journal");
  private final Random random = new Random(1);
  private final Map<Long, String> events = new HashMap<>();
  private EngineChoice engine = EngineChoice.ROCKSDB;

  @ParameterizedTest
  @EnumSource(names = {"ROCKSDB", "LEVELDB_JAVA"})
  void keepsAllEventsThroughUpgradesAndDowngrades(EngineChoice records) throws IOException {
    engine = records;
    for (int round = 0; round < 2; round++) {
      runRelease();
      for (int start = 0; start < STARTS; start++) runThisVersion();
    }
  }

  @Test
  void rewritesOnce() throws IOException {
    runRelease();
    runThisVersion();
    Path witness = Files.createFile(journal.resolve("witness"));
    runThisVersion();
    assertThat(witness).exists();
  }

  /** The steps are a partial successor, the move of the journal, and that of the successor. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void keepsAllEventsWhenKilledDuringRewrite(int steps) throws IOException {
    runRelease();
    Path rewritten = scratch.copyOf(data, "rewritten");
    try (DataDirectory directory = open(rewritten)) {
      assertThat(new ControlJournal(rewritten, directory).isWhole()).isTrue();
    }
    open(data).close();
    Path successor = Files.move(rewritten.resolve("journal"), data.resolve("journal.carried"));
    if (steps == 1) Scratch.cut(Scratch.newest(successor, FolderInspection.LOGS), 100);
    if (steps >= 2) Files.move(journal, data.resolve("journal.before-conversion"));
    if (steps == 3) Files.move(successor, journal);

    runThisVersion();
  }

  /** A rewrite skips what it cannot read, so it must not come before the check. */
  @Test
  void reportsDamageInsteadOfRewritingIt() throws IOException {
    runRelease();
    Scratch.flip(new LevelTables(journal).live().get(0).fileIn(journal), 10);
    try (DataDirectory directory = open(data)) {
      assertThat(new ControlJournal(data, directory).isWhole()).isFalse();
    }
    runThisVersion();
  }

  /** Starts with the Java port until it has compacted the journal. */
  private void runRelease() throws IOException {
    for (int start = 1; start <= STARTS; start++) {
      try (DataDirectory directory = open(data)) {
        try (DB database = journalIn(EngineKind.LEVELDB_JAVA)) {
          readAndChange(database);
          if (start == STARTS)
            Awaitility.await("a compaction")
                .atMost(Duration.ofMinutes(1))
                .until(new LevelTables(journal)::hasCompactionOfJava);
        }
        new ControlJournal(data, directory).onClosed();
      }
    }
  }

  private void runThisVersion() throws IOException {
    try (DataDirectory directory = open(data)) {
      ControlJournal control = new ControlJournal(data, directory);
      assertThat(control.isWhole()).isTrue();
      try (DB database = journalIn(EngineKind.LEVELDB_JNI)) {
        readAndChange(database);
      }
      control.onClosed();
    }
    assertThat(data).isDirectoryNotContaining("regex:.*journal\\.(carried|before-conversion)");
  }

  private void readAndChange(DB database) throws IOException {
    Map<Long, String> found = new HashMap<>();
    try (DBIterator entries = database.iterator()) {
      for (entries.seek(key(1)); entries.hasNext(); ) {
        Map.Entry<byte[], byte[]> each = entries.next();
        found.put(ByteBuffer.wrap(each.getKey()).getLong(4), new String(each.getValue(), UTF_8));
      }
    }
    assertThat(found).isEqualTo(events);
    for (long number = 1; number <= EVENTS; number++) {
      int choice = random.nextInt(4);
      if (choice == 0) {
        events.remove(number);
        database.delete(key(number));
      } else if (choice == 1) {
        events.put(number, ("event " + random.nextInt()).repeat(20));
        database.put(key(number), events.get(number).getBytes(UTF_8));
      }
    }
  }

  private static byte[] key(long number) {
    return ByteBuffer.allocate(20).putInt(ACTOR).putLong(number).array();
  }

  private DB journalIn(EngineKind library) throws IOException {
    Files.createDirectories(journal);
    return library
        .factory()
        .open(journal.toFile(), new Options().compressionType(CompressionType.NONE));
  }

  private DataDirectory open(Path root) {
    return TestDirectory.at(root, EngineContract.SMALL.withEngine(engine)).open();
  }
}
