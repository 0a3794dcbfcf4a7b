package io.gramme.replica.vnode.protocol;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LaterWrite;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.codec.BucketLine;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.platform.wire.WireMessage;
import io.gramme.reactor.ShortCommand;
import io.gramme.storage.commit.WriteFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The requests to a vnode and its responses.
 *
 * <p>Every command has a request number, which the response repeats, and a deadline in milliseconds
 * since 1970 by the sender's clock.
 */
public interface VnodeProtocol {

  /** The stamp that every fence accepts, for work that sends no stored record to another node. */
  long UNFENCED = Long.MAX_VALUE;

  /** What the vnodes of a node receive. */
  sealed interface Input
      permits Command,
          BatchProtocol.CommandBatch,
          BundleProtocol.Bundle,
          QueryProtocol.SearchPartitions {}

  /** A request to one partition of the node that receives it. */
  sealed interface Command extends Input
      permits Get,
          CreateVersion,
          Merge,
          ListNames,
          ListSmallBuckets,
          BundleProtocol.PerformPart,
          QueryProtocol.FindKeys,
          RangeProtocol.ReadRange,
          SliceProtocol.ReadSlice,
          TreeProtocol.GetRoots,
          TreeProtocol.GetBranches,
          TreeProtocol.GetLeaves,
          MaintenanceProtocol.SyncMatching,
          MaintenanceProtocol.ReapTombstones,
          MaintenanceProtocol.FindTombstones,
          MaintenanceProtocol.Expire,
          MaintenanceProtocol.ScrubEntries,
          MaintenanceProtocol.BuildIndexes,
          MaintenanceProtocol.BuildFields,
          TransferProtocol.Fence,
          TransferProtocol.FetchRecords,
          TransferProtocol.FindMatching,
          TransferProtocol.CleanUpRecords,
          VoteProtocol.VoteCommand {

    long request();

    int partition();

    /**
     * The ring stamp of the sender. A later stage of a moving partition has a greater one. A
     * replica rejects stamps below its fence.
     */
    default long stamp() {
      return UNFENCED;
    }

    long deadlineMillis();

    ActorRef<Reply> replyTo();
  }

