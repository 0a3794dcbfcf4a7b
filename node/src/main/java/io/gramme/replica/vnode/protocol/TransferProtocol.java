package io.gramme.replica.vnode.protocol;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The move of a partition to other nodes, and the cleanup of the old replica. Part of the {@link
 * VnodeProtocol}.
 */
public interface TransferProtocol {

  /**
   * Makes the replica reject lower ring stamps. The response is {@link Fenced}, or {@link Refused}
   * with {@link Reason#RING_BEHIND} if the replica's own ring has not reached the stamp. A replica
   * with promises confirms with {@link VoteProtocol.HighestPromise} instead.
   *
   * @param minStamp lowest stamp that the replica accepts afterwards
   */
  record Fence(
      long request, int partition, long minStamp, long deadlineMillis, ActorRef<Reply> replyTo)
      implements Command, WireMessage {}

  /**
   * Reads the next page of records in the order of their keys, which is the same on all nodes. The
   * response is {@link RecordPage}.
   *
   * @param after end of the previous page, from any node; {@link Blob#EMPTY} to start
   * @param bytesLimit maximum size of the serialized records, 1 to {@link RecordPage#MAX_BYTES}; a
   *     single record may be larger
   * @param minReplicas only keys with at least this number of replicas
   * @param maxReplicas only keys with at most this number of replicas
   */
  record FetchRecords(
      long request,
      int partition,
      Blob after,
      long bytesLimit,
      int minReplicas,
      int maxReplicas,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    public FetchRecords {
      if (bytesLimit < 1 || bytesLimit > RecordPage.MAX_BYTES)
        throw new IllegalArgumentException(
            "a page has 1 to " + RecordPage.MAX_BYTES + " bytes, not " + bytesLimit);
    }

    /** Whether keys with this policy are requested. */
    public boolean asksFor(ReplicationPolicy policy) {
      return minReplicas <= policy.replicas() && policy.replicas() <= maxReplicas;
    }
  }

  /**
   * Finds the entries that match the replica's records exactly, and syncs them. Without entries,
   * which only this node sends, it syncs all earlier writes. The response is {@link MatchingFound}.
   */
  record FindMatching(
      long request,
      int partition,
      List<LeafEntry> entries,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    public FindMatching {
      entries = List.copyOf(entries);
    }
  }

  /**
   * Deletes the records that match these entries exactly. This node no longer replicates the
   * partition, and all replicas have confirmed that they store the records. Only this node sends
   * it. The response is {@link RecordsCleanedUp}, or {@link Refused} with {@link
   * Reason#RING_CHANGED} if the node's ring has another stamp.
   *
   * @param stamp stamp of the ring in which this node is no replica
   */
  record CleanUpRecords(
      long request,
      int partition,
      long stamp,
      List<LeafEntry> entries,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command {

    public CleanUpRecords {
      entries = List.copyOf(entries);
    }
  }

  /** The replica rejects lower stamps from now on, also after a restart. */
  record Fenced(long request, NodeId from) implements Reply {}

  /**
   * One page of a partition's records.
   *
   * @param copies records in the order of their keys
   * @param last opaque start of the next page
   * @param isEnd whether this is the last page
   * @param bytes size of the serialized records
   * @param bytesLeft approximate size of the records after this page; -1 if unknown
   */
  record RecordPage(
      long request,
      NodeId from,
      List<RecordCopy> copies,
      Blob last,
      boolean isEnd,
      long bytes,
      long bytesLeft)
      implements Reply {

    /** The maximum size of a page, unless it has a single record: 1 MiB. */
    public static final long MAX_BYTES = 1 << 20;

    /** The maximum number of records that are read for a page. */
    public static final int MAX_SCANNED = 10_000;

    public RecordPage {
      copies = List.copyOf(copies);
    }
  }

  /** A record without its dot sequence, which never leaves its replica. */
  record RecordCopy(Key key, Siblings siblings, ReplicationPolicy policy) {

    public void writeTo(ByteWriter out) {
      out.writeKey(key);
      policy.writeTo(out);
      siblings.writeTo(out);
    }

    static RecordCopy readFrom(ByteReader in) {
      Key key = in.readKey();
      ReplicationPolicy policy = ReplicationPolicy.readFrom(in);
      return new RecordCopy(key, Siblings.readFrom(in), policy);
    }
  }

  /** The entries that match the replica's records exactly. */
  record MatchingFound(long request, NodeId from, List<LeafEntry> entries) implements Reply {

    public MatchingFound {
      entries = List.copyOf(entries);
    }
  }

  /** The number of records that were deleted. */
  record RecordsCleanedUp(long request, NodeId from, int count) implements Reply {}
}
