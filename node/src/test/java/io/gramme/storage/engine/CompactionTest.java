package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.storage.Scratch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A compaction on request changes no entry. */
@Tag("cluster")
class CompactionTest {

  private static final StorageSettings SETTINGS =
      StorageSettings.DEFAULTS.with(new StorageSettings.Memory(1 << 20, 3 << 20));
  private static final int VALUE_BYTES = 20_000;
  private static final int KEYS = 400;

  private final SplittableRandom random = new SplittableRandom(1);
  private final Map<Integer, Integer> expected = new TreeMap<>();

  /**
   * Each start of LevelDB turns the log into a table of level 0. The newer one sorts first, and is
   * larger than the library compacts at once in other levels.
   */
  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void keepsTheDeletesOfANewerTable(EngineKind kind) {
    try (Scratch scratch = Scratch.create()) {
      try (Engine engine = kind.open(scratch.path(), SETTINGS)) {
        engine.write(List.of(put(10, 1), put(11, 1)), true);
      }
      try (Engine engine = kind.open(scratch.path(), SETTINGS)) {
        List<EntryChange> table = new ArrayList<>();
        for (int key = 1; key < 160; key++) table.add(change(key, key == 10 ? 0 : 2));
        engine.write(table, true);
      }
      try (Engine engine = kind.open(scratch.path(), SETTINGS)) {
        assertThat(engine.compact(key(0), key(KEYS), () -> true)).isTrue();
        assertThat(versions(engine)).isEqualTo(expected);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "ROCKSDB"})
  void keepsWritesAndDeletesThatRunMeanwhile(EngineKind kind) {
    try (Scratch scratch = Scratch.create();
        Engine engine = kind.open(scratch.path(), SETTINGS)) {
      AtomicInteger compactions = new AtomicInteger();
      CompletableFuture<Void> writes =
          CompletableFuture.runAsync(() -> {
            for (int version = 0; version < 1_000 || compactions.get() < 3; version++)
              engine.write(List.of(change(random.nextInt(KEYS), version)), false);
          });
      for (int from = 0; !writes.isDone(); from = (from + 70) % KEYS) {
        engine.compact(key(from), key(from + 100), () -> true);
        compactions.incrementAndGet();
      }
      writes.join();
      assertThat(versions(engine)).isEqualTo(expected);
    }
  }

  @Test
  void cancelsACompactionOfRocksDbWithoutRoom() {
    try (Scratch scratch = Scratch.create();
        Engine engine = EngineKind.ROCKSDB.open(scratch.path(), StorageSettings.DEFAULTS)) {
      for (int key = 0; key < KEYS; key++) engine.write(List.of(put(key, 1)), false);
      assertThat(engine.compact(key(0), key(KEYS), () -> false)).isFalse();
      engine.write(List.of(put(0, 2)), true);
      assertThat(engine.compact(key(0), key(KEYS), () -> true)).isTrue();
      assertThat(versions(engine)).isEqualTo(expected);
    }
  }

  private EntryChange change(int key, int version) {
    if (version % 4 > 0) return put(key, version);
    expected.remove(key);
    return new EntryChange.Delete(key(key));
  }

  private EntryChange put(int key, int version) {
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    expected.put(key, version);
    return new EntryChange.Put(key(key), ByteBuffer.wrap(value).putInt(version).array());
  }

  private static Map<Integer, Integer> versions(Engine engine) {
    Map<Integer, Integer> found = new TreeMap<>();
    engine.scan(
        key(0),
        key(2 * KEYS),
        (key, value) ->
            found.put(ByteBuffer.wrap(key).getInt(), ByteBuffer.wrap(value).getInt()) == null);
    return found;
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }
}
