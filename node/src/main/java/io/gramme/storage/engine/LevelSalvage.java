package io.gramme.storage.engine;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies all undamaged entries of a damaged LevelDB folder into a new database. It needs no
 * manifest: LevelDB numbers all writes, and the highest number of a key is its latest write.
 */
public final class LevelSalvage {

  /** In a table, the number and the kind of the write follow the key. */
  private static final int SUFFIX_BYTES = 8;

  private static final int DELETED = 0;
  private static final int STORED = 1;

  private final Engine target;
  private final Map<Blob, Long> latest = new HashMap<>();

  private LevelSalvage(Engine target) {
    this.target = target;
  }

  /**
   * Copies the entries, without a sync.
   *
   * @param target an empty database
   */
  public static void copy(Path damaged, Engine target) throws IOException {
    LevelSalvage salvage = new LevelSalvage(target);
    DurableFolder files = new DurableFolder(damaged);
    for (Path table : files.files(FolderInspection.TABLES))
      TableInspection.forEachWhole(table, salvage::takeEntry);
    for (Path log : files.files(FolderInspection.LOGS)) LogRecords.forEach(log, salvage::takeBatch);
  }

  private void takeEntry(byte[] key, byte[] value) {
    int end = key.length - SUFFIX_BYTES;
    if (end < 0) throw new MalformedBytesException("a key of " + key.length + " bytes");
    long suffix =
        Long.reverseBytes(ByteReader.of(Arrays.copyOfRange(key, end, key.length)).readLong());
    byte[] own = Arrays.copyOf(key, end);
    take(
        suffix >>> 8,
        (suffix & 0xFF) == DELETED ? new EntryChange.Delete(own) : new EntryChange.Put(own, value));
  }

  /** A log record is a batch of writes with consecutive numbers (write_batch.cc). */
  private void takeBatch(byte[] batch) {
    ByteReader in = ByteReader.of(batch);
    long number = Long.reverseBytes(in.readLong());
    int count = Integer.reverseBytes(in.readInt());
    for (int i = 0; i < count; i++) take(number + i, change(in));
  }

  private static EntryChange change(ByteReader in) {
    int kind = in.readByte();
    byte[] key = in.readBlob().bytes();
    return switch (kind) {
      case DELETED -> new EntryChange.Delete(key);
      case STORED -> new EntryChange.Put(key, in.readBlob().bytes());
      default -> throw new MalformedBytesException("a write of the kind " + kind);
    };
  }

  private void take(long number, EntryChange change) {
    Blob key = Blob.wrap(change.key());
    if (latest.getOrDefault(key, -1L) >= number) return;
    latest.put(key, number);
    target.write(List.of(change), false);
  }
}
