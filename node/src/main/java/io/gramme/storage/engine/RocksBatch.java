package io.gramme.storage.engine;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Builds a batch of RocksDB with one native call, instead of one for each change. The bytes have
 * the format of a record in its write-ahead log, which all of its versions read.
 */
final class RocksBatch {

  /** The sequence number, which RocksDB sets, and the number of changes. */
  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

  private static final byte DELETE = 0;
  private static final byte PUT = 1;

  /** A larger batch is not copied in the heap. */
  private static final int MAX_COPIED_BYTES = 2 << 20;

  /** For larger changes on average, the copies of a whole batch take longer than the calls. */
  private static final int MAX_COPIED_CHANGE_BYTES = 4 << 10;

  /** The memory table inserts neighbours faster. That outweighs the sort above this size. */
  private static final int MAX_UNSORTED = 64;

  private RocksBatch() {}

  /** A batch with the changes, which the caller closes. */
  static WriteBatch of(List<EntryChange> given) throws RocksDBException {
    List<EntryChange> changes = given.size() > MAX_UNSORTED ? sorted(given) : given;
    int size = HEADER_BYTES;
    for (EntryChange change : changes) {
      size += 1 + sizeOf(change.key());
      if (change instanceof EntryChange.Put put) size += sizeOf(put.value());
    }
    if (size > MAX_COPIED_BYTES || size / MAX_COPIED_CHANGE_BYTES > changes.size())
      return changeByChange(changes, size);
    ByteBuffer batch = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    batch.putLong(0).putInt(changes.size());
    for (EntryChange change : changes) {
      append(change.key(), batch.put(change instanceof EntryChange.Put ? PUT : DELETE));
      if (change instanceof EntryChange.Put put) append(put.value(), batch);
    }
    return new WriteBatch(batch.array());
  }

  /** The sort is stable, so the last change of a key stays the last. */
  private static List<EntryChange> sorted(List<EntryChange> changes) {
    EntryChange[] all = changes.toArray(EntryChange[]::new);
    Arrays.sort(all, (one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
    return Arrays.asList(all);
  }

  private static WriteBatch changeByChange(List<EntryChange> changes, int size)
      throws RocksDBException {
    WriteBatch batch = new WriteBatch(size);
    try {
      for (EntryChange change : changes) {
        if (change instanceof EntryChange.Put put) batch.put(put.key(), put.value());
        else batch.delete(change.key());
      }
      return batch;
    } catch (RocksDBException e) {
      batch.close();
      throw e;
    }
  }

  private static int sizeOf(byte[] bytes) {
    int size = 1 + bytes.length;
    for (int rest = bytes.length >>> 7; rest != 0; rest >>>= 7) size++;
    return size;
  }

  /** Appends the length, with seven bits per byte, and the bytes. */
  private static void append(byte[] bytes, ByteBuffer batch) {
    int rest = bytes.length;
    for (; rest > 0x7f; rest >>>= 7) batch.put((byte) (rest | 0x80));
    batch.put((byte) rest).put(bytes);
  }
}
