package io.gramme.bench.micro;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Reads and writes of a replica on disk: engine, group commit and hash trees. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class StoreBench {

  private static final int BATCH = 64;

  /** The number of stored keys. */
  @Param({"10000", "100000"})
  public int keys;

  private final SplittableRandom random = new SplittableRandom(1);
  private Path folder;
  private DataDirectory directory;
  private Store store;
  private LocalRecord one;
  private LocalRecord other;

  /** Fills a store. */
  @Setup
  public void fill() throws IOException, InterruptedException {
    folder = Files.createTempDirectory("gramme-micro");
    directory =
        DataDirectory.open(
            folder, Optional.of(new NodeId("n1")), 1, StorageSettings.DEFAULTS, random::nextLong);
    store = directory.store(0);
    one = record(1);
    other = record(2);
    for (int from = 0; from < keys; from += BATCH) {
      putAll(from, LocalRecord.NONE, one, Durability.OS);
    }
  }

  /** Deletes it. */
  @TearDown
  public void empty() throws IOException {
    directory.close();
    try (Stream<Path> all = Files.walk(folder)) {
      List<Path> deepestFirst = all.sorted(Comparator.reverseOrder()).toList();
      for (Path path : deepestFirst) Files.delete(path);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Reads an existing record. */
  @Benchmark
  public LocalRecord readsAPresentKey() {
    return store.get(Samples.key(random.nextInt(keys)));
  }

  /** Reads an absent record. */
  @Benchmark
  public LocalRecord readsAnAbsentKey() {
    return store.get(Samples.key(keys + BATCH + random.nextInt(keys)));
  }

  /**
   * Writes 64 records at once, until the operating system has them; the result is per write.
   * Records alternate between two values, which does not affect the cost.
   */
  @Benchmark
  @OperationsPerInvocation(BATCH)
  public void writesABatch() throws InterruptedException {
    putAll(random.nextInt(keys), one, other, Durability.OS);
  }

  /** The same, until the disk has them. */
  @Benchmark
  @OperationsPerInvocation(BATCH)
  public void syncsABatch() throws InterruptedException {
    putAll(random.nextInt(keys), one, other, Durability.SYNC);
  }

  private void putAll(int from, LocalRecord before, LocalRecord after, Durability durability)
      throws InterruptedException {
    CountDownLatch left = new CountDownLatch(BATCH);
    WriteListener listener =
        new WriteListener() {
          @Override
          public void stored() {
            left.countDown();
          }

          @Override
          public void failed(WriteFailure why) {
            throw new IllegalStateException("a write failed: " + why);
          }
        };
    for (int i = 0; i < BATCH; i++) {
      Key key = Samples.key(from + i);
      store.put(key, before, after, durability, listener);
    }
    left.await();
  }

  private static LocalRecord record(long actor) {
    Siblings siblings = Samples.written(actor, VersionVector.EMPTY);
    return LocalRecord.NONE.merge(siblings).withPolicy(Samples.POLICY);
  }
}
