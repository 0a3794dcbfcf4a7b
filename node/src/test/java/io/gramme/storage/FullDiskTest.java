package io.gramme.storage;

import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.node.RunningJournal;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.journal.ControlJournal;
import io.gramme.storage.records.Audit;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * When another program fills the disk, writes fail with a reason, and reads continue. Writes
 * succeed again when there is free space.
 *
 * <p>The test runs in a process of its own, in a mount namespace with a small file system, which
 * disappears with the process.
 */
@Tag("cluster")
class FullDiskTest {

  private static final int DISK_MEBIBYTES = 96;

  /**
   * Reads can start a compaction of LevelDB, which ends the process on a full disk. This room is
   * enough for that, and too small for writes.
   */
  private static final int LEVELDB_ROOM = 3 << 20;

  private static final int ROUNDS = 2;
  private static final String VALUE = "x".repeat(20_000);
  private static final String MOUNT =
      "mount -t tmpfs -o size=" + DISK_MEBIBYTES + "m gramme \"$0\" && exec \"$@\"";

  @ParameterizedTest
  @EnumSource(
      value = EngineChoice.class,
      names = {"LEVELDB_JNI", "ROCKSDB"})
  void failsWritesUntilThereIsRoomAndLosesNone(EngineChoice engine) throws Exception {
    try (Scratch scratch = Scratch.create()) {
      Path disk = Files.createDirectory(scratch.at("disk"));
      List<String> inNamespace = namespace(disk);
      List<String> command = new ArrayList<>(inNamespace);
      command.addAll(
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx128m",
              "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
              "-XX:+UseSerialGC",
              "-XX:TieredStopAtLevel=1",
              "-cp",
              System.getProperty("java.class.path"),
              FullDiskTest.class.getName(),
              disk.toString(),
              engine.name()));
      Path output = scratch.at("output");
      Process process =
          new ProcessBuilder(command)
              .directory(scratch.path().toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      boolean ended = process.waitFor(120, TimeUnit.SECONDS);
      process.destroyForcibly();
      assertThat(ended && process.exitValue() == 0).as(Files.readString(output)).isTrue();
    }
  }

  /** The start of a command that runs with a small file system in a directory. */
  private static List<String> namespace(Path disk) throws Exception {
    for (List<String> unshare : List.of(List.of("-m"), List.of("-r", "-m"))) {
      List<String> command = new ArrayList<>(List.of("unshare"));
      command.addAll(unshare);
      command.addAll(List.of("sh", "-c", MOUNT, disk.toString()));
      if (works(command)) return command;
    }
    throw new AssertionError("this user cannot mount a file system in a namespace (unshare)");
  }

