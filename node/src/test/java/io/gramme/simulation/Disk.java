package io.gramme.simulation;

import io.gramme.core.model.Durability;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One database with the guarantees of package {@code storage}. Reads see pending writes. A batch is
 * written completely or not at all. Synced data survives a power failure, and written data survives
 * the end of the process.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
final class Disk<K extends Comparable<K>, V> {

  /** The node that contains the disk. */
  interface Environment<K, V> {

    /** Continues the writer later, if its process is still running. */
    void after(long millis, Runnable event);

    /** Whether the disk is full. */
    boolean isFull();

    /**
     * Whether the next batch fails.
     *
     * @param wouldRemain content of the disk after the failure
     */
    boolean fails(Map<K, V> wouldRemain);

    /** A batch has failed. Reads still see it. */
    void failed();

    /** A value has been stored with at least this durability. */
    void stored(K key, V value, Durability durability);
  }

  private sealed interface Change<K, V> {
    K key();
  }

  private record Put<K, V>(K key, V value) implements Change<K, V> {}

  private record Delete<K, V>(K key) implements Change<K, V> {}

  private record Write<K, V>(Change<K, V> change, Durability durability, WriteListener listener) {}

  /** The maximum duration of a batch on a healthy disk. */
  static final int USUAL_MILLIS = 4;

  private static final int MAX_WAITING = 64;

  private final Environment<K, V> environment;
  private final RandomSource random;
  private final TreeMap<K, V> synced = new TreeMap<>();
  private final List<Change<K, V>> unsynced = new ArrayList<>();
  private List<Write<K, V>> beingWritten = List.of();
  private final List<Write<K, V>> waiting = new ArrayList<>();

  /** The content that reads see. Callers must not change it. */
  private TreeMap<K, V> seen = new TreeMap<>();

  private int slownessMillis = USUAL_MILLIS;

  Disk(Environment<K, V> environment, RandomSource random) {
    this.environment = environment;
    this.random = random;
  }

  TreeMap<K, V> seen() {
    return seen;
  }

  /** The content after a crash of the process. */
  TreeMap<K, V> written() {
    return after(unsynced.size());
  }

  void put(K key, V value, Durability durability, WriteListener listener) {
    submit(new Write<>(new Put<>(key, value), durability, listener));
  }

  void delete(K key, Durability durability, WriteListener listener) {
    submit(new Write<>(new Delete<>(key), durability, listener));
  }

  /** The reason for which a write would be rejected now. A rejected write is never visible. */
  Optional<WriteFailure> refusal() {
    if (environment.isFull()) return Optional.of(WriteFailure.DISK_FULL);
    if (waiting.size() >= MAX_WAITING) return Optional.of(WriteFailure.OVERLOADED);
    return Optional.empty();
  }

  /** Sets the maximum duration of a batch. */
  void slowness(int millis) {
    slownessMillis = millis;
  }

  private void submit(Write<K, V> write) {
    Optional<WriteFailure> refusal = refusal();
    if (refusal.isPresent()) {
      write.listener().failed(refusal.get());
      return;
    }
    waiting.add(write);
    apply(write.change(), seen);
    if (write.durability() == Durability.BUFFERED) {
      report(write.change(), Durability.BUFFERED);
      write.listener().stored();
    }
    if (beingWritten.isEmpty()) startBatch();
  }

  private void startBatch() {
    beingWritten = List.copyOf(waiting);
    waiting.clear();
    if (beingWritten.isEmpty()) return;
    List<Write<K, V>> batch = beingWritten;
    environment.after(random.between(1, slownessMillis), () -> finish(batch));
  }

  /** Ignores the batch of a process that has crashed meanwhile. */
  private void finish(List<Write<K, V>> batch) {
    if (batch != beingWritten) return;
    boolean fails = environment.fails(withoutBatch());
    if (fails) {
      environment.failed();
      seen = withoutBatch();
    } else {
      boolean syncs = batch.stream().anyMatch(write -> write.durability() == Durability.SYNC);
      for (Write<K, V> write : batch) unsynced.add(write.change());
      if (syncs) sync();
      for (Write<K, V> write : batch) {
        report(write.change(), syncs ? Durability.SYNC : Durability.OS);
      }
    }
    startBatch();
    for (Write<K, V> write : batch) {
      if (write.durability() == Durability.BUFFERED) continue;
      if (fails) write.listener().failed(WriteFailure.FAILED);
      else write.listener().stored();
    }
  }

  private void report(Change<K, V> change, Durability durability) {
    if (change instanceof Put<K, V> put) environment.stored(put.key(), put.value(), durability);
  }

  private TreeMap<K, V> withoutBatch() {
    TreeMap<K, V> left = written();
    for (Write<K, V> write : waiting) apply(write.change(), left);
    return left;
  }

  private void sync() {
    for (Change<K, V> change : unsynced) apply(change, synced);
    unsynced.clear();
  }

  /** The content after a power failure that keeps some of the unsynced changes. */
  TreeMap<K, V> after(int unsyncedLeft) {
    TreeMap<K, V> left = new TreeMap<>(synced);
    for (Change<K, V> change : unsynced.subList(0, unsyncedLeft)) apply(change, left);
    return left;
  }

  /** All values that a key may have after a power failure. */
  List<V> anyAt(K place) {
    List<V> any = new ArrayList<>();
    if (synced.containsKey(place)) any.add(synced.get(place));
    for (Change<K, V> change : unsynced) {
      if (change instanceof Put<K, V> put && put.key().equals(place)) any.add(put.value());
    }
    return any;
  }

  /** The number of changes that are written but not synced. */
  int unsynced() {
    return unsynced.size();
  }

  /**
   * The process ends without notice, and pending writes are lost.
   *
   * @param batchIsThrough whether the current batch was written completely
   */
  void crash(boolean batchIsThrough) {
    if (batchIsThrough) {
      for (Write<K, V> write : beingWritten) unsynced.add(write.change());
    }
    beingWritten = List.of();
    waiting.clear();
    seen = written();
  }

  /** The power fails. Only the oldest unsynced changes are kept. */
  void losePower(int unsyncedLeft) {
    TreeMap<K, V> left = after(unsyncedLeft);
    unsynced.clear();
    synced.clear();
    synced.putAll(left);
    crash(false);
  }

  /** The process ends normally. All pending writes are written and synced. */
  void close() {
    for (Write<K, V> write : beingWritten) unsynced.add(write.change());
    for (Write<K, V> write : waiting) unsynced.add(write.change());
    crash(false);
    sync();
  }

  void wipe() {
    losePower(0);
    synced.clear();
    seen.clear();
  }

  /** Replaces the disk by a copy. */
  void replace(TreeMap<K, V> copy) {
    wipe();
    synced.putAll(copy);
    seen = written();
  }

  private static <K, V> void apply(Change<K, V> change, TreeMap<K, V> to) {
    if (change instanceof Put<K, V> put) to.put(put.key(), put.value());
    else to.remove(change.key());
  }
}
