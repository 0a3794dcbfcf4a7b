package io.gramme.storage.engine;

import io.gramme.storage.files.StorageFailedException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A database engine: a map from bytes to bytes, sorted by unsigned key.
 *
 * <p>Thread-safe. Arrays are not copied, and neither side changes them after the call. After {@link
 * #close} every method throws {@link StorageClosedException}. A call that is active during {@link
 * #close} completes or throws it.
 */
public interface Engine extends AutoCloseable {

  /** Receives the entries of a scan. */
  @FunctionalInterface
  interface EntryVisitor {

    /**
     * Receives the next entry.
     *
     * @return whether to continue
     */
    boolean visit(byte[] key, byte[] value);

    /**
     * Whether the scan is short, so that the engine caches what it reads, as for a single key.
     * Other scans would displace the cache, and a scrub must read the disk.
     */
    default boolean isShort() {
      return false;
    }
  }

  /** The visitor of a {@linkplain EntryVisitor#isShort short} scan. */
  @FunctionalInterface
  interface ShortVisitor extends EntryVisitor {
    @Override
    default boolean isShort() {
      return true;
    }
  }

  /**
   * The value of a key; empty if the key is absent.
   *
   * @throws StoreDamagedException if the bytes on disk are not the written ones
   * @throws StorageFailedException if the disk cannot be read
   */
  Optional<byte[]> get(byte[] key);

  /**
   * Makes all changes or none, in their order. Later calls include them.
   *
   * @param sync whether the changes must survive a loss of power; otherwise they survive only the
   *     end of the process
   * @throws StorageFailedException if some or all changes may be missing; the content of the keys
   *     is uncertain until they are written again
   * @throws StoreDamagedException likewise, if the engine found damage and accepts no more writes
   */
  void write(List<EntryChange> changes, boolean sync);

  /**
   * Lets the next synced write cover all earlier writes, even if it has no changes. An engine whose
   * synced writes always do that does nothing.
   *
   * @throws StorageFailedException if earlier writes may not be on disk
   */
  default void syncEarlierWrites() {}

  /** Fails all writes until {@link #recover}, because a sync of the logs has failed elsewhere. */
  default void onFailedSync(StorageFailedException cause) {}

  /**
   * Makes the engine accept writes again after a failed one, as far as the disk allows. Call it
   * after each failure, before the next write. It writes the content of the logs again: Linux marks
   * the pages of a failed sync as clean, so no later sync would bring them to the disk.
   *
   * <p>Afterwards reads can include the failed write, and can lack earlier writes without a sync.
   *
   * @throws StorageFailedException if writes still fail
   * @throws StoreDamagedException if the failure has damaged a log; reads then fail too
   */
  default void recover() {}

  /**
   * Visits the entries from {@code from}, inclusive, to {@code to}, exclusive, in order and as of
   * the call. It keeps only a few of them in memory. A visitor can read from the engine.
   *
   * @throws StoreDamagedException if entries in the range are damaged; earlier entries may have
   *     been visited
   * @throws StorageFailedException if the disk cannot be read
   */
  void scan(byte[] from, byte[] to, EntryVisitor visitor);

  /**
   * Visits the same entries as {@link #scan}, from the last to the first. It may include later
   * writes.
   */
  default void scanBackward(byte[] from, byte[] to, EntryVisitor visitor) {
    new BackwardScan(this).run(from, to, visitor);
  }

  /**
   * The approximate size on disk of the entries from {@code from}, inclusive, to {@code to},
   * exclusive. The call is cheap. It may not include recent writes, and returns 0 if the engine has
   * no estimate.
   *
   * @throws StorageFailedException if the disk cannot be read
   */
  default long approximateBytes(byte[] from, byte[] to) {
    return 0;
  }

  /**
   * The free disk space that the engine needs now.
   *
   * @throws StorageFailedException if the disk cannot be read
   */
  default Headroom headroom() {
    return Headroom.NONE;
  }

  /**
   * Keeps later compactions small enough for the free disk space, and their tables fit for the
   * cache, as far as the engine can. Call it every few seconds.
   *
   * @throws StorageFailedException if the disk cannot be written
   */
  default void limitCompactions(long roomBytes) {}

  /**
   * Removes the deleted and replaced entries of a range from tables and logs. Reads and writes
   * continue. The caller ensures the minimum of {@link #headroom}. An engine that cannot compact on
   * request does nothing, and returns true.
   *
   * @param hasRoom whether the compaction may continue; an engine that can cancel asks it often
   * @return false if the compaction was cancelled, also by {@link #withStableFiles}
   * @throws StoreDamagedException if entries in the range are damaged
   * @throws StorageFailedException if the disk cannot be read or written
   */
  default boolean compact(byte[] from, byte[] to, BooleanSupplier hasRoom) {
    return true;
  }

  /**
   * Runs a task while the engine creates and deletes no files. Writes continue in its logs, until
   * one needs a new table: that write waits. Native engines share one compaction thread, so only
   * one task runs at a time in a process, and others wait.
   *
   * @return false, without running the task, if the engine has no files
   * @throws StorageClosedException after {@link #close}
   */
  default boolean withStableFiles(Runnable task) {
    return false;
  }

  /** Waits for active calls, and releases the directory. A second call has no effect. */
  @Override
  void close();
}
