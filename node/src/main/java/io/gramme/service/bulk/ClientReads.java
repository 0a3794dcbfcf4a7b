package io.gramme.service.bulk;

import io.gramme.core.model.Key;
import io.gramme.platform.stats.Latency;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.running.Coordinators;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Reads the keys of one batch or query by bulk reads, one slice after the other. It stops where
 * reads of single keys are the better way. An instance runs once.
 */
final class ClientReads {

  /** So many records fit into a bundle at the largest size that a bulk read returns. */
  static final int SLICE_KEYS = 128;

  /** No slice begins above this size, because only the reservation of a slice covers the result. */
  static final long MAX_BYTES = 1 << 20;

  private final BulkReads reads;
  private final Consumer<Coordinators.Run> coordinators;
  private final Latency latency;
  private final ReadOptions ofSlice;
  private final long lastBeginNanos;
  private final CompletableFuture<AgreedReads> result = new CompletableFuture<>();

  /**
   * @param latency records each key with the time of its slice
   * @param overdue the time in which prompt members respond. A slice has twice as long, so that
   *     single reads can still end soon after it
   */
  ClientReads(
      BulkReads reads,
      Consumer<Coordinators.Run> coordinators,
      Latency latency,
      ReadOptions options,
      Duration overdue) {
    this.reads = reads;
    this.coordinators = coordinators;
    this.latency = latency;
    long quarterNanos = options.timeout().toNanos() / 4;
    ofSlice = options.within(Duration.ofNanos(Math.min(2 * overdue.toNanos(), quarterNanos)));
    lastBeginNanos = System.nanoTime() + quarterNanos;
  }

  CompletionStage<AgreedReads> run(List<Key> keys) {
    if (reads.satisfies(keys.getFirst(), ofSlice)) read(keys, AgreedReads.NONE);
    else result.complete(AgreedReads.NONE);
    return result;
  }

  /** A slice that leaves most of its keys shows large values, or replicas that differ. */
  private void read(List<Key> keys, AgreedReads before) {
    List<Key> slice = keys.subList(0, Math.min(keys.size(), SLICE_KEYS));
    List<Key> rest = keys.subList(slice.size(), keys.size());
    long startNanos = System.nanoTime();
    coordinators.accept(
        reads.ofClient(
            slice,
            ofSlice,
            outcomes -> {
              long nowNanos = System.nanoTime();
              for (int i = 0; i < outcomes.size(); i++) {
                latency.begin();
                latency.record(nowNanos - startNanos);
              }
              AgreedReads all = before.with(outcomes);
              boolean continues =
                  rest.size() >= BulkRecords.MIN_KEYS
                      && outcomes.size() > slice.size() / 2
                      && all.bytes() < MAX_BYTES
                      && nowNanos - lastBeginNanos < 0;
              if (continues) read(rest, all);
              else result.complete(all);
            }));
  }
}
