package io.gramme.storage.engine;

import java.time.Duration;

/**
 * The settings and limits of a node's storage. At each limit, callers receive an error.
 *
 * @param engine the engine of new directories
 * @param memory the memory of the engine
 * @param batching the size and delay of batches
 * @param queue the maximum number and size of waiting writes
 * @param safeguards the limits that protect the store
 */
public record StorageSettings(
    EngineChoice engine, Memory memory, Batching batching, Queue queue, Safeguards safeguards) {

  /**
   * The memory of the engine outside the heap, and the files and threads that also take memory.
   *
   * @param cacheBytes the size of the cache for blocks, indexes, filters and entries
   * @param writeBufferBytes the size of the writes in memory and log after which the engine writes
   *     a table. Two such buffers can exist at a time.
   * @param openFiles the maximum number of files that the engine keeps open
   * @param backgroundThreads the maximum number of threads that write and compact tables
   * @param entryCacheBytes the part of the cache in which RocksDB keeps single entries, in direct
   *     buffers of the JVM; less than 1 MiB keeps none
   */
  public record Memory(
      long cacheBytes,
      int writeBufferBytes,
      int openFiles,
      int backgroundThreads,
      long entryCacheBytes) {

    private static final int FEW_FILES = 128;

    /** One thread writes tables while the other compacts. */
    private static final int FEW_THREADS = 2;

    public Memory {
      positive("cacheBytes", cacheBytes);
      positive("writeBufferBytes", writeBufferBytes);
      positive("openFiles", openFiles);
      positive("backgroundThreads", backgroundThreads);
      if (entryCacheBytes < 0 || entryCacheBytes >= cacheBytes)
        throw new IllegalArgumentException("entryCacheBytes is " + entryCacheBytes);
    }

    /** Memory whose cache has only blocks. */
    public Memory(long cacheBytes, int writeBufferBytes, int openFiles, int backgroundThreads) {
      this(cacheBytes, writeBufferBytes, openFiles, backgroundThreads, 0);
    }

    /** The memory of a small database, which needs few files and threads. */
    public Memory(long cacheBytes, int writeBufferBytes) {
      this(cacheBytes, writeBufferBytes, FEW_FILES, FEW_THREADS);
    }

    long blockCacheBytes() {
      return cacheBytes - entryCacheBytes;
    }
  }

  /**
   * The size and delay of batches.
   *
   * @param flushEveryMillis the maximum time that a buffered write is only in memory
   * @param flushEveryObjects the maximum number of buffered writes that are only in memory, and of
   *     writes in a batch
   * @param batchBytes the maximum size of a batch, unless a single write is larger
   * @param syncEvery the pause between two syncs of a log with unsynced writes; zero for no syncs
   */
  public record Batching(
      int flushEveryMillis, int flushEveryObjects, int batchBytes, Duration syncEvery) {

    public Batching {
      positive("flushEveryMillis", flushEveryMillis);
      positive("flushEveryObjects", flushEveryObjects);
      positive("batchBytes", batchBytes);
    }
  }

  /**
   * The maximum number and size of waiting writes. Beyond it, writes are rejected with {@link
   * WriteFailure#OVERLOADED}.
   */
  public record Queue(int objects, long bytes) {

    public Queue {
      positive("queueObjects", objects);
      positive("queueBytes", bytes);
    }
  }

  /**
   * The limits that protect the store.
   *
   * @param minFreeBytes the free disk space below which writes are rejected with {@link
   *     WriteFailure#DISK_FULL}
   * @param pauseAfterFailureMillis the time that writes are rejected after the engine failed a
   *     batch
   * @param closeWithinMillis the maximum time that closing waits for active writes
   */
  public record Safeguards(long minFreeBytes, int pauseAfterFailureMillis, int closeWithinMillis) {

    public Safeguards {
      if (minFreeBytes < 0) throw new IllegalArgumentException("minFreeBytes is " + minFreeBytes);
      positive("pauseAfterFailureMillis", pauseAfterFailureMillis);
      positive("closeWithinMillis", closeWithinMillis);
    }
  }

  private static final int MEBIBYTE = 1 << 20;

  /** The defaults for a node with 256 to 512 MiB of heap. */
  public static final StorageSettings DEFAULTS =
      new StorageSettings(
          EngineChoice.AUTO,
          new Memory(64L * MEBIBYTE, 64 * MEBIBYTE, 512, 2, 16L * MEBIBYTE),
          new Batching(10, 1_000, 4 * MEBIBYTE, Duration.ofSeconds(1)),
          new Queue(10_000, 64L * MEBIBYTE),
          new Safeguards(256L * MEBIBYTE, 100, 30_000));

  public StorageSettings withEngine(EngineChoice other) {
    return new StorageSettings(other, memory, batching, queue, safeguards);
  }

  public StorageSettings with(Memory other) {
    return new StorageSettings(engine, other, batching, queue, safeguards);
  }

  public StorageSettings with(Queue other) {
    return new StorageSettings(engine, memory, batching, other, safeguards);
  }

  /** A copy with other limits for buffered writes. */
  public StorageSettings withFlush(int everyMillis, int everyObjects) {
    Batching other =
        new Batching(everyMillis, everyObjects, batching.batchBytes(), batching.syncEvery());
    return new StorageSettings(engine, memory, other, queue, safeguards);
  }

  public StorageSettings withCloseWithin(int millis) {
    Safeguards other =
        new Safeguards(safeguards.minFreeBytes(), safeguards.pauseAfterFailureMillis(), millis);
    return new StorageSettings(engine, memory, batching, queue, other);
  }

  private static void positive(String name, long value) {
    if (value < 1) throw new IllegalArgumentException(name + " must be at least 1, not " + value);
  }
}
