package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.storage.Scratch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.Tag;

class NativeEngineTest extends EngineContract {

  @Override
  Engine open(Path directory) {
    // This loads the node's own build, which the factory of leveldbjni does not know.
    assertThat(EngineKind.LEVELDB_JNI.runsHere(directory)).isTrue();
    return LevelEngine.open(EngineKind.LEVELDB_JNI, directory, SMALL);
  }

  /** The library of leveldbjni extends its log by 64 KiB, and writes through mapped memory. */
  @Example
  @Tag("cluster")
  void usesTheLibraryThatSurvivesAFullDisk() throws IOException {
    assertOwnBuild();
    try (Scratch scratch = Scratch.create();
        Engine engine = open(scratch.path())) {
      engine.write(List.of(new EntryChange.Put(new byte[100], new byte[100])), false);
      List<Path> logs = Scratch.files(scratch.path(), "\\d+\\.log");
      assertThat(logs).hasSize(1);
      assertThat(Files.size(logs.get(0))).isBetween(200L, 300L);
    }
  }

  /** A large write buffer stores short values together, and each long one apart. */
  @Example
  void keepsValuesOfAnyLengthInLargeWriteBuffer() {
    int[] lengths = {33, 4_095, 4_097, 65_535, 65_536, 65_537, (1 << 20) + 1};
    try (Scratch scratch = Scratch.create();
        Engine engine = openLarge(scratch.path())) {
      for (int i = 0; i < 100; i++)
        engine.write(List.of(put(i, lengths[i % lengths.length])), false);
      for (int i = 0; i < 100; i++) {
        EntryChange.Put written = put(i, lengths[i % lengths.length]);
        assertThat(engine.get(written.key())).contains(written.value());
      }
    }
  }

  /** The C library keeps freed memory that lies below used memory, here that of a journal. */
  @Example
  @Tag("cluster")
  void returnsMemoryOfWriteBufferToTheSystem() throws IOException {
    assertOwnBuild();
    try (Scratch scratch = Scratch.create();
        Engine journal = open(scratch.at("journal"))) {
      long withBuffer;
      try (Engine engine = openLarge(scratch.at("keys"))) {
        for (int i = 0; i < 48_000; i++) {
          engine.write(List.of(put(i, 1024)), false);
          if (i % 1_000 == 999) journal.write(List.of(put(i, 5_000)), false);
        }
        withBuffer = anonymousKibibytes();
      }
      assertThat(withBuffer - anonymousKibibytes()).isGreaterThan(32_000);
    }
  }

  private static Engine openLarge(Path directory) {
    assertThat(EngineKind.LEVELDB_JNI.runsHere(directory)).isTrue();
    return LevelEngine.open(EngineKind.LEVELDB_JNI, directory, StorageSettings.DEFAULTS);
  }

  private static EntryChange.Put put(int number, int length) {
    byte[] value = new byte[length];
    new SplittableRandom(number).nextBytes(value);
    return new EntryChange.Put(ByteBuffer.allocate(Integer.BYTES).putInt(number).array(), value);
  }

  private static long anonymousKibibytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream()
        .filter(line -> line.startsWith("RssAnon:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
        .sum();
  }

  private static void assertOwnBuild() {
    assertThat(System.getProperty("os.name") + " " + System.getProperty("os.arch"))
        .as("there is a build for this machine")
        .isEqualTo("Linux amd64");
  }
}
