package io.gramme.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LevelFileTest {

  @TempDir private Path data;

  @Test
  void readsWhatItWrote() throws IOException {
    LevelFile file = LevelFile.in(data);
    assertThat(file.read()).isEqualTo(AccessCatalog.EMPTY);
    SecurityLevels levels = new SecurityLevels(ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    AccessCatalog stored = new AccessCatalog(levels, 1L << 56, Map.of());
    file.write(stored);
    assertThat(file.read()).isEqualTo(stored);
  }

  /** A node that cannot read its levels must not use the lowest ones. */
  @Test
  void failsOnDamagedFile() throws IOException {
    LevelFile file = LevelFile.in(data);
    file.write(AccessCatalog.EMPTY);
    Files.writeString(file.path(), "7 speak require\n");
    assertThatThrownBy(file::read).hasMessageContaining("levels");
  }
}
