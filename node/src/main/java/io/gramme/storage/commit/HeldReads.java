package io.gramme.storage.commit;

import io.gramme.storage.engine.StorageSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the result of a read back until the disk has each synced write that the read has met. A
 * loss of power therefore takes no such write that has left this node in a response. The read does
 * not skip those writes, because a cursor or a comparison would then pass them. Thread-safe.
 */
public final class HeldReads {

  private static final Logger LOG = LoggerFactory.getLogger(HeldReads.class);

  /** A scan can visit much more than it returns, which is a page or one larger value. */
  private static final long PAGE_BYTES = 256 << 10;

  /** What one read has met so far. */
  private static final class Reading {
    private final List<CompletableFuture<Void>> syncs = new ArrayList<>();
    private long totalBytes;
    private long largestBytes;

    long resultBytes() {
      return Math.max(largestBytes, Math.min(totalBytes, PAGE_BYTES));
    }
  }

  /** A read passes many layers on one thread, and none of them needs to know about syncs. */
  private final ThreadLocal<Reading> current = new ThreadLocal<>();

  private final StorageSettings.Queue limits;
  private int held;
  private long heldBytes;

  /**
   * @param limits the number and size of the results that may wait
   */
  HeldReads(StorageSettings.Queue limits) {
    this.limits = limits;
  }

  /**
   * Runs a read, whose exceptions reach the caller. One of the two consumers then runs once: at
   * once, or on the thread that writes.
   *
   * @param refusal receives {@link WriteFailure#FAILED} if a write of the result has failed, or
   *     {@link WriteFailure#OVERLOADED} if too many results wait
   */
  public <T> void read(Supplier<T> read, Consumer<T> result, Consumer<WriteFailure> refusal) {
    Reading outer = current.get();
    Reading reading = new Reading();
    current.set(reading);
    T found;
    try {
      found = read.get();
    } finally {
      current.set(outer);
    }
    if (reading.syncs.isEmpty()) result.accept(found);
    else if (reserve(reading.resultBytes())) hold(reading, () -> result.accept(found), refusal);
    else refusal.accept(WriteFailure.OVERLOADED);
  }

  private void hold(Reading reading, Runnable respond, Consumer<WriteFailure> refusal) {
    var unused =
        CompletableFuture.allOf(reading.syncs.toArray(CompletableFuture<?>[]::new))
            .handle((synced, failure) -> {
              release(reading.resultBytes());
              if (failure == null) respond.run();
              else refusal.accept(WriteFailure.FAILED);
              return true;
            })
            .exceptionally(thrown -> {
              LOG.error("The receiver of a read threw", thrown);
              return false;
            });
  }

  /** The read of this thread has visited a value. */
  void onValue(byte[] value) {
    Reading reading = current.get();
    if (reading == null) return;
    reading.totalBytes += value.length;
    reading.largestBytes = Math.max(reading.largestBytes, value.length);
  }

  /** The read of this thread has met a change that waits for a sync. */
  void onUnsynced(CompletableFuture<Void> sync) {
    Reading reading = current.get();
    if (reading != null) reading.syncs.add(sync);
  }

  private synchronized boolean reserve(long bytes) {
    if (held >= limits.objects() || (held > 0 && heldBytes + bytes > limits.bytes())) return false;
    held++;
    heldBytes += bytes;
    return true;
  }

  private synchronized void release(long bytes) {
    held--;
    heldBytes -= bytes;
  }
}
