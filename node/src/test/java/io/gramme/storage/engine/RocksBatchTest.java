package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

class RocksBatchTest {

  @Test
  void hasTheBytesThatTheLibraryBuilds() throws RocksDBException {
    RocksDB.loadLibrary();
    SplittableRandom random = new SplittableRandom(1);
    List<EntryChange> changes = new ArrayList<>();
    try (WriteBatch expected = new WriteBatch()) {
      assertSame(changes, expected);
      for (int length : List.of(0, 1, 127, 128, 16_383, 16_384, 1 << 21)) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        byte[] other = {7};
        changes.add(new EntryChange.Put(other, bytes));
        expected.put(other, bytes);
        changes.add(new EntryChange.Delete(bytes));
        expected.delete(bytes);
        assertSame(changes, expected);
      }
    }
  }

  private static void assertSame(List<EntryChange> changes, WriteBatch expected)
      throws RocksDBException {
    try (WriteBatch built = RocksBatch.of(changes)) {
      assertThat(built.data()).isEqualTo(expected.data());
    }
  }
}
