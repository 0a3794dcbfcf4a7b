package io.gramme.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClockRecordTest {

  private static final BootId BOOT = new BootId("boot-1");

  @TempDir private Path directory;

  @Test
  void lastsUntilTheMachineRestarts() {
    assertThat(new ClockRecord(directory, BOOT).offsetMillis()).isEmpty();
    new ClockRecord(directory, BOOT).store(-5);
    new ClockRecord(directory, BOOT).store(1_700_000_000_123L);
    assertThat(new ClockRecord(directory, BOOT).offsetMillis()).hasValue(1_700_000_000_123L);
    assertThat(new ClockRecord(directory, new BootId("boot-2")).offsetMillis()).isEmpty();
    assertThat(new ClockRecord(directory, BootId.UNKNOWN).offsetMillis()).isEmpty();
  }

  @Test
  void remembersAPassedTimeWhenTheMachineRestarts() {
    ClockRecord first = new ClockRecord(directory, BOOT);
    first.remember(1_000);
    assertThat(first.passedMillis()).isEmpty();
    first.store(1);
    first.remember(1_700_000_000_000L);
    assertThat(new ClockRecord(directory, new BootId("boot-2")).passedMillis())
        .hasValue(1_700_000_000_000L);
  }

  @Test
  void knowsWhetherTheDirectoryWasEmpty() {
    assertThat(new ClockRecord(directory.resolve("none"), BOOT).isNew()).isTrue();
    ClockRecord first = new ClockRecord(directory, BOOT);
    first.store(1);
    assertThat(first.isNew()).isTrue();
    assertThat(new ClockRecord(directory, BOOT).isNew()).isFalse();
  }

  @Test
  void ignoresAFileThatIsDamaged() throws IOException {
    for (String text : new String[] {"", "boot-1", "boot-1 x", "boot-1 1 2"}) {
      Files.writeString(directory.resolve("clock"), text);
      assertThat(new ClockRecord(directory, BOOT).offsetMillis()).as(text).isEmpty();
    }
  }
}
