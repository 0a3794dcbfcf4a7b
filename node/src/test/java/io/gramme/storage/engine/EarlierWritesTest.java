package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gramme.storage.Scratch;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The logs that an engine does not sync itself. The flight recorder shows the syncs. */
class EarlierWritesTest {

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA"})
  void syncsEveryLog(EngineKind kind) throws IOException {
    try (Scratch scratch = Scratch.create();
        Recording syncs = new Recording()) {
      assumeTrue(kind.runsHere(scratch.path()));
      Path folder = Files.createDirectory(scratch.at("db"));
      try (Engine engine = kind.open(folder, EngineContract.SMALL)) {
        engine.write(List.of(new EntryChange.Put(new byte[8], new byte[8])), false);
        Files.createFile(folder.resolve("000000.log"));
        syncs.enable("jdk.FileForce").withoutThreshold();
        syncs.start();
        engine.syncEarlierWrites();
        syncs.stop();
        syncs.dump(scratch.at("syncs.jfr"));
        assertThat(RecordingFile.readAllEvents(scratch.at("syncs.jfr")))
            .map(event -> Path.of(event.getString("path")))
            .containsAll(new DurableFolder(folder).files(FolderInspection.LOGS));
      }
    }
  }
}
