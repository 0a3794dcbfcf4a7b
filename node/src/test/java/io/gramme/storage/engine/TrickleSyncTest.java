package io.gramme.storage.engine;

import static io.gramme.storage.engine.TrickleSync.BUSY_PAUSE;
import static io.gramme.storage.engine.TrickleSync.IDLE_PAUSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.storage.engine.TrickleSync.Activity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrickleSyncTest {

  private static final Duration SYNC_TIME = Duration.ofMillis(40);

  private Activity activity = new Activity(0, false);
  private int syncs;
  private final TrickleSync trickle = new TrickleSync(() -> activity, this::sync);

  @Test
  void looksOftenWhileWritesArriveButDoesNotSync() {
    activity = new Activity(1, false);

    assertThat(trickle.step()).isEqualTo(BUSY_PAUSE);
    assertThat(trickle.step()).isEqualTo(IDLE_PAUSE);
    assertThat(syncs).isZero();
  }

  @Test
  void pausesLongerThanItSyncs() {
    activity = new Activity(0, true);

    assertThat(trickle.step()).isEqualTo(BUSY_PAUSE.plus(SYNC_TIME));
    assertThat(syncs).isOne();
  }

  @Test
  void pausesAfterFailedSync(@TempDir Path folder) {
    var failing =
        new TrickleSync(() -> new Activity(1, true), TrickleSync.diskOf(folder.resolve("absent")));

    assertThat(failing.step()).isEqualTo(IDLE_PAUSE);
  }

  @Test
  void syncsWhileRocksDbWritesTablesAndEndsWhenClosed(@TempDir Path folder) {
    var syncing = new CompletableFuture<Thread>();
    TrickleSync.Disk disk =
        () -> {
          syncing.complete(Thread.currentThread());
          return Duration.ZERO;
        };
    var settings = StorageSettings.DEFAULTS.with(new StorageSettings.Memory(1 << 20, 1 << 20));
    List<EntryChange> table = List.of(new EntryChange.Put(new byte[1], new byte[1 << 20]));
    try (RocksEngine engine = RocksEngine.open(folder, settings);
        TrickleSync running = new TrickleSync(engine::activity, disk)) {
      engine.write(table, false);
      running.start();

      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> {
            engine.write(table, false);
            return syncing.isDone();
          });
    }

    await().until(() -> !syncing.join().isAlive());
  }

  private Duration sync() {
    syncs++;
    return SYNC_TIME;
  }
}
