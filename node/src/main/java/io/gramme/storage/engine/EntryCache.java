package io.gramme.storage.engine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * The entries that an engine has read recently. Every read of a key and every write of the engine
 * passes through it, so it returns only what the engine would return.
 *
 * <p>Only a read adds an entry, so keys that nobody reads displace none. A write changes the
 * entries that it finds in their place. It removes them if it fails, or if a value needs more room.
 *
 * <p>Each key has a <i>stamp</i>, which it shares with others. A write increases the stamps of its
 * keys before and after it runs, so they are odd meanwhile, and reads of these keys ask the engine.
 * A read adds its entry only if the stamp is even and unchanged. No read therefore returns a part
 * of a write, or adds a value that a write has replaced.
 *
 * <p>Thread-safe. Reads never wait for the engine's writes.
 */
final class EntryCache {

  private static final int STAMPS = 1 << 12;
  private static final int MAX_SEGMENTS = 16;
  private static final int MIN_SEGMENT_BYTES = 4 * CacheSegment.CHUNK_BYTES;

  /** Spreads the bits of a checksum: 2^64 divided by the golden ratio. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private final CacheSegment[] segments;
  private final AtomicLongArray stamps = new AtomicLongArray(STAMPS);

  /**
   * @param bytes the most memory outside the heap, which the cache takes as it fills
   */
  EntryCache(long bytes) {
    segments = new CacheSegment[(int) Math.min(MAX_SEGMENTS, bytes / MIN_SEGMENT_BYTES)];
    for (int i = 0; i < segments.length; i++)
      segments[i] = new CacheSegment(bytes / segments.length);
  }

  /** The value of a key, from the cache or else from the engine. */
  Optional<byte[]> get(byte[] key, Function<byte[], Optional<byte[]>> engine) {
    if (segments.length == 0) return engine.apply(key);
    long hash = hashOf(key);
    long stamp = stamps.get(stampOf(hash));
    if (isWritten(stamp)) return engine.apply(key);
    CacheSegment segment = segmentOf(hash);
    Optional<byte[]> cached = segment.get((int) hash, key);
    if (cached.isPresent()) return cached;
    Optional<byte[]> stored = engine.apply(key);
    if (stored.isEmpty()) return stored;
    // A write that begins after this check needs the lock to look for the entry, and so finds it.
    synchronized (segment) {
      if (stamps.get(stampOf(hash)) == stamp) segment.put((int) hash, key, stored.get());
    }
    return stored;
  }

  /**
   * Lets the engine write changes, and follows them. Writes take turns, so that the cache and the
   * engine have the same order.
   */
  synchronized void write(List<EntryChange> changes, Runnable engine) {
    long[] hashes = new long[segments.length == 0 ? 0 : changes.size()];
    for (int i = 0; i < hashes.length; i++) hashes[i] = hashOf(changes.get(i).key());
    boolean isStored = false;
    stamp(hashes, true);
    try {
      engine.run();
      isStored = true;
    } finally {
      follow(changes, hashes, isStored);
      stamp(hashes, false);
    }
  }

  private void follow(List<EntryChange> changes, long[] hashes, boolean isStored) {
    for (int i = 0; i < hashes.length; i++) {
      CacheSegment segment = segmentOf(hashes[i]);
      if (isStored && changes.get(i) instanceof EntryChange.Put put)
        segment.replace((int) hashes[i], put.key(), put.value());
      else segment.remove((int) hashes[i], changes.get(i).key());
    }
  }

  private void stamp(long[] hashes, boolean isWritten) {
    for (long hash : hashes) {
      long stamp = stamps.get(stampOf(hash));
      if (isWritten(stamp) != isWritten) stamps.set(stampOf(hash), stamp + 1);
    }
  }

  /** Removes all entries, and leaves their memory to other caches. */
  void clear() {
    for (CacheSegment segment : segments) segment.clear();
  }

  private static boolean isWritten(long stamp) {
    return (stamp & 1) == 1;
  }

  private CacheSegment segmentOf(long hash) {
    return segments[(int) ((hash >>> 48) * segments.length >>> 16)];
  }

  private static int stampOf(long hash) {
    return (int) (hash >>> 32) & (STAMPS - 1);
  }

  /** The low half is for the segment. Keys with the same hash cost only misses. */
  private static long hashOf(byte[] key) {
    CRC32C checksum = new CRC32C();
    checksum.update(key);
    return checksum.getValue() * SPREAD;
  }
}
