package io.gramme.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.LogInspection;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteOptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A damaged journal is detected before it is opened, and loses only the damaged events. */
@Tag("cluster")
class ControlJournalTest {

  private static final int ACTOR = 10;
  private static final int EVENTS = 40;

  private final SecureRandom random = new SecureRandom();
  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private final Path journal = data.resolve("journal");
  private final Path snapshots = data.resolve("snapshots");
  private EngineKind kind = EngineKind.LEVELDB_JNI;
  private int minStart = 1;

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA"})
  void findsNoDamageAfterACleanStopNorAfterACrash(EngineKind engine) throws IOException {
    kind = engine;
    run(0, EVENTS);
    run(EVENTS, 2 * EVENTS);
    Path crashed;
    try (DataDirectory directory = open(data)) {
      assertThat(new ControlJournal(data, directory).isWhole()).isTrue();
      try (DB database = database(journal)) {
        write(database, 2 * EVENTS, 3 * EVENTS);
        crashed = scratch.copyOf(data, "crashed");
      }
    }
    try (DataDirectory directory = open(crashed)) {
      assertThat(new ControlJournal(crashed, directory).isWhole()).isTrue();
    }
    assertThat(events(crashed.resolve("journal"))).isEqualTo(expected(3 * EVENTS));
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA"})
  void losesOnlyTheEventWhoseBytesChangedInTheLog(EngineKind engine) throws IOException {
    kind = engine;
    run(0, EVENTS);
    Path log = newest(FolderInspection.LOGS);
    Scratch.flip(log, (int) Files.size(log) / 2);
    assertThat(isWholeAtTheNextStart()).isFalse();
    assertThat(data.resolve("journal.damaged-2").resolve(log.getFileName())).exists();
    assertThat(isWholeAtTheNextStart()).isTrue();
    assertPartOfExpected(EVENTS, EVENTS - 1);
  }

  @Test
  void noticesAFlippedBitInTheLastEvent() throws IOException {
    run(0, EVENTS);
    Path log = newest(FolderInspection.LOGS);
    Scratch.flip(log, (int) Files.size(log) - 3);
    assertThat(isWholeAtTheNextStart()).isFalse();
    assertPartOfExpected(EVENTS, EVENTS - 1);
  }

  /** Each run moves the events of earlier ones to a table, which the native engine compresses. */
  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA"})
  void neverReadsAnEventThatChangedInATable(EngineKind engine) throws IOException {
    kind = engine;
    run(0, EVENTS);
    run(EVENTS, 2 * EVENTS);
    Path table = newest(FolderInspection.TABLES);
    long bytes = Files.size(table);
    Path whole = scratch.copyOf(data, "whole");
    for (int part = 0; part < 8; part++) {
      new DurableFolder(data).delete();
      scratch.copyOf(whole, "data");
      Scratch.flip(table, (int) (bytes * part / 8));
      assertThat(isWholeAtTheNextStart()).as("byte %d of %s", bytes * part / 8, table).isFalse();
      assertPartOfExpected(2 * EVENTS, EVENTS);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"CURRENT", "MANIFEST-\\d+", "\\d+\\.log", "\\d+\\.(sst|ldb)"})
  void noticesFilesThatAreMissingCutOrEmpty(String names) throws IOException {
    run(0, EVENTS);
    run(EVENTS, 2 * EVENTS);
    Path whole = scratch.copyOf(data, "whole");
    for (String how : List.of("missing", "empty", "cut")) {
      new DurableFolder(data).delete();
      scratch.copyOf(whole, "data");
      Path file = newest(names);
      if (how.equals("missing")) Files.delete(file);
      else Scratch.cut(file, how.equals("empty") ? 0 : (int) Files.size(file) / 2);
      assertThat(isWholeAtTheNextStart()).as("%s is %s", file, how).isFalse();
      assertPartOfExpected(2 * EVENTS, EVENTS);
    }
  }

  /** An empty log has valid checksums. Start counts follow the clock. */
  @Test
  void noticesAnEmptyLogHoweverLongTheNodeRan() throws IOException {
    run(0, EVENTS);
    Scratch.cut(newest(FolderInspection.LOGS), 0);
    minStart = 1_000;
    assertThat(isWholeAtTheNextStart()).isFalse();
  }

  @Test
  void noticesMissingFilesAfterACrashToo() throws IOException {
    run(0, EVENTS);
    run(EVENTS, 2 * EVENTS);
    Files.delete(data.resolve("journal-files"));
    Path whole = scratch.copyOf(data, "whole");
    for (String names : List.of(FolderInspection.LOGS, FolderInspection.TABLES)) {
      new DurableFolder(data).delete();
      scratch.copyOf(whole, "data");
      Files.delete(newest(names));
      assertThat(isWholeAtTheNextStart()).isFalse();
    }
  }

  @Test
  void noticesThatTheWholeJournalIsGone() throws IOException {
    run(0, EVENTS);
    new DurableFolder(journal).delete();
    assertThat(isWholeAtTheNextStart()).isFalse();
  }

  /** Without a damage, the operator has nothing to check. */
  @Test
  void reportsNoDamageAfterFirstStartWithoutJournal() {
    Logger logger = (Logger) LoggerFactory.getLogger(ControlJournal.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
    open(data).close();
    try (DataDirectory directory = open(data)) {
      assertThat(new ControlJournal(data, directory).isWhole()).isFalse();
    } finally {
      logger.detachAppender(log);
    }
    assertThat(log.list).isEmpty();
    assertThat(journal).doesNotExist();
  }

  @Test
  void losesNothingThatIsInTheCopyOfTheLastStop() throws IOException {
    run(0, EVENTS);
    run(EVENTS, 2 * EVENTS);
    for (Path file : Scratch.files(journal, FolderInspection.TABLES)) Scratch.cut(file, 100);
    assertThat(isWholeWithItsCopy()).isFalse();
    new DurableFolder(journal).delete();
    assertThat(isWholeWithItsCopy()).isFalse();
    assertThat(isWholeWithItsCopy()).isTrue();
    assertThat(events(journal)).isEqualTo(expected(2 * EVENTS));
  }

  /** A file in place of the folder has the same effect as a full disk. */
  @Test
  void startsAndStopsAlthoughNoCopyCanBeMade() throws IOException {
    run(0, EVENTS);
    Files.delete(data.resolve("journal-files"));
    Files.writeString(data.resolve("journal-copy.new"), "in the way");
    assertThat(isWholeWithItsCopy()).isTrue();
    assertThat(events(journal)).isEqualTo(expected(EVENTS));
  }

  @Test
  void cutsOffAWriteThatACrashLeftUnfinished() throws IOException {
    Path crashed;
    try (DataDirectory directory = open(data)) {
      assertThat(new ControlJournal(data, directory).isWhole()).as("a new one").isFalse();
      try (DB database = database(journal)) {
        write(database, 0, EVENTS);
        crashed = scratch.copyOf(data, "crashed");
      }
    }
    Path log = Scratch.files(crashed.resolve("journal"), FolderInspection.LOGS).get(0);
    Scratch.cut(log, (int) LogInspection.of(log).wholeBytes() - 5);
    try (DataDirectory directory = open(crashed)) {
      assertThat(new ControlJournal(crashed, directory).isWhole()).isTrue();
    }
    assertThat(events(crashed.resolve("journal"))).isEqualTo(expected(EVENTS - 1));
  }

  /** An earlier version changes the journal without recording the lengths of its files. */
  @Test
  void acceptsAJournalThatAnEarlierVersionHasChanged() throws IOException {
    run(0, EVENTS);
    DataDirectory directory = open(data);
    try (DB database = database(journal)) {
      write(database, EVENTS, 2 * EVENTS);
    }
    directory.close();
    assertThat(isWholeAtTheNextStart()).isTrue();
    assertThat(events(journal)).isEqualTo(expected(2 * EVENTS));
  }

  @Test
  void setsADamagedSnapshotAside() throws IOException {
    run(0, EVENTS);
    SnapshotFolder folder = new SnapshotFolder(snapshots);
    for (int number : List.of(100, 200)) folder.publish(written(), snapshot("ring", number));
    Scratch.flip(snapshot("ring", 200), 10);
    assertThat(isWholeAtTheNextStart()).isFalse();
    assertThat(snapshot("ring", 200)).doesNotExist();
    assertThat(data.resolve("snapshots.damaged-2").resolve("snapshot-ring-200-7")).exists();
    assertThat(snapshot("ring", 100)).exists();
    assertThat(isWholeAtTheNextStart()).isTrue();
  }

  @Test
  void givesASnapshotOfAnEarlierVersionItsChecksum() throws IOException {
    run(0, EVENTS);
    Files.move(written(), snapshot("ring", 100));
    assertThat(isWholeAtTheNextStart()).isTrue();
    Scratch.flip(snapshot("ring", 100), 10);
    assertThat(isWholeAtTheNextStart()).isFalse();
  }

  @Test
  void missesTheLatestSnapshotAndNoneThatIsOld() throws IOException {
    run(0, EVENTS);
    SnapshotFolder folder = new SnapshotFolder(snapshots);
    for (int number : List.of(100, 200, 300)) folder.publish(written(), snapshot("ring", number));
    folder.publish(written(), snapshot("buckets", 900));
    Files.delete(snapshot("ring", 100));
    assertThat(isWholeAtTheNextStart()).isTrue();
    assertThat(Scratch.files(snapshots, ".*sha256")).hasSize(3);
    folder.deleteChecksums("snapshot-ring-200-");
    Files.delete(snapshot("ring", 200));
    Files.delete(snapshot("ring", 300));
    assertThat(isWholeAtTheNextStart()).isFalse();
    assertThat(isWholeAtTheNextStart()).isTrue();
  }

  private Path written() throws IOException {
    Files.createDirectories(snapshots);
    return Files.writeString(snapshots.resolve("writtentmp"), "state ".repeat(10));
  }

  private Path snapshot(String id, int number) {
    return snapshots.resolve("snapshot-" + id + "-" + number + "-7");
  }

  /** One start of a node that stores events and stops cleanly. */
  private void run(int from, int to) throws IOException {
    try (DataDirectory directory = open(data)) {
      ControlJournal control = new ControlJournal(data, directory);
      assertThat(control.isWhole()).isEqualTo(from > 0);
      try (DB database = database(journal)) {
        if (kind == EngineKind.LEVELDB_JNI) database.compactRange(key(0), key(from));
        write(database, from, to);
      }
      control.onClosed();
    }
  }

  /** Deletes the copy first, so that only the damaged files are left. */
  private boolean isWholeAtTheNextStart() throws IOException {
    new DurableFolder(data.resolve("journal-copy")).delete();
    return isWholeWithItsCopy();
  }

  private boolean isWholeWithItsCopy() throws IOException {
    try (DataDirectory directory = open(data)) {
      ControlJournal control = new ControlJournal(data, directory);
      boolean isWhole = control.isWhole();
      database(journal).close();
      control.onClosed();
      return isWhole;
    }
  }

  private DataDirectory open(Path root) {
    EngineChoice engine = EngineChoice.valueOf(kind.name());
    return DataDirectory.open(
        root,
        Optional.empty(),
        minStart,
        EngineContract.SMALL.withEngine(engine),
        random::nextLong);
  }

  /** Opens the journal with the options of Pekko Persistence. */
  private DB database(Path folder) throws IOException {
    Files.createDirectories(folder);
    Options options = new Options().createIfMissing(true);
    if (kind == EngineKind.LEVELDB_JAVA) options.compressionType(CompressionType.NONE);
    return kind.factory().open(folder.toFile(), options);
  }

  private static void write(DB database, int from, int to) {
    for (int i = from; i < to; i++) database.put(key(i), value(i), new WriteOptions().sync(true));
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(20).putInt(ACTOR).putLong(number + 1L).array();
  }

  private static byte[] value(int number) {
    return ("event " + number + " ").repeat(100).getBytes(StandardCharsets.UTF_8);
  }

  private SortedMap<Long, String> events(Path folder) throws IOException {
    SortedMap<Long, String> events = new TreeMap<>();
    try (DB database = database(folder);
        DBIterator entries = database.iterator()) {
      for (entries.seekToFirst(); entries.hasNext(); ) {
        Map.Entry<byte[], byte[]> each = entries.next();
        ByteBuffer key = ByteBuffer.wrap(each.getKey());
        if (key.getInt() != ACTOR) continue;
        long number = key.getLong() - 1;
        if (number >= 0) events.put(number, new String(each.getValue(), StandardCharsets.UTF_8));
      }
    }
    return events;
  }

  private static SortedMap<Long, String> expected(int events) {
    SortedMap<Long, String> expected = new TreeMap<>();
    Stream.iterate(0, i -> i < events, i -> i + 1)
        .forEach(i -> expected.put((long) i, new String(value(i), StandardCharsets.UTF_8)));
    return expected;
  }

  private void assertPartOfExpected(int events, int atLeast) throws IOException {
    SortedMap<Long, String> found = events(journal);
    assertThat(expected(events)).containsAllEntriesOf(found);
    assertThat(found).hasSizeGreaterThanOrEqualTo(atLeast);
  }

  private Path newest(String names) {
    List<Path> files = Scratch.files(journal, names);
    return files.get(files.size() - 1);
  }
}
