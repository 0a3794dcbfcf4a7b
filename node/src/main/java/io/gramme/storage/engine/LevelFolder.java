package io.gramme.storage.engine;

import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;

/**
 * The folder of a {@link LevelEngine}: how its database opens, and whether its disk has room.
 *
 * <p>Both libraries write through mapped memory, and the system ends a process that does so on a
 * full disk. A node stops writing much earlier, but another program can fill the disk at any time.
 * The free space is therefore measured again immediately before each call that writes. That does
 * not cover compactions, which the library starts by itself, also after reads.
 */
record LevelFolder(EngineKind kind, Path path, StorageSettings.Memory memory) {

  /**
   * A read checks and searches one block per table that may contain the key, so blocks are small.
   * Most contain one record or a few.
   */
  private static final int BLOCK_BYTES = 1024;

  /** The Java port keeps its two write buffers on the heap. */
  private static final int HEAP_PER_BUFFER = 8;

  /** For a new manifest, the text log of LevelDB, and the ends of blocks. */
  private static final long OPENING_BYTES = 256 << 10;

  /** For what other programs write between the measurement and the write. */
  private static final long WRITE_MARGIN_BYTES = 4 << 20;

  /** The Java port maps every open table, and the system limits the mappings of a process. */
  private static final int MAX_MAPPED_FILES = 1_000;

  private int openFiles() {
    if (kind == EngineKind.LEVELDB_JNI) return memory.openFiles();
    return Math.min(memory.openFiles(), MAX_MAPPED_FILES);
  }

  int writeBufferBytes() {
    if (kind == EngineKind.LEVELDB_JNI) return memory.writeBufferBytes();
    long ofHeap = Runtime.getRuntime().maxMemory() / HEAP_PER_BUFFER;
    return (int) Math.min(memory.writeBufferBytes(), ofHeap);
  }

  /** Opens or creates the database. */
  DB open() throws IOException {
    Options options =
        new Options()
            .createIfMissing(true)
            .paranoidChecks(true)
            .verifyChecksums(true)
            .compressionType(CompressionType.NONE)
            .blockSize(BLOCK_BYTES)
            .maxOpenFiles(openFiles())
            .cacheSize(memory.cacheBytes())
            .writeBufferSize(writeBufferBytes());
    CompactionThread.Opening opening = () -> kind.factory().open(path.toFile(), options);
    return kind == EngineKind.LEVELDB_JNI ? CompactionThread.open(opening) : opening.open();
  }

  /**
   * Checks the room for {@link #open}, which writes the logs as tables, and a new manifest.
   *
   * @throws StorageFailedException if the disk is too full
   */
  void requireRoomToOpen() {
    if (!new DurableFolder(path).exists()) return;
    require(tableOfLogs() + bytesOf(FolderInspection.MANIFESTS) + OPENING_BYTES, "open");
  }

  /**
   * Checks the room for a write, which may turn the logs into a table.
   *
   * @throws StorageFailedException if the disk is too full
   */
  void requireRoomToWrite(List<EntryChange> changes) {
    long bytes = WRITE_MARGIN_BYTES;
    for (EntryChange change : changes) bytes += change.bytes();
    boolean isAmple = path.toFile().getUsableSpace() > bytes + 3L * writeBufferBytes();
    if (!isAmple) require(bytes + tableOfLogs(), "write to");
  }

  /** A table also has an index, and a sequence number for each entry. */
  private long tableOfLogs() {
    return bytesOf(FolderInspection.LOGS) * 5 / 4;
  }

  private void require(long bytes, String action) {
    if (path.toFile().getUsableSpace() < bytes)
      throw new StorageFailedException(
          "No space left to %s %s: LevelDB needs %d MiB free on its disk"
              .formatted(action, path, (bytes >> 20) + 1));
  }

  private long bytesOf(String namePattern) {
    try {
      long bytes = 0;
      for (Path file : new DurableFolder(path).files(namePattern)) bytes += file.toFile().length();
      return bytes;
    } catch (IOException e) {
      throw new StorageFailedException("sizing " + path + ": " + e, e);
    }
  }
}
