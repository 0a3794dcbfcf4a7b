package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.Answer;
import io.gramme.storage.BootId;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.entries.EntryKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;

/** A data directory in which the bucket {@link #SHOP} has a feed. */
abstract class LogFixture {

  static final Bucket SHOP = Bucket.of("shop");
  static final Bucket OTHER = Bucket.of("other");
  static final Duration RETENTION = Duration.ofHours(24);

  private final Random random = new Random(1);
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong freeBytes = new AtomicLong(1L << 40);
  private final AtomicLong versions = new AtomicLong();
  private final AtomicReference<Runnable> inNextSubmit = new AtomicReference<>(() -> {});
  final AtomicLong millis = new AtomicLong(1L << 40);
  final FailingEngine.Switch disk = new FailingEngine.Switch();
  final Scratch scratch = Scratch.create();
  final Path root = scratch.at("data");
  DataDirectory directory;
  ChangeLogs logs;
  LogUpkeep upkeep;

  @AfterEach
  void close() {
    disk.goOn();
    directory.close();
    scratch.close();
  }

  void start(EngineChoice engine) {
    open(root, engine, "boot");
    follow(SHOP);
  }

  /**
   * Closes the open directory, and opens one without following a bucket.
   *
   * @param boot another one than before stands for a restart of the machine
   */
  void open(Path folder, EngineChoice engine, String boot) {
    if (directory != null) directory.close();
    directory =
        TestDirectory.at(folder, StorageSettings.DEFAULTS.withEngine(engine))
            .node(Cart.ANN)
            .randomness(random::nextLong)
            .freeBytes(freeBytes::get)
            .nanos(() -> {
              inNextSubmit.getAndSet(() -> {}).run();
              return nanos.get();
            })
            .engines(real -> engine == EngineChoice.MEMORY ? new FailingEngine(real, disk) : real)
            .boot(new BootId(boot))
            .open();
    logs = directory.changeLogs();
    upkeep = new LogUpkeep(logs, RETENTION);
  }

  /** Gives these buckets a feed, and no others. */
  void follow(Bucket... buckets) {
    logs.follow(Set.of(buckets)::contains, millis::get);
  }

  /** Runs a task when the next write has entered the writer, and is not yet in its queue. */
  void duringNextSubmit(Runnable task) {
    inNextSubmit.set(task);
  }

  void setFreeBytes(long bytes) {
    freeBytes.set(bytes);
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
  }

  void pass(Duration time) {
    millis.addAndGet(time.toMillis());
  }

  void write(String... names) {
    for (String name : names) write(1, SHOP, name);
  }

  void write(int partition, Bucket bucket, String name) {
    LocalRecord record = Cart.holding((int) versions.incrementAndGet());
    assertThat(put(partition, bucket, name, record)).isEqualTo(Answer.STORED);
  }

  String put(int partition, Bucket bucket, String name, LocalRecord record) {
    Key key = new Key(bucket, Blob.utf8(name));
    Store store = directory.store(partition);
    Answer answer = new Answer();
    store.put(key, store.get(key), record, Durability.OS, answer);
    return answer.await();
  }

  /** Performs all slices that are due. */
  void keepUp() {
    while (upkeep.isDue()) {
      upkeep.slice();
      flush();
    }
  }

  void flush() {
    submit();
  }

  void submit(EntryChange... changes) {
    Answer answer = new Answer();
    directory.writer().submitShrinking(List.of(changes), 0, Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  /** The keys of all entries of a kind. */
  List<byte[]> stored(EntryKind kind) {
    List<byte[]> keys = new ArrayList<>();
    directory
        .writer()
        .scan(
            kind.firstOf(EntryKind.NODE), kind.endOf(EntryKind.NODE), (key, any) -> keys.add(key));
    return keys;
  }

  void assertNoLogIsStored() {
    assertThat(stored(EntryKind.CHANGE)).isEmpty();
    assertThat(stored(EntryKind.LOG_HEAD)).isEmpty();
    assertThat(stored(EntryKind.LOG_LABEL)).isEmpty();
  }
}
