package io.gramme.storage.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.core.model.Durability;
import io.gramme.storage.Answer;
import io.gramme.storage.ScriptedEngine;
import io.gramme.storage.commit.WriteWatch.Fault;
import io.gramme.storage.commit.WriteWatch.Kind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.FailureMarkingEngine;
import io.gramme.storage.records.StartValidity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteWatchTest {

  private static final StorageFailedException BROKEN = new StorageFailedException("I/O error");
  private static final Fault FAILING = new Fault(Kind.FAILING, "I/O error");
  private static final Duration NEVER = Duration.ofDays(1);

  private final ScriptedEngine disk = new ScriptedEngine();
  private volatile long freeBytes = Long.MAX_VALUE;
  private volatile long nanos;
  private boolean isWritable = true;
  private FailureMarkingEngine engine;
  private SpaceGuard space;
  private GroupCommit writer;
  private WriteWatch watch;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    engine =
        new FailureMarkingEngine(disk, StartValidity.read(new DurableFile(folder.resolve("f")), 1));
    space = new SpaceGuard(() -> freeBytes, 1 << 20, () -> nanos);
    writer = new GroupCommit(engine, StorageSettings.DEFAULTS, space, cause -> {});
    watch = watch(NEVER);
  }

  @AfterEach
  void stop() {
    disk.goOn();
    writer.close();
  }

  private WriteWatch watch(Duration maxWait) {
    return new WriteWatch(writer, space, engine::lastFailure, () -> isWritable, maxWait);
  }

  private Answer write(Durability durability) {
    Answer answer = new Answer();
    writer.submit(List.of(new EntryChange.Put(new byte[8], new byte[8])), durability, answer);
    return answer;
  }

  private Optional<Fault> checked() {
    watch.check();
    return watch.fault();
  }

  @Test
  void writesNothingToHealthyDisk() {
    assertThat(checked()).isEmpty();
    assertThat(disk.batches()).isEmpty();
  }

  @Test
  void reportsFailingDiskUntilItIsRepairedWithoutWritesOfClients() {
    disk.failWith(BROKEN);
    write(Durability.OS).await();
    assertThat(checked()).as("one failed write").isEmpty();
    assertThat(checked()).contains(FAILING);
    disk.recover();
    await().until(() -> checked().isEmpty());
  }

  @Test
  void findsReadOnlyDiskBeforeClientWrites() {
    disk.failWith(BROKEN);
    isWritable = false;
    checked();
    assertThat(checked()).contains(FAILING);
  }

  @Test
  void reportsFullDiskUntilItHasRoom() {
    freeBytes = 0;
    nanos += TimeUnit.SECONDS.toNanos(1);
    assertThat(checked()).contains(new Fault(Kind.FULL, ""));
    freeBytes = Long.MAX_VALUE;
    nanos += TimeUnit.SECONDS.toNanos(1);
    assertThat(checked()).isEmpty();
  }

  @Test
  void reportsDiskThatDoesNotRespondUntilItDoes() {
    disk.stall();
    Answer waiting = write(Durability.SYNC);
    disk.awaitStalledWrite();
    assertThat(watch.fault()).isEmpty();
    WriteWatch impatient = watch(Duration.ofMillis(1));
    await().until(() -> impatient.fault().equals(Optional.of(new Fault(Kind.STALLED, ""))));
    disk.goOn();
    waiting.await();
    assertThat(impatient.fault()).isEmpty();
  }
}
