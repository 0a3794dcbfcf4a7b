package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gramme.storage.Scratch;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Example;

class NativeEngineTest extends EngineContract {

  @Override
  Engine open(Path directory) {
    assertThat(EngineKind.LEVELDB_JNI.runsHere(directory)).isTrue();
    return LevelEngine.open(EngineKind.LEVELDB_JNI, directory, SMALL);
  }

  /**
   * Each start writes a manifest, a table and a log, and the fourth table starts a compaction. A
   * folder with the name of its result lets it fail. LevelDB then rejects all writes.
   */
  @Example
  void resumesWritesAfterFailedCompaction() throws IOException {
    try (Scratch scratch = Scratch.create()) {
      Path folder = scratch.at("db");
      for (int start = 1; start <= 4; start++) {
        try (Engine engine = open(folder)) {
          engine.write(List.of(numbered(0), numbered(start)), false);
        }
      }
      String log = Scratch.newest(folder, FolderInspection.LOGS).getFileName().toString();
      int result = Integer.parseInt(log.replace(".log", "")) + 4;
      Files.createDirectory(folder.resolve("%06d.sst".formatted(result)));
      try (Engine engine = open(folder)) {
        await()
            .untilAsserted(() ->
                assertThatThrownBy(() -> engine.write(List.of(numbered(0)), false))
                    .isInstanceOf(StorageFailedException.class));
        engine.recover();
        engine.write(List.of(numbered(5)), false);
        for (int number = 0; number <= 5; number++)
          assertThat(engine.get(numbered(number).key())).isPresent();
      }
    }
  }

  private static EntryChange.Put numbered(int number) {
    return new EntryChange.Put(ByteBuffer.allocate(4).putInt(number).array(), new byte[1_000]);
  }
}
