package io.gramme.replica.vnode;

import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Key;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The promises of one replica in bounded memory: the latest ones by key, and a floor for all other
 * keys. The promise of a key never falls.
 *
 * <p>A promise that is too high only causes a retry. The map can therefore hold hashes in place of
 * keys of several KiB. Any thread can call {@link #highest}; the rest is not thread-safe.
 */
final class Promises {

  private final int limit;

  /** By the hash of the key. The oldest promise is the first entry. */
  private final Map<Long, Long> latest = new LinkedHashMap<>();

  private long floor;
  private volatile long highest;

  /**
   * @param limit maximum number of promises beside the floor
   */
  Promises(int limit) {
    this.limit = limit;
  }

  long of(Key key) {
    return Math.max(floor, latest.getOrDefault(hash(key), 0L));
  }

  /** The highest promise of all keys. */
  long highest() {
    return highest;
  }

  /** Raises the promise of a key. At the limit, the oldest promise becomes part of the floor. */
  void raise(Key key, long ballot) {
    long hash = hash(key);
    if (ballot <= Math.max(floor, latest.getOrDefault(hash, 0L))) return;
    latest.remove(hash);
    latest.put(hash, ballot);
    highest = Math.max(highest, ballot);
    if (latest.size() <= limit) return;
    Iterator<Long> oldest = latest.values().iterator();
    raiseFloor(oldest.next());
    oldest.remove();
  }

  /** Raises the promises of all keys. */
  void raiseFloor(long number) {
    floor = Math.max(floor, number);
    highest = Math.max(highest, number);
  }

  private static long hash(Key key) {
    return EntryDigest.of(key, Siblings.NONE).keyHash();
  }
}
