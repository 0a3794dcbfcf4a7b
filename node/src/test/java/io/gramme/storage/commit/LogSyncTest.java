package io.gramme.storage.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.core.model.Durability;
import io.gramme.storage.Answer;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.MemoryEngine;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LogSyncTest {

  private final GroupCommit writer =
      new GroupCommit(
          new MemoryEngine(),
          StorageSettings.DEFAULTS,
          new SpaceGuard(() -> Long.MAX_VALUE, 0, System::nanoTime),
          any -> {});
  private final AtomicInteger syncs = new AtomicInteger();
  private final List<StorageFailedException> failures = new ArrayList<>();

  @AfterEach
  void close() {
    writer.close();
  }

  @Test
  void syncsOnlyWhileLogHasUnsyncedWrites() {
    LogSync sync = new LogSync(writer, syncs::incrementAndGet, failures::add);
    write(Durability.SYNC);
    sync.step();
    assertThat(syncs).hasValue(0);
    write(Durability.OS);
    sync.step();
    sync.step();
    assertThat(syncs).hasValue(1);
  }

  @Test
  void repeatsFailedSyncAndRemembersIt() {
    LogSync sync =
        new LogSync(
            writer,
            () -> {
              if (syncs.incrementAndGet() == 1) throw new IOException("Input/output error");
            },
            failures::add);
    write(Durability.OS);
    for (int i = 0; i < 3; i++) sync.step();
    assertThat(syncs).hasValue(2);
    assertThat(sync.hasFailed()).isTrue();
    assertThat(failures).hasSize(1);
  }

  @Test
  void delaysNoWriteWhileDiskHangsAndSyncsThoseWritesAfterwards() {
    Semaphore disk = new Semaphore(0);
    try (LogSync sync =
        new LogSync(
            writer,
            () -> {
              syncs.incrementAndGet();
              disk.acquireUninterruptibly();
            },
            failures::add)) {
      sync.start(Duration.ofMillis(1));
      write(Durability.OS);
      await().until(() -> syncs.get() == 1);
      for (Durability each : Durability.values()) write(each);
      disk.release(Integer.MAX_VALUE);
      await().until(() -> syncs.get() >= 2);
    }
  }

  private void write(Durability durability) {
    Answer answer = new Answer();
    writer.submit(List.of(new EntryChange.Put(new byte[8], new byte[8])), durability, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }
}
