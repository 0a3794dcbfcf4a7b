package io.gramme.repair.scanning;

import io.gramme.core.model.Blob;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;

/** Decides what a {@link ScanRunner} does next. Time is an argument. Not thread-safe. */
public interface ScanPlan {

  /** The next action of the scanner. */
  sealed interface Next {}

  /** Wait for the next tick. */
  record Wait() implements Next {}

  /** Request a slice. {@link #onSlice} or {@link #onFailure} follows. */
  record RequestSlice() implements Next {}

  /**
   * Replace expired values by tombstones. {@link #onReply} or {@link #onFailure} follows.
   *
   * @param beforeMillis the values have expired before this time
   * @param limit maximum number of values; 0 only checks whether there are any
   */
  record ExpireValues(int partition, long beforeMillis, int limit) implements Next {}

  /**
   * Check stored records. {@link #onReply} or {@link #onFailure} follows.
   *
   * @param after the last checked entry; {@link Blob#EMPTY} at the start
   * @param limit maximum number of entries
   */
  record CheckRecords(int partition, Blob after, int limit) implements Next {}

  /**
   * Continue the build of the secondary indexes. {@link #onReply} or {@link #onFailure} follows.
   *
   * @param limit maximum number of entries and records; 0 completes only an empty partition
   */
  record BuildEntries(int partition, int limit) implements Next {}

  /** Continue the builds of declared indexes, like {@link BuildEntries}. */
  record BuildDeclared(int partition, int partitions, int limit) implements Next {}

  /** The kind of work for which the scanner requests slices. */
  WorkKind work();

  /** Sets the number of partitions in the ring. */
  void onPartitions(int count, long nowMillis);

  /** A tick has passed, also during a scan. */
  default void onTick(Duration tick) {}

  /** Selects the next partition. */
  Next next(long nowMillis);

  /** Admission control granted a slice for the current partition. */
  Next onSlice(long nowMillis);

  /** The vnode replied to the last command. */
  Next onReply(VnodeProtocol.Reply reply, long nowMillis);

  /** There was no slice or no reply. */
  Next onFailure(long nowMillis);
}
