package io.gramme.storage.engine;

import java.io.IOException;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Range;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * Lets one thread at a time make the first calls of native LevelDB. The library looks up the fields
 * of each type of argument at its first use, without a lock, and two threads in that code can crash
 * the process. Thread-safe.
 */
final class NativeFields {

  private static volatile boolean hasWritten;

  private NativeFields() {}

  /** Uses the arguments of reads and of sizes. No other thread may use a database yet. */
  static void lookUp(DB database) throws IOException {
    database.getApproximateSizes(new Range(new byte[] {0}, new byte[] {0}));
    database.iterator(new ReadOptions()).close();
  }

  /** The options of a write cannot be used in advance, because a write needs room on the disk. */
  static void write(DB database, WriteBatch batch, WriteOptions options) {
    if (hasWritten) database.write(batch, options);
    else writeFirst(database, batch, options);
  }

  private static synchronized void writeFirst(DB database, WriteBatch batch, WriteOptions options) {
    database.write(batch, options);
    hasWritten = true;
  }
}
