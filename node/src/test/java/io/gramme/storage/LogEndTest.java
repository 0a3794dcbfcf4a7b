package io.gramme.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.LogInspection;
import io.gramme.storage.engine.StorageSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A loss of power leaves a part of the last write in a log, and zeros after it. */
class LogEndTest {

  private static final int BLOCK = 32 << 10;
  private static final byte[] SYNCED = {1};
  private static final byte[] LAST = {2};

  /** What a record adds to a value of about one block: headers, the key, and two lengths. */
  private static final int OVERHEAD = 25;

  /** The bytes of the last write that the disk has, and the zeros that follow. */
  private static final int[][] ENDS = {
    {0, 1}, {0, 6}, {0, 7}, {0, BLOCK + 3}, {3, 0}, {3, 2}, {9, 0}, {9, 4096}, {BLOCK + 5, 0}
  };

  @AutoClose private final Scratch scratch = Scratch.create();
  private int folders;

  @ParameterizedTest
  @EnumSource(names = {"ROCKSDB", "LEVELDB_JNI", "LEVELDB_JAVA"})
  void keepsSyncedWriteAndSetsNothingAside(EngineChoice choice) throws IOException {
    var settings =
        StorageSettings.DEFAULTS
            .with(new StorageSettings.Memory(1 << 20, 1 << 20))
            .withEngine(choice);
    for (int leftInBlock : new int[] {0, 3, 7, 1_000}) {
      Path whole = scratch.at("db" + folders++);
      byte[] value = new byte[BLOCK - leftInBlock - OVERHEAD];
      Arrays.fill(value, (byte) 7);
      int synced = writeTwice(new Database(whole, settings), value);
      assertThat(synced).isEqualTo(BLOCK - leftInBlock);
      for (int[] end : ENDS) {
        Path crashed = scratch.copyOf(whole, "db" + folders++);
        Scratch.cut(logOf(crashed), synced + end[0]);
        Scratch.cut(logOf(crashed), synced + end[0] + end[1]);
        try (Engine engine = open(new Database(crashed, settings), Database.Past.CRASHED)) {
          assertThat(engine.get(SYNCED)).hasValue(value);
          assertThat(engine.get(LAST)).isEmpty();
        }
      }
    }
  }

  /** Returns the length of the log after the first write. */
  private static int writeTwice(Database database, byte[] value) throws IOException {
    try (Engine engine = open(database, Database.Past.NEW)) {
      engine.write(List.of(new EntryChange.Put(SYNCED, value)), true);
      long synced = LogInspection.of(logOf(database.folder())).wholeBytes();
      engine.write(
          List.of(new EntryChange.Put(LAST, value), new EntryChange.Put(LAST, value)), false);
      return (int) synced;
    }
  }

  private static Engine open(Database database, Database.Past past) {
    return database
        .open(
            past,
            1,
            (what, loss) -> {
              throw new AssertionError(loss + ": " + what);
            })
        .engine();
  }

  private static Path logOf(Path folder) {
    return Scratch.newest(folder, FolderInspection.LOGS);
  }
}
