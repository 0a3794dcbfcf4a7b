package io.gramme.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code doctor} reports about each engine. */
class EngineCheckTest {

  private static final String CONVERT = "convert --to rocksdb";

  @TempDir private Path root;

  private Diagnosis diagnose(EngineKind recorded, EngineChoice configured) throws IOException {
    new EngineMarker(Files.createDirectories(root.resolve("db"))).write(recorded);
    return new EngineCheck(root, configured).diagnose();
  }

  @Test
  void acceptsNewDirectoryAndRocksDb() throws IOException {
    assertThat(new EngineCheck(root, EngineChoice.AUTO).diagnose().isGood()).isTrue();
    assertThat(diagnose(EngineKind.ROCKSDB, EngineChoice.AUTO))
        .isEqualTo(Diagnosis.good("engine", "RocksDB"));
  }

  @Test
  void namesRiskOfNativeLevelDbWithoutProblem() throws IOException {
    Diagnosis found = diagnose(EngineKind.LEVELDB_JNI, EngineChoice.LEVELDB_JNI);
    assertThat(found.isGood()).isTrue();
    assertThat(found.text()).contains("mapped memory", "gramme.storage.engine to auto", CONVERT);
  }

  @Test
  void reportsJavaPortAsProblem() throws IOException {
    assertThat(diagnose(EngineKind.LEVELDB_JAVA, EngineChoice.AUTO).repair()).contains(CONVERT);
  }

  @Test
  void reportsSettingThatPreventsStart() throws IOException {
    assertThat(diagnose(EngineKind.ROCKSDB, EngineChoice.LEVELDB_JNI).isGood()).isFalse();
  }
}
