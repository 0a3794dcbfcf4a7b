package io.gramme.bench;

import io.gramme.bench.process.ProcessFigures;
import io.gramme.core.model.Durability;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The measurement of one storage engine in this process.
 *
 * @param engine the engine
 * @param parent the parent of a temporary data directory
 * @param load the numbers of keys and reads
 */
record EngineRun(EngineChoice engine, Path parent, Load load) {

  /**
   * The size of the load.
   *
   * @param keys the number of keys, loaded in random order
   * @param valueBytes the length of each value; values are random and cannot be compressed
   * @param reads the number of reads of existing keys, and again of absent keys
   * @param cacheMebibytes the cache of the engine
   */
  record Load(int keys, int valueBytes, int reads, int cacheMebibytes) {}

  /** The head of the table. */
  static final String HEADER =
      "| engine | load keys/s | open again ms | read present/s | read absent/s | on disk MiB"
          + " | RSS after load MiB | RSS at the end MiB | RSS at most MiB |\n"
          + "|---|---|---|---|---|---|---|---|---|\n";

  private static final long MEBIBYTE = 1 << 20;
  private static final int BATCH = 500;
  private static final int PARTITIONS = 64;
  private static final long SEED = 4711;

  /** Loads the keys, opens the directory again, reads, and returns the row of the table. */
  String row() throws IOException {
    Path folder = Files.createTempDirectory(Files.createDirectories(parent), "engine");
    try {
      StringBuilder row = new StringBuilder("| " + name());
      long residentAfterLoad;
      try (DataDirectory directory = open(folder)) {
        add(row, load(directory.writer()));
        residentAfterLoad = thisProcess().residentBytes() >> 20;
      }
      long start = System.nanoTime();
      long residentAtTheEnd;
      try (DataDirectory directory = open(folder)) {
        add(row, seconds(start) * 1_000);
        add(row, reads(directory.writer(), 0));
        add(row, reads(directory.writer(), load.keys()));
        residentAtTheEnd = thisProcess().residentBytes() >> 20;
      }
      add(row, (double) bytesUnder(folder) / MEBIBYTE);
      add(row, residentAfterLoad);
      add(row, residentAtTheEnd);
      add(row, thisProcess().peakResidentBytes() >> 20);
      return row + " |";
    } finally {
      remove(folder);
    }
  }

  private String name() {
    return engine.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static void add(StringBuilder row, double figure) {
    row.append(String.format(Locale.ROOT, " | %,.0f", figure));
  }

  private DataDirectory open(Path folder) {
    StorageSettings.Memory memory =
        new StorageSettings.Memory(
            load.cacheMebibytes() * MEBIBYTE, StorageSettings.DEFAULTS.memory().writeBufferBytes());
    return DataDirectory.open(
        folder,
        Optional.empty(),
        1,
        StorageSettings.DEFAULTS.withEngine(engine).with(memory),
        new SecureRandom()::nextLong);
  }

  /** Writes all keys in batches of {@link #BATCH}. Returns keys per second. */
  private double load(GroupCommit writer) {
    Random random = new Random(SEED);
    Semaphore written = new Semaphore(0);
    LongAdder failed = new LongAdder();
    WriteListener listener = new Answered(written, failed);
    long start = System.nanoTime();
    for (int from = 0; from < load.keys(); from += BATCH) {
      List<EntryChange> batch = new ArrayList<>(BATCH);
      for (int i = from; i < Math.min(from + BATCH, load.keys()); i++) {
        byte[] value = new byte[load.valueBytes()];
        random.nextBytes(value);
        batch.add(new EntryChange.Put(key(i), value));
      }
      writer.submit(batch, Durability.OS, listener);
      written.acquireUninterruptibly();
    }
    double perSecond = load.keys() / seconds(start);
    if (failed.sum() > 0) throw new IllegalStateException(failed.sum() + " batches failed");
    return perSecond;
  }

  private record Answered(Semaphore written, LongAdder failures) implements WriteListener {

    @Override
    public void stored() {
      written.release();
    }

    @Override
    public void failed(WriteFailure reason) {
      failures.increment();
      written.release();
    }
  }

  /** Reads random keys with numbers from {@code first} on. Returns reads per second. */
  private double reads(GroupCommit writer, int first) {
    Random random = new Random(SEED);
    boolean isExpected = first == 0;
    long start = System.nanoTime();
    for (int i = 0; i < load.reads(); i++) {
      Optional<byte[]> found = writer.get(key((long) first + random.nextInt(load.keys())));
      if (found.isPresent() != isExpected)
        throw new IllegalStateException("a key is " + (isExpected ? "missing" : "unexpected"));
    }
    return load.reads() / seconds(start);
  }

  private static double seconds(long startNanos) {
    return (double) (System.nanoTime() - startNanos) / TimeUnit.SECONDS.toNanos(1);
  }

  /** A key with the format of the store: partition, kind, and a name with uniform distribution. */
  private static byte[] key(long number) {
    long spread = number * 0x9E3779B97F4A7C15L;
    return ByteBuffer.allocate(32)
        .putInt((int) (spread >>> Long.SIZE - Integer.numberOfTrailingZeros(PARTITIONS)))
        .put((byte) 1)
        .put("default/bench/key".getBytes())
        .putLong(spread)
        .put((byte) 0)
        .put((byte) 0)
        .array();
  }

  private static ProcessFigures thisProcess() {
    return ProcessFigures.of(ProcessHandle.current().pid());
  }

  private static long bytesUnder(Path folder) throws IOException {
    long bytes = 0;
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path each : all.filter(Files::isRegularFile).toList()) bytes += Files.size(each);
    }
    return bytes;
  }

  private static void remove(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path each : all.sorted((a, b) -> b.compareTo(a)).toList()) Files.delete(each);
    }
  }
}