  private static boolean works(List<String> namespace) throws InterruptedException {
    List<String> command = new ArrayList<>(namespace);
    command.add("true");
    try {
      return new ProcessBuilder(command).start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** The test itself, in its own process. */
  public static void main(String[] arguments) throws Exception {
    Path disk = Path.of(arguments[0]);
    EngineChoice engine = EngineChoice.valueOf(arguments[1]);
    if (engine == EngineChoice.ROCKSDB) {
      resumesAfterFailureIn("log", disk, 0);
      resumesAfterFailureIn("sst", disk, 96 << 10);
    }
    Map<Integer, LocalRecord> acknowledged = new TreeMap<>();
    try (DataDirectory directory = open(disk, engine)) {
      int room = engine == EngineChoice.ROCKSDB ? 0 : LEVELDB_ROOM;
      for (int round = 0; round < ROUNDS; round++)
        fillAndClear(directory, disk, room, acknowledged);
    }
    Path data = disk.resolve("data");
    try (RunningJournal journal = openJournal(data)) {
      // Larger than the reserved space of the data directory.
      assertThat(journal.store(randomBytes(3 << 20))).isEqualTo(RunningJournal.STORED);
      fill(disk.resolve("filler"));
      assertThat(journal.store(new byte[1 << 20])).contains("No space left");
    }
    fill(disk.resolve("filler"));
    if (engine == EngineChoice.LEVELDB_JNI) {
      refusesStartWithoutRoomForItsLog(disk);
      // A copy of the journal would just fit.
      shorten(disk.resolve("filler"), LEVELDB_ROOM + (1 << 20));
    }
    try (DataDirectory directory = open(disk, engine)) {
      assertThat(directory.damageSetAside()).isFalse();
      assertThat(new ControlJournal(data, directory).isWhole()).isTrue();
      assertThat(data.resolve("journal-copy")).as("takes the room of a compaction").doesNotExist();
      try (RunningJournal journal = openJournal(data)) {
        assertThat(journal.events()).isDeepEqualTo(new byte[][] {randomBytes(3 << 20)});
        check(directory, acknowledged);
        Files.delete(disk.resolve("filler"));
        assertThat(journal.store(new byte[1 << 20])).isEqualTo(RunningJournal.STORED);
      }
      awaitStored(directory, acknowledged);
      Audit.check(directory, 1);
    }
    System.exit(0);
  }

  /** No guard precedes RocksDB here. With room for one write buffer, the flush fails first. */
  private static void resumesAfterFailureIn(String suffix, Path disk, int roomBytes)
      throws IOException {
    Path folder = disk.resolve(suffix);
    List<EntryChange.Put> stored = new ArrayList<>();
    try (Engine engine = EngineKind.ROCKSDB.open(folder, EngineContract.SMALL)) {
      Runnable write =
          () -> {
            int number = stored.size();
            var put = new EntryChange.Put(randomBytes(10 + number), randomBytes(10_000 + number));
            engine.write(List.of(put), false);
            stored.add(put);
          };
      write.run();
      fillExcept(disk.resolve("filler"), roomBytes);
      Awaitility.await()
          .atMost(30, TimeUnit.SECONDS)
          .untilAsserted(() ->
              assertThatThrownBy(write::run)
                  .hasMessageContaining("." + suffix + ": No space left"));
      stored.forEach(put -> assertThat(engine.get(put.key())).contains(put.value()));
      Files.delete(disk.resolve("filler"));
      Awaitility.await().atMost(30, TimeUnit.SECONDS).ignoreExceptions().untilAsserted(write::run);
    }
    try (Engine engine = EngineKind.ROCKSDB.open(folder, EngineContract.SMALL)) {
      stored.forEach(put -> assertThat(engine.get(put.key())).contains(put.value()));
    }
  }

  /** The library would end the process. */
  private static void refusesStartWithoutRoomForItsLog(Path disk) {
    Path folder = disk.resolve("data").resolve("db");
    assertThatThrownBy(() -> EngineKind.LEVELDB_JNI.open(folder, EngineContract.SMALL))
        .hasMessageContaining("No space left to open");
  }

  private static RunningJournal openJournal(Path data) {
    assertThat(EngineKind.LEVELDB_JNI.runsHere(data)).isTrue();
    return new RunningJournal(data);
  }

  private static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    new SplittableRandom(count).nextBytes(bytes);
    return bytes;
  }

  private static void fillAndClear(
      DataDirectory directory, Path disk, int roomBytes, Map<Integer, LocalRecord> acknowledged)
      throws IOException {
    for (int i = 0; i < 50; i++)
      assertThat(put(directory, acknowledged, i)).isEqualTo(Answer.STORED);
    Path filler = disk.resolve("filler");
    fillExcept(filler, roomBytes);
    String answer = Answer.STORED;
    for (int i = 0; answer.equals(Answer.STORED); i = (i + 1) % 100)
      answer = put(directory, acknowledged, i);
    assertThat(answer).isIn("DISK_FULL", "DISK_FILLED");
    check(directory, acknowledged);
    Files.delete(filler);
    awaitStored(directory, acknowledged);
    check(directory, acknowledged);
  }

  /** The room stays free at all times, because a compaction may be running. */
  private static void fillExcept(Path filler, int roomBytes) throws IOException {
    if (roomBytes == 0) {
      fill(filler);
      return;
    }
    try (OutputStream out = Files.newOutputStream(filler, CREATE, APPEND)) {
      byte[] page = new byte[4096];
      while (filler.toFile().getUsableSpace() > roomBytes) out.write(page);
    }
  }

  private static void shorten(Path filler, int bytes) throws IOException {
    try (FileChannel file = FileChannel.open(filler, WRITE)) {
      file.truncate(file.size() - bytes);
    }
  }

  private static void awaitStored(DataDirectory directory, Map<Integer, LocalRecord> acknowledged) {
    Awaitility.await()
        .atMost(30, TimeUnit.SECONDS)
        .until(() -> put(directory, acknowledged, 7).equals(Answer.STORED));
  }

  private static void fill(Path filler) throws IOException {
    try (OutputStream out = Files.newOutputStream(filler, CREATE, APPEND)) {
      byte[] page = new byte[4096];
      while (true) out.write(page);
    } catch (IOException full) {
      assertThat(full).hasMessageContaining("No space left");
    }
  }

  /** Each write changes its key, so an older value is detected. */
  private static String put(
      DataDirectory directory, Map<Integer, LocalRecord> acknowledged, int number) {
    Store store = directory.store(1);
    LocalRecord before = store.get(key(number));
    LocalRecord after = holding(number, VALUE + System.nanoTime());
    Answer answer = new Answer();
    store.put(key(number), before, after, Durability.OS, answer);
    String result = answer.await();
    if (result.equals(Answer.STORED)) acknowledged.put(number, after);
    return result;
  }

  private static void check(DataDirectory directory, Map<Integer, LocalRecord> acknowledged) {
    acknowledged.forEach(
        (number, record) -> assertThat(directory.store(1).get(key(number))).isEqualTo(record));
  }

  private static DataDirectory open(Path disk, EngineChoice engine) {
    StorageSettings small = EngineContract.SMALL.withEngine(engine);
    StorageSettings.Safeguards safeguards = new StorageSettings.Safeguards(0, 100, 30_000);
    return TestDirectory.at(
            disk.resolve("data"),
            new StorageSettings(
                small.engine(), small.memory(), small.batching(), small.queue(), safeguards))
        .open();
  }
}
