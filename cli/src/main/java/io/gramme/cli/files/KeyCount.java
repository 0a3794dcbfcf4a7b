package io.gramme.cli.files;

import io.gramme.cli.session.StoppedException;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;

/** Counts the keys beside an export, which then shows its remaining time. Thread-safe. */
final class KeyCount implements AutoCloseable {

  private long counted;
  private volatile OptionalLong result = OptionalLong.empty();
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

  private void run(ExportedRing ring) {
    try {
      for (Bucket bucket : ring.buckets()) ring.records().forEachKey(bucket, this::add);
      result = OptionalLong.of(counted);
    } catch (StoppedException | CancellationException ended) {
      // The export sends the same queries, and reports their failure.
    }
  }

  private void add(List<Key> page) {
    if (isClosed) throw new CancellationException();
    counted += page.size();
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