  /**
   * Reads a key. The response is {@link KeyRead}, {@link DigestRead} or {@link Refused}.
   *
   * @param digestAboveBytes size above which a digest of the values is sufficient; {@link
   *     #NO_DIGEST} for the values in any case
   */
  record Get(
      long request,
      int partition,
      long stamp,
      Key key,
      long digestAboveBytes,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage, ShortCommand {

    /** Values of any size are returned. */
    public static final long NO_DIGEST = Long.MAX_VALUE;

    public Get {
      if (digestAboveBytes < 0)
        throw new IllegalArgumentException(
            "digestAboveBytes is at least 0, not " + digestAboveBytes);
    }

    /** A read that never returns a digest. */
    public Get(
        long request,
        int partition,
        long stamp,
        Key key,
        long deadlineMillis,
        ActorRef<Reply> replyTo) {
      this(request, partition, stamp, key, NO_DIGEST, deadlineMillis, replyTo);
    }

    /** A read for background work. */
    public Get(long request, int partition, Key key, long deadlineMillis, ActorRef<Reply> replyTo) {
      this(request, partition, UNFENCED, key, deadlineMillis, replyTo);
    }

    public Get withReplyTo(ActorRef<Reply> other) {
      return new Get(request, partition, stamp, key, digestAboveBytes, deadlineMillis, other);
    }

    /** Whether a digest of these versions is sufficient. */
    public boolean acceptsDigestOf(Siblings siblings) {
      return digestAboveBytes != NO_DIGEST && siblings.memoryBytes() > digestAboveBytes;
    }
  }

  /**
   * Creates and stores a version. Only a coordinator on the same node sends it, because the
   * version's dot contains this replica's writer id. The response is {@link VersionCreated}, {@link
   * LaterVersionFound} or {@link Refused}. A write with a sync also causes a {@link VersionQueued}.
   *
   * @param seen versions that the client has read
   * @param policy number of replicas and conflict resolution from now on
   * @param room reserves memory for a new record of this size, which the coordinator then holds;
   *     any thread calls it
   */
  record CreateVersion(
      long request,
      int partition,
      long stamp,
      Key key,
      VersionVector seen,
      Payload payload,
      WriteIdentity identity,
      ReplicationPolicy policy,
      Durability durability,
      long deadlineMillis,
      LongPredicate room,
      ActorRef<Reply> replyTo)
      implements Command, ShortCommand {

    /** A write that every fence accepts, without a limit of memory. */
    public CreateVersion(
        long request,
        int partition,
        Key key,
        VersionVector seen,
        Payload payload,
        WriteIdentity identity,
        ReplicationPolicy policy,
        Durability durability,
        long deadlineMillis,
        ActorRef<Reply> replyTo) {
      this(
          request,
          partition,
          UNFENCED,
          key,
          seen,
          payload,
          identity,
          policy,
          durability,
          deadlineMillis,
          bytes -> true,
          replyTo);
    }
  }

  /**
   * Merges the versions of another replica. The response is {@link Stored} or {@link Refused}.
   *
   * @param siblings all versions that the sender stores, never a part of them
   * @param policy replication policy that the sender stores
   * @param cause reason for the message
   */
  record Merge(
      long request,
      int partition,
      long stamp,
      Key key,
      Siblings siblings,
      ReplicationPolicy policy,
      MergeCause cause,
      Durability durability,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage, ShortCommand {

    /** A merge that every fence accepts. */
    public Merge(
        long request,
        int partition,
        Key key,
        Siblings siblings,
        ReplicationPolicy policy,
        MergeCause cause,
        Durability durability,
        long deadlineMillis,
        ActorRef<Reply> replyTo) {
      this(
          request,
          partition,
          UNFENCED,
          key,
          siblings,
          policy,
          cause,
          durability,
          deadlineMillis,
          replyTo);
    }

    public Merge withReplyTo(ActorRef<Reply> other) {
      return new Merge(
          request,
          partition,
          stamp,
          key,
          siblings,
          policy,
          cause,
          durability,
          deadlineMillis,
          other);
    }
  }

  /** The reason why a replica receives versions. */
  enum MergeCause {
    /** A client writes them now. */
    WRITE,
    /** A read found this replica stale. */
    READ_REPAIR,
    /** They were stored as a hint while this replica was unreachable. */
    HANDOFF,
    /** The hash trees of two replicas differ. */
    ANTI_ENTROPY,
    /**
     * The partition moves to this replica, or a former replica has them and will delete its copy.
     */
    TRANSFER
  }

  /**
   * Reads the next page of names in the order of their bytes: the keys of a bucket, or the buckets
   * of a type. The response is {@link NamesListed}.
   *
   * @param bucket bucket whose keys are listed; {@link Blob#EMPTY} to list buckets
   * @param after last name of the previous page; {@link Blob#EMPTY} to start
   * @param limit maximum number of names, 1 to {@link #MAX_NAMES}
   */
  record ListNames(
      long request,
      int partition,
      String type,
      Blob bucket,
      Blob after,
      int limit,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    /** The maximum number of names on a page. */
    public static final int MAX_NAMES = 1_000;

    /** The maximum size of the names on a page, except for the last name: 128 KiB. */
    public static final long MAX_NAME_BYTES = 128 << 10;

    /** The maximum number of records that are read for a page. */
    public static final int MAX_SCANNED = 5_000;

    public ListNames {
      if (limit < 1 || limit > MAX_NAMES) throw new IllegalArgumentException("limit " + limit);
      if (!Bucket.isTypeName(type)) throw new IllegalArgumentException("a type " + type);
      int longest = Math.max(bucket.size(), after.size());
      if (longest > Bucket.MAX_NAME_BYTES)
        throw new IllegalArgumentException("a name of " + longest + " bytes");
    }

    /** Whether buckets are listed instead of keys. */
    public boolean asksForBuckets() {
      return bucket.size() == 0;
    }
  }

  /**
   * Reads the {@link BucketLine}s of the next buckets of a type. The response is {@link
   * NamesListed}, with the limits of {@link ListNames}. Only a ring that writes format 6 sends it.
   *
   * @param after the start or end of a bucket
   */
  record ListSmallBuckets(
      long request,
      int partition,
      long stamp,
      String type,
      Blob after,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    /** A bucket with more records in a partition is large, and worth requests of its own. */
    public static final int MAX_RECORDS = 16;

    public ListSmallBuckets {
      if (!Bucket.isTypeName(type)) throw new IllegalArgumentException("a type " + type);
      if (after.size() > BucketLine.MAX_POSITION_BYTES)
        throw new IllegalArgumentException("a position of " + after.size() + " bytes");
    }
  }

  /** A response with the number of its request and the node that sends it. */
  sealed interface Reply extends WireMessage
      permits KeyRead,
          DigestRead,
          VersionQueued,
          VersionCreated,
          LaterVersionFound,
          Stored,
          Refused,
          NamesListed,
          BundleProtocol.BundleAnswered,
          QueryProtocol.TermsFound,
          QueryProtocol.TermsOfNode,
          QueryProtocol.LimitExceeded,
          RangeProtocol.RangeRead,
          SliceProtocol.SliceRead,
          TreeProtocol.Roots,
          TreeProtocol.Branches,
          TreeProtocol.Leaves,
          MaintenanceProtocol.MatchingSynced,
          MaintenanceProtocol.TombstonesFound,
          MaintenanceProtocol.Expired,
          MaintenanceProtocol.EntriesScrubbed,
          MaintenanceProtocol.IndexesBuilt,
          MaintenanceProtocol.TombstonesReaped,
          TransferProtocol.Fenced,
          TransferProtocol.RecordPage,
          TransferProtocol.MatchingFound,
          TransferProtocol.RecordsCleanedUp,
          VoteProtocol.Promised,
          VoteProtocol.Outbid,
          VoteProtocol.HighestPromise {

    long request();

    NodeId from();
  }

  /**
   * The versions that this replica stores. An unknown key has {@link Siblings#NONE}.
   *
   * @param policy replication policy of the key; {@link ReplicationPolicy#NONE} if nothing is found
   * @param isVerified whether "not found" is reliable. It is not while a replica that lost data has
   *     not been compared with all other primaries, and never from a fallback
   */
  record KeyRead(
      long request, NodeId from, Siblings siblings, ReplicationPolicy policy, boolean isVerified)
      implements Reply {}

  /**
   * A digest of the versions that this replica stores. They contain at least one value and are
   * larger than the request's limit.
   *
   * @param digest digest of the key and its siblings, see {@link #of}
   * @param bytes size of all values in memory
   */
  record DigestRead(long request, NodeId from, long digest, long bytes) implements Reply {

    /**
     * Equal digests mean equal versions with equal pasts and times; 0 without versions. An {@link
     * EntryDigest} does not distinguish an expired value from the tombstone that replaces it, so
     * the tombstones count a second time.
     */
    public static long of(Key key, Siblings siblings) {
      EntryDigest all = EntryDigest.of(key, siblings);
      var deleted = new Siblings(siblings.versions().stream().filter(Version::isEmpty).toList());
      return all.digest() + all.with(deleted).digest();
    }
  }

  /**
   * The new version waits for its sync, and can already go to the other replicas. A node that loses
   * it changes its incarnation, and so never uses its dot again. {@link VersionCreated} or {@link
   * Refused} follows, and can overtake this message, because another thread sends it.
   *
   * @param siblings as in {@link VersionCreated}
   */
  record VersionQueued(long request, NodeId from, Siblings siblings) implements Reply {}

  /**
   * The new version is stored with the requested durability.
   *
   * @param siblings all versions that the replica stores, for the other replicas
   */
  record VersionCreated(long request, NodeId from, Siblings siblings) implements Reply {}

  /**
   * The replica has created no version, because the write needs a later time.
   *
   * @param time time of the latest version that the replica stores
   */
  record LaterVersionFound(long request, NodeId from, HybridTime time) implements Reply {}

  /**
   * The versions are stored with the requested durability.
   *
   * @param later what the replica keeps in place of a client's write, because of its time
   */
  record Stored(long request, NodeId from, Optional<LaterWrite> later) implements Reply {

    public Stored(long request, NodeId from) {
      this(request, from, Optional.empty());
    }
  }

  record Refused(long request, NodeId from, Reason why) implements Reply {}

  /**
   * One page of names.
   *
   * @param names names in the order of their bytes
   * @param last start of the next page
   * @param isEnd whether this is the last page
   * @param isVerified whether a missing name is reliable, see {@link KeyRead}
   */
  record NamesListed(
      long request, NodeId from, List<Blob> names, Blob last, boolean isEnd, boolean isVerified)
      implements Reply {

    public NamesListed {
      names = List.copyOf(names);
    }
  }

  /**
   * The reason why a replica rejected a request. Messages contain the ordinal, so the order must
   * not change.
   */
  enum Reason {
    /** The write queue is full. */
    OVERLOADED,
    /** The hint storage is full. For a fence: the leaving node still has hints. */
    HINTS_FULL,
    /** The request arrived after its deadline. */
    DEADLINE_PASSED,
    /** The ring has no such partition. */
    NO_SUCH_PARTITION,
    /** The disk has too little free space. Nothing was written. */
    DISK_FULL,
    /** The disk or the database failed. */
    STORE_FAILED,
    /** The record of the key is damaged on disk. */
    RECORD_DAMAGED,
    /** The write would exceed the sibling limit. */
    TOO_MANY_SIBLINGS,
    /** All siblings together would be too large. */
    OBJECT_TOO_LARGE,
    /** The response would exceed its maximum size. */
    ANSWER_TOO_LARGE,
    /** The sender's ring stamp is below the fence. */
    RING_CHANGED,
    /** This node's ring has not reached the stamp yet. */
    RING_BEHIND,
    /** The key has another convergent data type, or an ordinary value. */
    WRONG_DATA_TYPE,
    /** The state of a convergent data type would be too large. */
    STATE_TOO_LARGE,
    /** Too many removes of the key wait for writes that the replica has not seen. */
    TOO_MANY_PENDING_REMOVES,
    /**
     * The same, and those writes are too old or too many to be under way. Or the write has a time
     * far in the future, which no stored version explains.
     */
    CONTEXT_OUTDATED,
    /** Later writes have displaced the request entries that show whether another copy has run. */
    REPEAT_TOO_LATE,
    /**
     * Only for queries and ranges: the replica may have lost data, and is not compared with the
     * others yet.
     */
    UNVERIFIED,
    /** Only for queries: the entries of the replica's records are still being built. */
    INDEXES_INCOMPLETE,
    /** Only for consistent types: the replica does not vote until it has enrolled. */
    NOT_ENROLLED;

    public static Reason of(WriteFailure why) {
      return switch (why) {
        case OVERLOADED -> OVERLOADED;
        case DISK_FULL -> DISK_FULL;
        case DISK_FILLED, FAILED, CLOSED -> STORE_FAILED;
      };
    }
  }
}
