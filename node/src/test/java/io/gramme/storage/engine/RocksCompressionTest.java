package io.gramme.storage.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class RocksCompressionTest {

  private static final int VALUES = 1_000;
  private static final int VALUE_BYTES = 1_000;
  private static final long BYTES = VALUES * VALUE_BYTES;

  @TempDir Path folder;

  @Test
  void textTakesLessThanHalfOfItsSize() throws RocksDBException {
    assertThat(bytesOnDisk(RocksCompressionTest::document)).isBetween(1L, BYTES / 2);
  }

  @Test
  void randomBytesTakeTheirSize() throws RocksDBException {
    assertThat(bytesOnDisk(RocksCompressionTest::random)).isBetween(BYTES, BYTES * 105 / 100);
  }

  /** The engine's estimate for all values, after each has been in a compaction. */
  private long bytesOnDisk(IntFunction<byte[]> values) throws RocksDBException {
    StorageSettings settings = StorageSettings.DEFAULTS;
    // Two tables that overlap are merged, and not only moved.
    for (int first = 0; first < 2; first++) {
      try (Engine engine = RocksEngine.open(folder, settings)) {
        for (int i = first; i < VALUES; i += 2)
          engine.write(List.of(new EntryChange.Put(key(i), values.apply(i))), false);
      }
      try (RocksOptions options = new RocksOptions(settings.memory());
          RocksDB database = RocksDB.open(options.opening(), folder.toString())) {
        database.compactRange();
      }
    }
    try (Engine engine = RocksEngine.open(folder, settings)) {
      for (int i = 0; i < VALUES; i++) assertThat(engine.get(key(i))).contains(values.apply(i));
      assertThat(engine.approximateBytes(key(VALUES), key(0))).isZero();
      assertThat(engine.approximateBytes(key(VALUES + 1), key(2 * VALUES))).isZero();
      return engine.approximateBytes(key(0), key(VALUES));
    }
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static byte[] document(int number) {
    StringBuilder text = new StringBuilder();
    SplittableRandom random = new SplittableRandom(number);
    while (text.length() < VALUE_BYTES)
      text.append("{\"article\":").append(random.nextInt(100_000)).append(",\"quantity\":1},");
    return Arrays.copyOf(text.toString().getBytes(UTF_8), VALUE_BYTES);
  }

  private static byte[] random(int number) {
    byte[] bytes = new byte[VALUE_BYTES];
    new SplittableRandom(number).nextBytes(bytes);
    return bytes;
  }
}
