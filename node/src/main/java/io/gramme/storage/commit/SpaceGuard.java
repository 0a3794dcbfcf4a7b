package io.gramme.storage.commit;

import io.gramme.storage.engine.Headroom;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides which writes the free disk space permits. Writes that add data stop first. Writes that
 * free space continue down to a floor, so that a node can leave a full disk by itself. Both limits
 * leave the engine its {@link Headroom}: the native LevelDB writes through mapped memory, so a full
 * disk can end the process.
 *
 * <p>The guard asks the file system once per second, and earlier if writes approach a limit.
 * Thread-safe.
 */
public final class SpaceGuard {

  private static final long CHECK_EVERY_NANOS = 1_000_000_000L;
  private static final long MAX_FLOOR_BYTES = 32 << 20;
  private static final long MIN_CHECK_BYTES = 1 << 20;

  /** With this much space above the limit, the guard does not ask the engine. */
  private static final long AMPLE_BYTES = 16L << 30;

  /**
   * The free bytes above each limit; negative below it.
   *
   * @param limitBytes the limit for writes that add data
   */
  private record Room(long toGrow, long toShrink, long limitBytes) {}

  private final LongSupplier freeBytes;
  private final long minFreeBytes;
  private final long floorBytes;
  private final Supplier<Headroom> headroom;
  private final LongSupplier nanos;
  private final AtomicLong checkedAtNanos;
  private final AtomicLong bytesUntilCheck = new AtomicLong();
  private volatile Room room;

  /** A guard for files that need no headroom. */
  public SpaceGuard(LongSupplier freeBytes, long minFreeBytes, LongSupplier nanos) {
    this(freeBytes, minFreeBytes, () -> Headroom.NONE, nanos);
  }

  /**
   * @param freeBytes supplies the free bytes of the disk
   * @param minFreeBytes the free space below which {@link #isLow} is true with any headroom
   * @param nanos a monotonic clock
   */
  public SpaceGuard(
      LongSupplier freeBytes, long minFreeBytes, Supplier<Headroom> headroom, LongSupplier nanos) {
    this.freeBytes = freeBytes;
    this.minFreeBytes = minFreeBytes;
    this.floorBytes = Math.min(MAX_FLOOR_BYTES, minFreeBytes / 4);
    this.headroom = headroom;
    this.nanos = nanos;
    this.checkedAtNanos = new AtomicLong(nanos.getAsLong());
    measure();
  }

  /** Whether the space is too low for writes that add data. */
  public boolean isLow() {
    return current().toGrow() < 0;
  }

  /** The free space below which {@link #isLow} is true now. */
  public long limitBytes() {
    return current().limitBytes();
  }

  /** Whether a write may proceed. If so, its size counts toward the next check. */
  boolean admits(long bytes, boolean isShrinking) {
    Room now = current();
    if ((isShrinking ? now.toShrink() : now.toGrow()) < 0) return false;
    long left = bytesUntilCheck.addAndGet(-bytes);
    if (left < 0 && left + bytes >= 0) measure();
    return true;
  }

  /** The bytes that a compaction may write now. It may use half of the floor. */
  public long compactionRoom() {
    return freeBytes.getAsLong() - floorBytes / 2;
  }

  private Room current() {
    long now = nanos.getAsLong();
    long checked = checkedAtNanos.get();
    if (now - checked >= CHECK_EVERY_NANOS && checkedAtNanos.compareAndSet(checked, now)) measure();
    return room;
  }

  /** An engine that cannot tell its headroom fails the write itself, with the reason. */
  private Headroom headroom() {
    try {
      return headroom.get();
    } catch (StorageFailedException | StorageClosedException | StoreDamagedException e) {
      return Headroom.NONE;
    }
  }

  /** A written byte takes space in the log, and as much again in the headroom. */
  private void measure() {
    long free = freeBytes.getAsLong();
    Headroom needed = free - minFreeBytes > AMPLE_BYTES ? Headroom.NONE : headroom();
    long limit = Math.max(minFreeBytes, needed.maxBytes() + 2 * floorBytes);
    Room now = new Room(free - limit, free - needed.minBytes() - floorBytes, limit);
    room = now;
    long nearest = now.toGrow() < 0 ? now.toShrink() : now.toGrow();
    bytesUntilCheck.set(Math.max(MIN_CHECK_BYTES, nearest / 4));
  }
}
