package io.gramme.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.storage.Scratch;
import io.gramme.storage.SpareRoom;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JournalDatabaseTest {

  private static final byte[] ACTOR = {1};
  private static final byte[] EVENT = {2};
  private static final long PLENTY = 1L << 40;

  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path folder = scratch.at("journal");
  private long freeBytes = PLENTY;
  private long reservedBytes;

  @Test
  void rejectsWritesUntilThereIsRoom() throws IOException {
    try (DB journal = open()) {
      freeBytes = 8 << 20;
      assertThatThrownBy(() -> writeEvent(journal, 1))
          .isInstanceOfSatisfying(
              StorageFailedException.class, e -> assertThat(e.isDiskFull()).isTrue());
      assertThat(journal.get(EVENT)).isNull();
      freeBytes = PLENTY;
      writeEvent(journal, 1);
      assertThat(journal.get(EVENT)).hasSize(1);
    }
  }

  @Test
  void storesNumberOfNewActorWithItsFirstEventWhenDiskWasFull() throws IOException {
    try (DB journal = open()) {
      freeBytes = 0;
      journal.put(ACTOR, new byte[3]);
      assertThat(journal.get(ACTOR)).isNull();
      freeBytes = PLENTY;
      writeEvent(journal, 1);
      assertThat(journal.get(ACTOR)).hasSize(3);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA"})
  void ignoresRequestToCompact(EngineKind library) throws IOException {
    try (DB journal = open(library)) {
      writeEvent(journal, 1);
      journal.compactRange(ACTOR, EVENT);
      assertThat(Scratch.files(folder, ".*sst")).isEmpty();
      assertThat(journal.get(EVENT)).hasSize(1);
    }
  }

  @Test
  void opensOnFullDiskWithItsReserveAndRefusesWithout() throws IOException {
    try (DB journal = open()) {
      writeEvent(journal, 3 << 20);
    }
    freeBytes = 0;
    reservedBytes = SpareRoom.in(folder).bytes();
    try (DB journal = open()) {
      assertThat(journal.get(EVENT)).hasSize(3 << 20);
    }
    reservedBytes = 0;
    assertThatThrownBy(this::open)
        .isInstanceOf(StorageFailedException.class)
        .hasMessageContaining("Free 8 MiB");
  }

  private static void writeEvent(DB journal, int bytes) throws IOException {
    try (WriteBatch batch = journal.createWriteBatch()) {
      journal.write(batch.put(EVENT, new byte[bytes]));
    }
  }

  private DB open() throws IOException {
    return open(EngineKind.LEVELDB_JNI);
  }

  private DB open(EngineKind library) throws IOException {
    assertThat(library.runsHere(scratch.path())).isTrue();
    return JournalDatabase.open(
        library.factory(),
        new Options().compressionType(CompressionType.NONE),
        new JournalRoom(folder, this::free));
  }

  private long free() {
    return freeBytes + (SpareRoom.in(folder).bytes() == 0 ? reservedBytes : 0);
  }
}
