package io.gramme.storage.engine;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A part of an {@link EntryCache} with its own lock: a circular log of entries outside the heap,
 * and a hash table of their positions. New entries overwrite the oldest, so no entry is an object
 * for the collector, and none needs work to leave.
 *
 * <pre>
 * entry    room, length of the key, length of the value (two bytes each); key; value
 * slot     position of the entry in units (six bytes); tag from its hash (two bytes)
 * </pre>
 *
 * <p>Positions only grow. An entry is intact while the end of the log is at most its capacity
 * ahead. Thread-safe; {@link #replace} and {@link #remove} allocate nothing, and so cannot fail.
 */
final class CacheSegment {

  /** The log takes its memory in chunks. No entry lies in two of them. */
  static final int CHUNK_BYTES = 256 << 10;

  /** For a larger entry, the search in the engine costs little beside the copies. */
  static final int MAX_ENTRY_BYTES = 16 << 10;

  /** An entry has room for whole units, so that a slightly longer value often fits too. */
  private static final int UNIT_BYTES = 32;

  private static final int KEY_LENGTH_AT = Short.BYTES;
  private static final int VALUE_LENGTH_AT = 2 * Short.BYTES;
  private static final int HEADER_BYTES = 3 * Short.BYTES;

  /** The table takes a thirty-second of the capacity in the heap. */
  private static final int BYTES_PER_SLOT = 256;

  /** A key can have any slot of one group. */
  private static final int GROUP_SLOTS = 8;

  private static final int TAG_BITS = Short.SIZE;
  private static final int NO_SLOT = -1;

  /**
   * The chunks of closed engines. The JVM would free them only in some later collection, and a node
   * that restarts in its process would have two caches until then.
   */
  private static final Queue<ByteBuffer> UNUSED = new ConcurrentLinkedQueue<>();

  private final long capacity;
  private final List<ByteBuffer> chunks = new ArrayList<>();
  private long[] slots = {};

  /** It begins a lap ahead, so that an empty slot looks like that of an overwritten entry. */
  private long end;

  CacheSegment(long bytes) {
    capacity = bytes / CHUNK_BYTES * CHUNK_BYTES;
    end = capacity + UNIT_BYTES;
  }

  synchronized Optional<byte[]> get(int hash, byte[] key) {
    int slot = find(hash, key);
    if (slot == NO_SLOT) return Optional.empty();
    ByteBuffer chunk = chunkOf(positionOf(slot));
    int at = offsetOf(positionOf(slot));
    byte[] value = new byte[chunk.getChar(at + VALUE_LENGTH_AT)];
    chunk.get(at + HEADER_BYTES + key.length, value);
    return Optional.of(value);
  }

  /** Adds an entry, unless it is too large or the segment has one for this key. */
  synchronized void put(int hash, byte[] key, byte[] value) {
    int bytes = HEADER_BYTES + key.length + value.length;
    if (bytes > MAX_ENTRY_BYTES || find(hash, key) != NO_SLOT) return;
    if (slots.length == 0) slots = new long[(int) (capacity / BYTES_PER_SLOT)];
    int room = (bytes + UNIT_BYTES - 1) / UNIT_BYTES * UNIT_BYTES;
    long position = append(room);
    int at = offsetOf(position);
    chunkOf(position)
        .putChar(at, (char) room)
        .putChar(at + KEY_LENGTH_AT, (char) key.length)
        .put(at + HEADER_BYTES, key);
    setValue(position, key, value);
    slots[oldestSlot(hash)] = position / UNIT_BYTES << TAG_BITS | (char) hash;
  }

  /** Changes the value of an entry, if it exists. Removes it if the value needs more room. */
  synchronized void replace(int hash, byte[] key, byte[] value) {
    int slot = find(hash, key);
    if (slot == NO_SLOT) return;
    long position = positionOf(slot);
    int room = chunkOf(position).getChar(offsetOf(position));
    if (HEADER_BYTES + key.length + value.length <= room) setValue(position, key, value);
    else slots[slot] = 0;
  }

  synchronized void remove(int hash, byte[] key) {
    int slot = find(hash, key);
    if (slot != NO_SLOT) slots[slot] = 0;
  }

  synchronized void clear() {
    UNUSED.addAll(chunks);
    chunks.clear();
    slots = new long[0];
    end = capacity + UNIT_BYTES;
  }

  private int find(int hash, byte[] key) {
    if (slots.length == 0) return NO_SLOT;
    int first = groupOf(hash);
    for (int slot = first; slot < first + GROUP_SLOTS; slot++)
      if ((char) slots[slot] == (char) hash && hasKey(positionOf(slot), key)) return slot;
    return NO_SLOT;
  }

  private boolean hasKey(long position, byte[] key) {
    if (end - position > capacity) return false;
    ByteBuffer chunk = chunkOf(position);
    int at = offsetOf(position);
    if (chunk.getChar(at + KEY_LENGTH_AT) != key.length) return false;
    for (int i = 0; i < key.length; i++)
      if (chunk.get(at + HEADER_BYTES + i) != key[i]) return false;
    return true;
  }

  private int oldestSlot(int hash) {
    int first = groupOf(hash);
    int oldest = first;
    for (int slot = first + 1; slot < first + GROUP_SLOTS; slot++)
      if (positionOf(slot) < positionOf(oldest)) oldest = slot;
    return oldest;
  }

  /** Takes room at the end of the log, and returns its position. */
  private long append(int room) {
    int rest = CHUNK_BYTES - offsetOf(end);
    long position = room <= rest ? end : end + rest;
    if (chunkNumberOf(position) == chunks.size())
      chunks.add(Optional.ofNullable(UNUSED.poll()).orElseGet(CacheSegment::newChunk));
    end = position + room;
    return position;
  }

  private void setValue(long position, byte[] key, byte[] value) {
    int at = offsetOf(position);
    chunkOf(position)
        .putChar(at + VALUE_LENGTH_AT, (char) value.length)
        .put(at + HEADER_BYTES + key.length, value);
  }

  private int groupOf(int hash) {
    long groups = slots.length / GROUP_SLOTS;
    return (int) (Integer.toUnsignedLong(hash) * groups >>> Integer.SIZE) * GROUP_SLOTS;
  }

  private long positionOf(int slot) {
    return (slots[slot] >>> TAG_BITS) * UNIT_BYTES;
  }

  private ByteBuffer chunkOf(long position) {
    return chunks.get(chunkNumberOf(position));
  }

  private int chunkNumberOf(long position) {
    return (int) (position % capacity / CHUNK_BYTES);
  }

  private static int offsetOf(long position) {
    return (int) (position % CHUNK_BYTES);
  }

  private static ByteBuffer newChunk() {
    return ByteBuffer.allocateDirect(CHUNK_BYTES).order(ByteOrder.nativeOrder());
  }
}
