package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.storage.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Needs Linux and the program {@code renice}. */
@Tag("cluster")
class NativeThreadsTest {

  private static final int NICENESS_IN_STAT = 16;

  @AutoClose private final Scratch scratch = Scratch.create();

  @Test
  void lowersPriorityOfCompactionThreadOnly() throws IOException {
    LevelEngine.open(EngineKind.LEVELDB_JNI, scratch.at("db"), StorageSettings.DEFAULTS).close();
    // The thread that opened the first database has the same name, and ends soon.
    await().until(() -> NativeThreads.named(CompactionThread.NAME).size() == 1);
    assertThat(
            niceness(Path.of("/proc/self/task", NativeThreads.named(CompactionThread.NAME).get(0))))
        .isEqualTo(10);
    assertThat(niceness(Path.of("/proc/thread-self"))).isLessThan(10);
  }

  @Test
  void opensDatabaseWhenInterrupted() throws IOException {
    Options options = new Options().createIfMissing(true);
    Thread.currentThread().interrupt();
    CompactionThread.openFirst(
            () -> EngineKind.LEVELDB_JNI.factory().open(scratch.at("db").toFile(), options))
        .close();
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void returnsFalseWhenNoThreadHasTheName() {
    assertThat(NativeThreads.lowerPriority("unknown")).isFalse();
  }

  /** The process name ends with the last bracket. The fields after it begin with the state. */
  private static int niceness(Path thread) throws IOException {
    String stat = Files.readString(thread.resolve("stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return Integer.parseInt(fields[NICENESS_IN_STAT]);
  }
}
