package io.gramme.storage;

import static io.gramme.storage.CrashWriter.KEYS;
import static io.gramme.storage.CrashWriter.PARTITION;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.LocalRecord;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.records.Audit;
import io.gramme.storage.records.Store;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No sequence of writes, kills, clean stops and starts loses an acknowledged write, and the trees
 * match the records. Write buffers are small, so that most kills interrupt a flush or a compaction.
 * The seed fixes the rounds and their writes, but not the moment of a kill.
 */
@Tag("cluster")
class CrashTest {

  /** One start of the directory, and its end. */
  private enum Round {
    WRITE_AND_KILL,
    WRITE_AND_STOP,
    START_AND_KILL,
    START_AND_STOP
  }

  /** Above this size, LevelDB does not continue a manifest. */
  private static final int LARGE_MANIFEST_BYTES = 2 << 20;

  private static final int MOST_WRITES = 600;
  private static final int NONE = -1;

  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private final long seed = Long.getLong("gramme.crash.seed", System.nanoTime());
  private final SplittableRandom random = new SplittableRandom(seed);

  /** For each key, the number of the last write that was acknowledged or read. */
  private final AtomicIntegerArray latest =
      new AtomicIntegerArray(IntStream.range(0, KEYS).map(key -> NONE).toArray());

  private final Set<Long> killedIncarnations = new HashSet<>();
  private EngineKind kind;
  private int nextNumber;

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void keepsAcknowledgedWritesAfterKills(EngineKind engine) throws Exception {
    run(
        engine,
        List.of(
            Round.WRITE_AND_KILL,
            Round.START_AND_STOP,
            Round.WRITE_AND_KILL,
            Round.WRITE_AND_STOP));
  }

  @Tag("long")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void keepsAcknowledgedWritesInHundredsOfRounds(EngineKind engine) throws Exception {
    int count = Integer.getInteger("gramme.crash.rounds", 300);
    run(engine, Stream.generate(this::anyRound).limit(count).toList());
  }

  private Round anyRound() {
    int tenth = random.nextInt(10);
    if (tenth < 4) return Round.WRITE_AND_KILL;
    if (tenth < 8) return Round.START_AND_STOP;
    return tenth == 8 ? Round.WRITE_AND_STOP : Round.START_AND_KILL;
  }

  private void run(EngineKind engine, List<Round> rounds) throws Exception {
    kind = engine;
    createWithLargeManifest();
    int done = 0;
    try {
      for (Round round : rounds) {
        switch (round) {
          case WRITE_AND_KILL -> writeAndKill(random.nextInt(100, MOST_WRITES));
          case WRITE_AND_STOP -> writeAndStop(random.nextInt(MOST_WRITES));
          case START_AND_KILL -> startAndKill();
          case START_AND_STOP -> writeAndStop(0);
        }
        done++;
      }
      try (DataDirectory directory = openChecked()) {
        Audit.check(directory, PARTITION);
      }
    } catch (AssertionError | RuntimeException e) {
      String where = "%s with -Dgramme.crash.seed=%d, after %s";
      List<Round> last = rounds.subList(Math.max(0, done - 4), done);
      throw new AssertionError(where.formatted(kind, seed, done + " rounds, last " + last), e);
    }
    assertThat(Files.size(Scratch.newest(data.resolve("db"), "MANIFEST-\\d+")))
        .isGreaterThan(LARGE_MANIFEST_BYTES);
  }

  /** A manifest contains the last key of each table. This key follows all keys of a store. */
  private void createWithLargeManifest() {
    CrashWriter.open(data, choice()).close();
    byte[] key = new byte[LARGE_MANIFEST_BYTES];
    key[0] = (byte) 0xFE;
    try (Engine engine = kind.open(data.resolve("db"), EngineContract.SMALL)) {
      engine.write(List.of(new EntryChange.Put(key, new byte[0])), true);
    }
  }

  private void writeAndStop(int count) {
    try (DataDirectory directory = openChecked()) {
      CrashWriter.write(directory, nextNumber, count, this::acknowledge);
      nextNumber += count;
      for (int number = nextNumber - count; number < nextNumber; number++)
        assertThat(latest.get(number % KEYS)).as("acknowledged write").isEqualTo(number);
    }
  }

