package io.gramme.cli.copy.records;

import static io.gramme.service.backup.RecordBatch.MAX_ITEMS;
import static io.gramme.service.backup.RecordBatch.SLICE_ITEMS;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The number of keys in the next batch for a ring. Large batches cost less for each key, but a slow
 * or busy ring must finish them well before their timeout. Thread-safe.
 */
public final class BatchSize {

  private static final long TARGET_NANOS = Duration.ofSeconds(1).toNanos();

  private final LongSupplier nanos;
  private volatile int keys = SLICE_ITEMS;

  BatchSize(LongSupplier nanos) {
    this.nanos = nanos;
  }

  public int keys() {
    return keys;
  }

  /** Runs a batch that has a result for each key. The next ones have at most twice its size. */
  public <T> List<T> timing(Supplier<List<T>> batch) {
    long startNanos = nanos.getAsLong();
    List<T> results = batch.get();
    long tookNanos = Math.max(TARGET_NANOS / 2, nanos.getAsLong() - startNanos);
    long fitting = Math.min(MAX_ITEMS, results.size() * TARGET_NANOS / tookNanos);
    keys = (int) Math.max(1, fitting / SLICE_ITEMS) * SLICE_ITEMS;
    return results;
  }
}
