package io.gramme.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.storage.Scratch;
import io.gramme.storage.commit.SpareRoom;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class JournalGuardTest {

  private static final long PLENTY = 1L << 40;

  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path folder = scratch.path();
  private final JournalGuard guard = new JournalGuard(new JournalRoom(folder, this::free));
  private long freeBytes = PLENTY;
  private long reservedBytes;

  @Test
  void rejectsWritesUntilThereIsRoom() {
    freeBytes = 8 << 20;
    assertThat(guard.refusal()).hasValueSatisfying(e -> assertThat(e.isDiskFull()).isTrue());
    freeBytes = PLENTY;
    assertThat(guard.refusal()).isEmpty();
  }

  @Test
  void opensOnFullDiskWithItsReserveAndRefusesWithout() throws IOException {
    Files.write(folder.resolve("000003.log"), new byte[3 << 20]);
    guard.onWritten();
    freeBytes = 0;
    reservedBytes = SpareRoom.in(folder).bytes();
    AtomicInteger openings = new AtomicInteger();
    guard.open(openings::incrementAndGet);
    reservedBytes = 0;
    assertThatThrownBy(() -> guard.open(openings::incrementAndGet))
        .isInstanceOf(StorageFailedException.class)
        .hasMessageContaining("Free 8 MiB");
    assertThat(openings).hasValue(1);
  }

  private long free() {
    return freeBytes + (SpareRoom.in(folder).bytes() == 0 ? reservedBytes : 0);
  }
}
