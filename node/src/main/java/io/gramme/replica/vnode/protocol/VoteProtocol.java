package io.gramme.replica.vnode.protocol;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.platform.wire.WireMessage;
import io.gramme.reactor.ShortCommand;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The votes of a replica on consistent keys and on conditional writes, and its enrolment. Part of
 * the {@link VnodeProtocol}.
 */
public interface VoteProtocol {

  /** A command for the {@link io.gramme.replica.vnode.Voter} of a partition. */
  sealed interface VoteCommand extends Command {}

  /**
   * What a replica requires of a {@link Prepare}.
   *
   * @param ballot the number that its ballot must exceed
   * @param horizon the time that its horizon must reach, see {@link Proposals.Turn}. A horizon that
   *     a majority has promised is thus in the rank of each later proposal
   */
  record Floor(long ballot, HybridTime horizon) {

    public static final Floor NONE = of(0);

    /** A floor without a horizon. */
    public static Floor of(long ballot) {
      return new Floor(ballot, HybridTime.ZERO);
    }

    /** The higher one of each part. */
    public Floor and(Floor other) {
      return new Floor(Math.max(ballot, other.ballot), HybridTime.latest(horizon, other.horizon));
    }

    /** Version 0.6.0 reads no horizon, and receives none. It ends a message. */
    void writeTo(ByteWriter out) {
      out.writeVarLong(ballot);
      if (!horizon.equals(HybridTime.ZERO)) out.writeLong(horizon.packed());
    }

    static Floor readFrom(ByteReader in) {
      return new Floor(in.readVarLong(), new HybridTime(in.isAtEnd() ? 0 : in.readLong()));
    }
  }

  /**
   * Reads a key, and promises to accept no lower ballot. The response is {@link Promised}, {@link
   * Outbid} or {@link Refused}. A replica promises each ballot once, so a repeated message is
   * outbid.
   *
   * @param ballot up to {@link Ballots#MAX}; 0 only reads
   * @param omitAboveBytes size above which the response omits the content of values; {@link #WHOLE}
   *     for the content in any case
   * @param horizon the packed time of a conditional write's horizon, or {@link #CONSISTENT}
   */
  record Prepare(
      long request,
      int partition,
      long stamp,
      Key key,
      long ballot,
      long omitAboveBytes,
      long horizon,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements VoteCommand, WireMessage, ShortCommand {

    /** Values of any size are returned. */
    public static final long WHOLE = Long.MAX_VALUE;

    /** A consistent key needs no horizon, because only ballots order its versions. */
    public static final long CONSISTENT = -1;

    public Prepare {
      if (horizon < CONSISTENT) throw new IllegalArgumentException("horizon " + horizon);
      if (ballot < 0 || ballot > Ballots.MAX)
        throw new IllegalArgumentException("ballot " + ballot);
      if (omitAboveBytes < 0) throw new IllegalArgumentException("size " + omitAboveBytes);
    }

    public boolean isOfCondition() {
      return horizon != CONSISTENT;
    }

    /** What the replica promises. */
    public Floor floor() {
      return new Floor(ballot, new HybridTime(Math.max(0, horizon)));
    }

    public Prepare withReplyTo(ActorRef<Reply> other) {
      return new Prepare(
          request, partition, stamp, key, ballot, omitAboveBytes, horizon, deadlineMillis, other);
    }
  }

  /**
   * Stores a proposal with a sync. The response is {@link Stored}, {@link Outbid} or {@link
   * Refused}. After a refusal, the replica may still store the proposal.
   *
   * @param proposal a version of {@link Ballots#proposal} for a consistent key, which replaces the
   *     record; else one of {@link Proposals}, which the record merges
   */
  record Accept(
      long request,
      int partition,
      long stamp,
      Key key,
      Version proposal,
      ReplicationPolicy policy,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements VoteCommand, WireMessage, ShortCommand {

    public Accept {
      long ballot = ballotOf(proposal, policy);
      if (ballot < 1 || ballot > Ballots.MAX)
        throw new IllegalArgumentException("version " + proposal.dot() + " is no proposal");
    }

    public long ballot() {
      return ballotOf(proposal, policy);
    }

    private static long ballotOf(Version proposal, ReplicationPolicy policy) {
      return policy.isConsistent() ? Ballots.ballotOf(proposal) : Proposals.ballotOf(proposal);
    }

    public Accept withReplyTo(ActorRef<Reply> other) {
      return new Accept(request, partition, stamp, key, proposal, policy, deadlineMillis, other);
    }
  }

  /**
   * Reads the highest promise of the partition, also from a replica that has not enrolled. The
   * response is {@link HighestPromise} or {@link Refused}.
   */
  record GetPromise(
      long request, int partition, long stamp, long deadlineMillis, ActorRef<Reply> replyTo)
      implements VoteCommand, WireMessage {}

  /**
   * Syncs all records and then the voter entry, so that the replica votes. A replica that votes
   * already raises its floor. Only this node sends it. The response is {@link Stored} or {@link
   * Refused}: with {@link Reason#NOT_ENROLLED} if the enrolment must begin again.
   *
   * @param stamp stamp of the ring whose replicas were asked; it must still be that of this node
   * @param floor the highest promise and horizon of all other replicas
   * @param losses the value of {@link io.gramme.replica.vnode.Voters#losses} before the enrolment
   *     began
   */
  record Enrol(
      long request,
      int partition,
      long stamp,
      Floor floor,
      long losses,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements VoteCommand {}

  /**
   * The replica accepts no lower ballot from now on, also after a loss of power.
   *
   * @param siblings the versions that it stored at the moment of the promise
   * @param isVoted whether it has accepted and synced them in this form, or has none. Otherwise
   *     they are a copy, which proves nothing
   * @param omittedBytes size of the values that are empty here, except for their expiry; 0 if the
   *     versions are whole
   */
  record Promised(long request, NodeId from, Siblings siblings, boolean isVoted, long omittedBytes)
      implements Reply {

    /** The response to a command, without the content of values that are too large for it. */
    public static Promised of(Prepare prepare, NodeId from, Siblings stored, boolean isVoted) {
      long bytes = stored.memoryBytes();
      if (bytes <= prepare.omitAboveBytes())
        return new Promised(prepare.request(), from, stored, isVoted, 0);
      var emptied = new Siblings(stored.versions().stream().map(Promised::emptied).toList());
      return new Promised(prepare.request(), from, emptied, isVoted, bytes);
    }

    private static Version emptied(Version version) {
      if (!(version.payload() instanceof Value value)) return version;
      return version.with(new Value("", List.of(), Blob.EMPTY, value.expiry()));
    }
  }

  /**
   * The replica has rejected a ballot.
   *
   * @param floor with its promise, or with the ballot of its record
   */
  record Outbid(long request, NodeId from, Floor floor) implements Reply {}

  /** No promise of the replica in the partition is higher than this floor. */
  record HighestPromise(long request, NodeId from, Floor floor) implements Reply {}
}
