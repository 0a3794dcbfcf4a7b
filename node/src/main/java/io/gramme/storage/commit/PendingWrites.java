package io.gramme.storage.commit;

import io.gramme.core.model.Blob;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.Engine.EntryVisitor;
import io.gramme.storage.engine.EntryChange;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The writes that have not reached the engine, and reads that include them.
 *
 * <p>Of several changes to a key only the last is stored, with the number of its write. Any number
 * of threads can read while one thread at a time adds or removes.
 */
final class PendingWrites {

  private record Pending(long number, EntryChange change) {

    Optional<byte[]> value() {
      return change instanceof EntryChange.Put put ? Optional.of(put.value()) : Optional.empty();
    }
  }

  /** A scan passes the whole table of the map, which never shrinks. A larger one is replaced. */
  private static final int MAX_KEPT_SIZE = 1_024;

  private final Engine engine;
  private volatile Map<Blob, Pending> latest = new ConcurrentHashMap<>();
  private int maxSize;

  PendingWrites(Engine engine) {
    this.engine = engine;
  }

  void add(long number, List<EntryChange> changes) {
    for (EntryChange change : changes) {
      latest.put(Blob.wrap(change.key()), new Pending(number, change));
    }
    maxSize = Math.max(maxSize, latest.size());
  }

  /**
   * Removes the changes of a write that was stored or has failed. Later changes to the same keys
   * stay.
   */
  void remove(long number, List<EntryChange> changes) {
    for (EntryChange change : changes) {
      latest.remove(Blob.wrap(change.key()), new Pending(number, change));
    }
    if (maxSize > MAX_KEPT_SIZE && latest.isEmpty()) {
      latest = new ConcurrentHashMap<>();
      maxSize = 0;
    }
  }

  /** The last value that was written to the key, stored or waiting. */
  Optional<byte[]> get(byte[] key) {
    Optional<Pending> pending = Optional.ofNullable(latest.get(Blob.wrap(key)));
    return pending.isPresent() ? pending.get().value() : engine.get(key);
  }

  /**
   * Visits entries like {@link Engine#scan}. The scan includes every write that was submitted
   * before the call, unless it fails. The copy of the waiting writes is as bounded as the queue of
   * the writer.
   */
  void scan(byte[] from, byte[] to, boolean isBackward, EntryVisitor visitor) {
    Comparator<Blob> order = isBackward ? Comparator.reverseOrder() : Comparator.naturalOrder();
    TreeMap<Blob, Pending> waiting = new TreeMap<>(order);
    if (!latest.isEmpty())
      latest.forEach(
          (key, pending) -> {
            if (Arrays.compareUnsigned(key.bytes(), from) >= 0
                && Arrays.compareUnsigned(key.bytes(), to) < 0) waiting.put(key, pending);
          });
    Merge merge = new Merge(waiting, visitor);
    if (isBackward) engine.scanBackward(from, to, merge);
    else engine.scan(from, to, merge);
    merge.finish();
  }

  /** Merges the waiting writes into the entries of the engine. Both have the order of the scan. */
  private static final class Merge implements EntryVisitor {

    private final TreeMap<Blob, Pending> waiting;
    private final EntryVisitor visitor;
    private boolean isContinued = true;

    Merge(TreeMap<Blob, Pending> waiting, EntryVisitor visitor) {
      this.waiting = waiting;
      this.visitor = visitor;
    }

    @Override
    public boolean visit(byte[] key, byte[] value) {
      Blob at = Blob.wrap(key);
      boolean overwritten = waiting.containsKey(at);
      while (isContinued
          && !waiting.isEmpty()
          && waiting.comparator().compare(waiting.firstKey(), at) <= 0) visitFirst();
      if (isContinued && !overwritten) isContinued = visitor.visit(key, value);
      return isContinued;
    }

    void finish() {
      while (isContinued && !waiting.isEmpty()) visitFirst();
    }

    private void visitFirst() {
      Map.Entry<Blob, Pending> first = waiting.pollFirstEntry();
      Optional<byte[]> value = first.getValue().value();
      if (value.isPresent()) isContinued = visitor.visit(first.getKey().bytes(), value.get());
    }
  }
}
