package io.gramme.cli.copy.files;

import io.gramme.cli.copy.records.RingRanges;
import io.gramme.cli.copy.records.SmallBuckets;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.model.Bucket;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;

/**
 * Counts the keys beside an export, which then shows its remaining time. It only estimates those of
 * large buckets. Thread-safe.
 */
final class KeyCount implements AutoCloseable {

  private long counted;
  private volatile OptionalLong result = OptionalLong.empty();
  private volatile boolean isEstimate;
  private volatile boolean isClosed;

  private KeyCount() {}

  static KeyCount begin(ExportedRing ring) {
    KeyCount count = new KeyCount();
    Thread thread = new Thread(() -> count.run(ring), "export-count");
    thread.setDaemon(true);
    thread.start();
    return count;
  }

  /** A count that never has a result. */
  static KeyCount none() {
    return new KeyCount();
  }

  /** The number of keys; empty until all are counted. */
  OptionalLong result() {
    return result;
  }

  /** The unit of the result, for a progress bar. */
  String unit() {
    return isEstimate ? RingRanges.Size.UNIT : "keys";
  }

  private void run(ExportedRing ring) {
    try {
      SmallBuckets small = ring.records().smallOf(ring.buckets());
      for (Bucket bucket : ring.buckets())
        small.of(bucket).ifPresentOrElse(it -> add(it.keys().size()), () -> count(ring, bucket));
      result = OptionalLong.of(counted);
    } catch (StoppedException | CancellationException ended) {
      // The export sends the same queries, and reports their failure.
    }
  }

  private void count(ExportedRing ring, Bucket bucket) {
    Optional<Long> estimate = ring.records().ranges(bucket).size().map(RingRanges.Size::keys);
    isEstimate |= estimate.isPresent();
    estimate.ifPresentOrElse(
        this::add, () -> ring.records().forEachKey(bucket, page -> add(page.size())));
  }

  private void add(long keys) {
    if (isClosed) throw new CancellationException();
    counted += keys;
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
