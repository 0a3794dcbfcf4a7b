package io.gramme.config;

import com.typesafe.config.Config;
import io.gramme.storage.engine.StorageSettings;
import java.util.OptionalLong;

/**
 * The memory of a node's process, and its division among heap, storage engine and JVM.
 *
 * <p>The launcher sizes the heap before the JVM starts, within {@link #largestHeapBytes}. The
 * engine receives what the heap and the JVM leave. Sizes that the operator has set stay as they
 * are. See docs/develop/decisions/0047.
 *
 * @param limits the limits of the machine or container
 * @param statedBytes the setting {@code gramme.memory}
 * @param cacheBytes the setting {@code gramme.storage.cache-bytes}
 * @param writeBufferBytes the setting {@code gramme.storage.write-buffer-bytes}
 * @param frameBytes the size of each buffer for messages to other nodes
 */
public record MemoryBudget(
    ProcessLimits limits,
    OptionalLong statedBytes,
    OptionalLong cacheBytes,
    OptionalLong writeBufferBytes,
    long frameBytes) {

  static final long MEBIBYTE = 1 << 20;

  /** The lowest value of {@code gramme.memory}. */
  static final long MIN_BYTES = 512 * MEBIBYTE;

  /** Larger sizes overflow the sums. */
  private static final long MAX_BYTES = 1L << 50;

  /**
   * Classes, compiled code, the compiler's work, libraries, stacks, buffers of sockets, and the
   * databases of hints and journal. docs/reference/performance.md has the measured peaks.
   */
  private static final long JVM_BYTES = 224 * MEBIBYTE;

  /** The stacks and buffers of the threads that the JVM and Pekko start for a core. */
  private static final long CORE_BYTES = 2 * MEBIBYTE;

  /** The transport keeps at most this number of buffers, and one for each core that sends. */
  private static final int MAX_FRAMES = 16;

  /** The collector needs this part of the heap again. */
  private static final int COLLECTOR_PART = 16;

  /** The allocator loses this part of the cache again, in gaps between its blocks. */
  private static final int GAP_PART = 8;

  /** Without {@code gramme.memory}, this part of the machine stays free in any case. */
  private static final int FREE_PART = 8;

  /** Without {@code gramme.memory}, the cache takes this part of a large machine. */
  private static final int CACHE_PART = 8;

  /** Single entries take this part of the cache. */
  private static final int ENTRIES_PART = 4;

  private static final long MIN_CACHE_BYTES = 8 * MEBIBYTE;
  private static final long GOOD_CACHE_BYTES = 256 * MEBIBYTE;

  /** A write buffer takes this part of the engine's memory. */
  private static final int WRITE_BUFFER_PART = 7;

  private static final long MIN_WRITE_BUFFER_BYTES = 4 * MEBIBYTE;
  private static final long SMALL_WRITE_BUFFER_BYTES = 16 * MEBIBYTE;
  private static final long MAX_WRITE_BUFFER_BYTES = 64 * MEBIBYTE;

  private static final int MIN_THREADS = 2;
  private static final int MAX_THREADS = 8;
  private static final long THREAD_BYTES = 8 * MEBIBYTE;
  private static final long BUDGET_PER_THREAD = 256 * MEBIBYTE;

  /** The HTTP server can use three quarters of the files. */
  private static final int FILES_PART = 5;

  private static final int MIN_FILES = 32;
  private static final int MAX_FILES = 65_536;

  /** An open table takes some KiB outside the cache. */
  private static final long BUDGET_PER_FILE = 256 << 10;

  /**
   * Reads the settings, and the limits of this process.
   *
   * @throws SettingRefusedException if a setting is no size, or too small for any node
   */
  public static MemoryBudget from(Config config) {
    ConfigReader reader = new ConfigReader(config, "gramme");
    OptionalLong stated = size(reader, "memory", MAX_BYTES, "a size such as 2 GiB");
    if (stated.orElse(MIN_BYTES) < MIN_BYTES)
      throw new SettingRefusedException(
          reader.stated("memory")
              + " is too small: a node needs "
              + MIN_BYTES / MEBIBYTE
              + " MiB. A number without a unit counts bytes");
    return new MemoryBudget(
        ProcessLimits.ofThisProcess(reader),
        stated,
        size(reader, "storage.cache-bytes", MAX_BYTES, "a size such as 512 MiB"),
        size(
            reader,
            "storage.write-buffer-bytes",
            Integer.MAX_VALUE,
            "a size below 2 GiB, such as 64 MiB"),
        FrameSize.from(config).bytes());
  }

  private static OptionalLong size(ConfigReader reader, String path, long max, String form) {
    if (reader.isAuto(path)) return OptionalLong.empty();
    return OptionalLong.of(reader.bytes(path, 1, max, "auto or " + form));
  }

  /** Whether {@code gramme.memory} applies. It does not if the machine has less. */
  boolean isStated() {
    return statedBytes.orElse(Long.MAX_VALUE) <= limits.memoryBytes();
  }

  /** The memory that the process must not exceed: the stated one, or that of the machine. */
  public long limitBytes() {
    return isStated() ? statedBytes.getAsLong() : limits.memoryBytes();
  }

  /** The largest heap that leaves room for the engine's stated sizes, or for small ones. */
  public long largestHeapBytes() {
    long engine =
        engineBytes(
            cacheBytes.orElse(MIN_CACHE_BYTES), writeBufferBytes.orElse(SMALL_WRITE_BUFFER_BYTES));
    long room = Math.max(0, usableBytes() - jvmBytes(0) - engine);
    return room / (COLLECTOR_PART + 1) * COLLECTOR_PART;
  }

  /** The division of the memory in this process. */
  public MemoryPlan plan() {
    return plan(Runtime.getRuntime().maxMemory(), ProcessLimits.directBytes());
  }

  /** The division of the memory around a heap. */
  public MemoryPlan plan(long heapBytes) {
    return plan(heapBytes, heapBytes);
  }

  /** The same with the JVM's limit for direct buffers, which is the heap by default. */
  MemoryPlan plan(long heapBytes, long directBytes) {
    long jvm = jvmBytes(heapBytes);
    long room = usableBytes() - heapBytes - jvm;
    long writeBuffer = writeBufferBytes.orElseGet(() -> writeBufferWithin(room));
    long cache = cacheBytes.orElseGet(() -> cacheWithin(room - 2 * writeBuffer));
    long entries = entriesWithin(cache, directBytes);
    return new MemoryPlan(
        this,
        heapBytes,
        new StorageSettings.Memory(
            cache, (int) writeBuffer, openFiles(), backgroundThreads(), entries),
        heapBytes + jvm + engineBytes(cache, writeBuffer));
  }

  /** A container counts the page cache too, and reads and writes of files need some. */
  private long usableBytes() {
    return isStated() ? limitBytes() : limitBytes() - limitBytes() / FREE_PART;
  }

  private long jvmBytes(long heapBytes) {
    return JVM_BYTES
        + heapBytes / COLLECTOR_PART
        + limits.cores() * CORE_BYTES
        + framesBytes()
        + backgroundThreads() * THREAD_BYTES;
  }

  private long framesBytes() {
    return Math.min(limits.cores() + 1, MAX_FRAMES) * frameBytes;
  }

  /** Sockets need direct buffers too, and keep half of those that the transport leaves. */
  private long entriesWithin(long cache, long directBytes) {
    return wholeMebibytes(within(0, (directBytes - framesBytes()) / 2, cache / ENTRIES_PART));
  }

  private static long engineBytes(long cache, long writeBuffer) {
    return cache + cache / GAP_PART + 2 * writeBuffer;
  }

  private long writeBufferWithin(long room) {
    long share =
        cacheBytes.isPresent()
            ? (room - engineBytes(cacheBytes.getAsLong(), 0)) / 2
            : room / WRITE_BUFFER_PART;
    return within(MIN_WRITE_BUFFER_BYTES, wholeMebibytes(share), MAX_WRITE_BUFFER_BYTES);
  }

  private long cacheWithin(long room) {
    long max = isStated() ? MAX_BYTES : Math.max(GOOD_CACHE_BYTES, limitBytes() / CACHE_PART);
    return wholeMebibytes(within(MIN_CACHE_BYTES, room / (GAP_PART + 1) * GAP_PART, max));
  }

  /** Half of the cores stay free for requests. */
  private int backgroundThreads() {
    long threads = Math.min(limits.cores() / 2, limitBytes() / BUDGET_PER_THREAD);
    return (int) within(MIN_THREADS, threads, MAX_THREADS);
  }

  private int openFiles() {
    long files = Math.min(limits.openFiles() / FILES_PART, limitBytes() / BUDGET_PER_FILE);
    return (int) within(MIN_FILES, files, MAX_FILES);
  }

  private static long wholeMebibytes(long bytes) {
    return bytes / MEBIBYTE * MEBIBYTE;
  }

  private static long within(long min, long value, long max) {
    return Math.max(min, Math.min(value, max));
  }
}