  private void writeAndKill(int killAfter) throws Exception {
    int count = killAfter + MOST_WRITES;
    Process writer = startWriter(count);
    try (BufferedReader output = writer.inputReader()) {
      assertThat(nextLine(output)).isEqualTo(CrashWriter.OPENING);
      assertThat(killedIncarnations.add(Long.parseLong(nextLine(output)))).isTrue();
      assertThatThrownBy(() -> CrashWriter.open(data, choice()))
          .isInstanceOf(DirectoryRefusedException.class)
          .hasMessageContaining("process " + writer.pid());
      for (int i = 0; i < killAfter; i++) acknowledge(Integer.parseInt(nextLine(output)));
      kill(writer);
      output.lines().mapToInt(Integer::parseInt).forEach(this::acknowledge);
    } finally {
      kill(writer);
    }
    nextNumber += count;
    assertThat(scratch.at("temporary")).as("files of the engine's library").doesNotExist();
  }

  /** The kill follows the first new file of the database, which is then in its recovery. */
  private void startAndKill() throws Exception {
    List<Path> before = Scratch.files(data.resolve("db"), "\\D*\\d{6}.*");
    Process writer = startWriter(0);
    try (BufferedReader output = writer.inputReader()) {
      assertThat(nextLine(output)).isEqualTo(CrashWriter.OPENING);
      while (writer.isAlive()
          && !output.ready()
          && before.containsAll(Scratch.files(data.resolve("db"), "\\D*\\d{6}.*")))
        writer.waitFor(1, TimeUnit.MILLISECONDS);
      assertThat(writer.waitFor(random.nextInt(20), TimeUnit.MILLISECONDS)).as(errors()).isFalse();
    } finally {
      kill(writer);
    }
  }

  private void acknowledge(int number) {
    latest.accumulateAndGet(number % KEYS, number, Math::max);
  }

  private DataDirectory openChecked() {
    DataDirectory directory = CrashWriter.open(data, choice());
    try {
      assertThat(directory.repairs().reasons()).as("only that of the new directory").hasSize(1);
      assertThat(directory.damageSetAside()).isFalse();
      if (directory.past() != Database.Past.CLEAN)
        assertThat(killedIncarnations).doesNotContain(directory.incarnation());
      List<Integer> lost = new ArrayList<>();
      for (int key = 0; key < KEYS; key++)
        if (!hasLatest(directory.store(PARTITION), key)) lost.add(latest.get(key));
      assertThat(lost).as("%d lost writes", lost.size()).isEmpty();
      return directory;
    } catch (AssertionError | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /** A write without an acknowledgement may have replaced the latest one. */
  private boolean hasLatest(Store store, int key) {
    LocalRecord found = store.get(CrashWriter.key(key));
    if (found.equals(LocalRecord.NONE)) return latest.get(key) == NONE;
    for (int number = Math.max(key, latest.get(key)); number < nextNumber; number += KEYS) {
      if (!found.equals(CrashWriter.record(number))) continue;
      latest.set(key, number);
      return true;
    }
    return false;
  }

  /** A LevelDB node runs without the jar of RocksDB, which operators may delete. */
  private Process startWriter(int count) throws IOException {
    String classPath =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> kind == EngineKind.ROCKSDB || !entry.contains("rocksdbjni"))
            .collect(joining(File.pathSeparator));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.add("-Djava.io.tmpdir=" + scratch.at("temporary"));
    String library = System.getProperty("library.leveldbjni.path");
    if (library != null) command.add("-Dlibrary.leveldbjni.path=" + library);
    command.addAll(List.of("-cp", classPath, CrashWriter.class.getName(), data.toString()));
    command.addAll(List.of(kind.name(), String.valueOf(nextNumber), String.valueOf(count)));
    Process writer =
        new ProcessBuilder(command)
            .directory(scratch.path().toFile())
            .redirectError(scratch.at("errors").toFile())
            .start();
    CompletableFuture.delayedExecutor(60, TimeUnit.SECONDS).execute(writer::destroyForcibly);
    return writer;
  }

  private String nextLine(BufferedReader output) throws IOException {
    String line = output.readLine();
    if (line == null) throw new AssertionError("the writer has ended: " + errors());
    return line;
  }

  private String errors() throws IOException {
    return Files.readString(scratch.at("errors"));
  }

  /** The handle leaves the output of the process readable. */
  private static void kill(Process writer) throws InterruptedException {
    writer.toHandle().destroyForcibly();
    assertThat(writer.waitFor(20, TimeUnit.SECONDS)).isTrue();
  }

  private EngineChoice choice() {
    return EngineChoice.valueOf(kind.name());
  }
}
