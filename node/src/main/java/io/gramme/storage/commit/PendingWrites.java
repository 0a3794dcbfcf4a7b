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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The writes that have not reached the engine, and reads that include them.
 *
 * <p>Of several changes to a key only the last is stored, with the number of its write. Any number
 * of threads can read while one thread at a time adds or removes.
 */
final class PendingWrites {

  /** The sync of a write that needs none. */
  static final CompletableFuture<Void> NO_SYNC = CompletableFuture.completedFuture(null);

  /**
   * @param sync ends with the latest synced write of the key. A later change without a sync may
   *     contain what that write has added
   */
  private record Pending(long number, EntryChange change, CompletableFuture<Void> sync) {

    Pending after(Pending earlier) {
      return sync.equals(NO_SYNC) ? new Pending(number, change, earlier.sync) : this;
    }

    Optional<byte[]> value() {
      return change instanceof EntryChange.Put put ? Optional.of(put.value()) : Optional.empty();
    }
  }

  /** A scan passes the whole table of the map, which never shrinks. A larger one is replaced. */
  private static final int MAX_KEPT_SIZE = 1_024;

  private final Engine engine;
  private final HeldReads reads;
  private volatile Map<Blob, Pending> latest = new ConcurrentHashMap<>();
  private int maxSize;

  PendingWrites(Engine engine, HeldReads reads) {
    this.engine = engine;
    this.reads = reads;
  }

  /**
   * @param sync ends when the write is synced or has failed; or {@link #NO_SYNC}
   */
  void add(long number, List<EntryChange> changes, CompletableFuture<Void> sync) {
    for (EntryChange change : changes) {
      var pending = new Pending(number, change, sync);
      latest.merge(Blob.wrap(change.key()), pending, (earlier, next) -> next.after(earlier));
    }
    maxSize = Math.max(maxSize, latest.size());
  }

  /**
   * Removes the changes of a write that was stored or has failed. Later changes to the same keys
   * stay.
   */
  void remove(long number, List<EntryChange> changes) {
    for (EntryChange change : changes) {
      latest.computeIfPresent(
          Blob.wrap(change.key()), (key, last) -> last.number() == number ? null : last);
    }
    if (maxSize > MAX_KEPT_SIZE && latest.isEmpty()) {
      latest = new ConcurrentHashMap<>();
      maxSize = 0;
    }
  }

  /** The last value that was written to the key, stored or waiting. */
  Optional<byte[]> get(byte[] key) {
    Optional<Pending> pending = Optional.ofNullable(latest.get(Blob.wrap(key)));
    Optional<byte[]> value = pending.isPresent() ? valueOf(pending.get()) : engine.get(key);
    value.ifPresent(reads::onValue);
    return value;
  }

  private Optional<byte[]> valueOf(Pending pending) {
    if (!pending.sync().equals(NO_SYNC)) reads.onUnsynced(pending.sync());
    return pending.value();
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
      latest.forEach((key, pending) -> {
        if (Arrays.compareUnsigned(key.bytes(), from) >= 0
            && Arrays.compareUnsigned(key.bytes(), to) < 0) waiting.put(key, pending);
      });
    Merge merge = new Merge(waiting, visitor);
    if (isBackward) engine.scanBackward(from, to, merge);
    else engine.scan(from, to, merge);
    merge.finish();
  }

  /** Merges the waiting writes into the entries of the engine. Both have the order of the scan. */
  private final class Merge implements EntryVisitor {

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
      if (isContinued && !overwritten) pass(key, value);
      return isContinued;
    }

    @Override
    public boolean isShort() {
      return visitor.isShort();
    }

    void finish() {
      while (isContinued && !waiting.isEmpty()) visitFirst();
    }

    private void visitFirst() {
      Map.Entry<Blob, Pending> first = waiting.pollFirstEntry();
      valueOf(first.getValue()).ifPresent(value -> pass(first.getKey().bytes(), value));
    }

    private void pass(byte[] key, byte[] value) {
      reads.onValue(value);
      isContinued = visitor.visit(key, value);
    }
  }
}
