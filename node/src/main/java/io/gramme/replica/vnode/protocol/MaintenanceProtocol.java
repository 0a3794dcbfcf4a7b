package io.gramme.replica.vnode.protocol;

import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The deletion of tombstones and expired values, the check of stored entries, and the build of
 * indexes. Part of the {@link VnodeProtocol}.
 */
public interface MaintenanceProtocol {

  /**
   * Syncs the tombstones that match these entries exactly. The response is {@link MatchingSynced}.
   * A node refuses while the partition moves in its ring.
   */
  record SyncMatching(
      long request,
      int partition,
      List<LeafEntry> entries,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    public SyncMatching {
      entries = List.copyOf(entries);
    }
  }

  /**
   * Deletes the tombstones that match these entries exactly, after all replicas have confirmed that
   * they store them. The response is {@link TombstonesReaped}.
   */
  record ReapTombstones(
      long request,
      int partition,
      List<LeafEntry> entries,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    public ReapTombstones {
      entries = List.copyOf(entries);
    }
  }

  /**
   * Finds tombstones that may be reaped. Only this node sends it. The response is {@link
   * TombstonesFound}.
   *
   * @param after end of the previous page, {@link Blob#EMPTY} to start
   * @param beforeMillis only tombstones that are older, in milliseconds since 1970
   * @param limit maximum number of tombstones
   */
  record FindTombstones(
      long request,
      int partition,
      Blob after,
      long beforeMillis,
      int limit,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command {}

  /**
   * Replaces expired values by tombstones of the same versions. Only this node sends it. The
   * response is {@link Expired}.
   *
   * @param beforeMillis only values that expired earlier, in milliseconds since 1970
   * @param limit maximum number of keys; 0 only checks whether there are any
   */
  record Expire(
      long request,
      int partition,
      long beforeMillis,
      int limit,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command {}

  /**
   * Checks and repairs a range of stored entries. Only this node sends it. The response is {@link
   * EntriesScrubbed}.
   *
   * @param after end of the previous range, {@link Blob#EMPTY} to start
   * @param limit maximum number of entries
   */
  record ScrubEntries(
      long request,
      int partition,
      Blob after,
      int limit,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command {}

  /**
   * Continues the build of the secondary indexes. Only this node sends it. The response is {@link
   * IndexesBuilt}.
   *
   * @param limit maximum number of entries and records; 0 completes only an empty partition
   */
  record BuildIndexes(
      long request, int partition, int limit, long deadlineMillis, ActorRef<Reply> replyTo)
      implements Command {}

  /**
   * Continues the builds of declared indexes. Only this node sends it. The response is {@link
   * IndexesBuilt}.
   *
   * @param partitions number of partitions in the ring
   * @param limit maximum number of entries and records
   */
  record BuildFields(
      long request,
      int partition,
      int partitions,
      int limit,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command {}

  /** The entries that match the replica's records exactly and are synced to disk. */
  record MatchingSynced(long request, NodeId from, List<LeafEntry> entries) implements Reply {

    public MatchingSynced {
      entries = List.copyOf(entries);
    }
  }

  /** The number of tombstones that were deleted. */
  record TombstonesReaped(long request, NodeId from, int count) implements Reply {}

  /**
   * Old tombstones, the oldest first.
   *
   * @param next end of this page; {@link Blob#EMPTY} if no old tombstone follows
   * @param total number of all tombstones in the partition
   * @param oldestMillis time of the oldest one; {@link Long#MAX_VALUE} if there is none
   */
  record TombstonesFound(
      long request,
      NodeId from,
      List<DeletedKey> tombstones,
      Blob next,
      long total,
      long oldestMillis)
      implements Reply {

    public TombstonesFound {
      tombstones = List.copyOf(tombstones);
    }
  }

  /**
   * A key whose versions are all tombstones, or the {@linkplain LeafEntry#ofSurplus surplus} of a
   * long past.
   *
   * @param replicas number of replicas that must store them before they can be reaped
   */
  record DeletedKey(LeafEntry entry, int replicas) {}

  /**
   * Expired values were replaced by tombstones.
   *
   * @param keys number of changed keys
   * @param hasMore whether more values have expired
   */
  record Expired(long request, NodeId from, int keys, boolean hasMore) implements Reply {}

  /**
   * A range of entries was checked.
   *
   * @param last start of the next range; {@link Blob#EMPTY} at the end of the partition
   * @param removed number of damaged records that were removed
   */
  record EntriesScrubbed(long request, NodeId from, Blob last, int removed) implements Reply {}

  /**
   * A slice of the build has ended.
   *
   * @param isComplete whether the replica now answers queries
   */
  record IndexesBuilt(long request, NodeId from, boolean isComplete) implements Reply {}
}
