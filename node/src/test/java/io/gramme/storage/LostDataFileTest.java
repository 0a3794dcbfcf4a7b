package io.gramme.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostDataFileTest {
  @TempDir Path root;

  @Test
  void newNodeHasLostNothingAlsoAfterARestart() {
    var file = new LostDataFile(root, 100, true);
    file.onKnownStart(0);
    file.onKnownStart(100);
    new LostDataFile(root, 0, false).onKnownStart(101);
    assertThat(file.millis()).isZero();
  }

  @Test
  void keepsTheTimeOfTheFirstRepairAfterALoss() throws IOException {
    var file = new LostDataFile(root, 0, false);
    file.onRepaired();
    assertThat(file.refilledMillis()).isZero();
    file.record();
    Files.setLastModifiedTime(root.resolve(LostDataFile.NAME), FileTime.fromMillis(1_000));
    file.onRepaired();
    Files.setLastModifiedTime(root.resolve("refilled"), FileTime.fromMillis(2_000));

    new LostDataFile(root, 0, false).onRepaired();

    assertThat(file.refilledMillis()).isEqualTo(2_000);
  }

  @Test
  void keepsTheTimeOfALossWhenTheNodeRestartsDuringItsRepair() throws IOException {
    new LostDataFile(root, 100, true).onKnownStart(99);
    Files.setLastModifiedTime(root.resolve(LostDataFile.NAME), FileTime.fromMillis(1_000));
    var restarted = new LostDataFile(root, 100, true);
    restarted.onKnownStart(99);
    assertThat(restarted.millis()).isEqualTo(1_000);
  }

  @Test
  void keepsLossUntilAnOperatorDeletesTheFile() throws IOException {
    var file = new LostDataFile(root, 100, true);
    file.onKnownStart(99);
    assertThat(new LostDataFile(root, 0, false).millis()).isPositive();
    Files.delete(root.resolve(LostDataFile.NAME));
    file.onKnownStart(99);
    assertThat(file.millis()).isZero();
  }

  @Test
  void tellsEmptyDiskFromOlderOne() {
    var file = new LostDataFile(root, 100, true);
    file.onKnownStart(99);
    assertThat(file.wasEmpty()).isTrue();
    new LostDataFile(root, 0, false).record();
    assertThat(file.wasEmpty()).isFalse();
  }
}
