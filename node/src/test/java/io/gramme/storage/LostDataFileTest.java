package io.gramme.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostDataFileTest {
  @TempDir Path root;

  @Test
  void newNodeHasLostNothingAlsoAfterARestart() {
    var file = new LostDataFile(root, 100);
    file.onKnownStart(0);
    file.onKnownStart(100);
    new LostDataFile(root, 0).onKnownStart(101);
    assertThat(file.millis()).isZero();
  }

  @Test
  void keepsLossUntilAnOperatorDeletesTheFile() throws IOException {
    var file = new LostDataFile(root, 100);
    file.onKnownStart(99);
    assertThat(new LostDataFile(root, 0).millis()).isPositive();
    Files.delete(root.resolve(LostDataFile.NAME));
    file.onKnownStart(99);
    assertThat(file.millis()).isZero();
  }
}
