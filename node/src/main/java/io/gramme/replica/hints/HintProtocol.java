package io.gramme.replica.hints;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.function.LongPredicate;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The messages of {@link HintBuffers}.
 *
 * <p>The <i>target</i> of a hint is the primary that should have stored the write, but was
 * unreachable. Requests have numbers and deadlines like those to vnodes, and receive the same
 * responses. A coordinator therefore counts a fallback like a replica.
 */
public interface HintProtocol {

  /** The requests to the hints of the receiving node. */
  sealed interface Command {}

  /**
   * Stores siblings for a target, merged with its existing hint for the key. The response is {@link
   * VnodeProtocol.Stored} or {@link VnodeProtocol.Refused}.
   *
   * @param stamp the ring stamp of the write
   * @param siblings all siblings that the sender stores for the key, never a part of them
   */
  record StoreHint(
      long request,
      NodeId target,
      int partition,
      long stamp,
      Key key,
      Siblings siblings,
      ReplicationPolicy policy,
      Durability durability,
      long deadlineMillis,
      ActorRef<VnodeProtocol.Reply> replyTo)
      implements Command, WireMessage {}

  /**
   * Creates a new version in a hint, because no primary is reachable. Only a coordinator on the
   * same node sends it. The responses are those of {@link VnodeProtocol.CreateVersion}.
   *
   * @param seen the versions that the client had read
   * @param room reserves memory for a new record of this size, which the coordinator then holds;
   *     any thread calls it
   */
  record CreateHintedVersion(
      long request,
      NodeId target,
      int partition,
      Key key,
      VersionVector seen,
      Payload payload,
      WriteIdentity identity,
      ReplicationPolicy policy,
      Durability durability,
      long deadlineMillis,
      LongPredicate room,
      ActorRef<VnodeProtocol.Reply> replyTo)
      implements Command {}

  /**
   * Reads the hints of all targets for a key. The response is {@link VnodeProtocol.KeyRead} or
   * {@link VnodeProtocol.Refused}. It never counts as a verified "not found".
   *
   * @param bytesLimit the maximum size of the values in the response
   */
  record GetHints(
      long request,
      int partition,
      Key key,
      long bytesLimit,
      long deadlineMillis,
      ActorRef<VnodeProtocol.Reply> replyTo)
      implements Command, WireMessage {}

  /**
   * Counts the hints of all targets in a partition, and takes no more from former members.
   *
   * @param participantsStamp of the sender's ring. A node with a lower one does not respond
   */
  record CountHints(
      long request,
      int partition,
      long participantsStamp,
      long deadlineMillis,
      ActorRef<HintsCounted> replyTo)
      implements Command, WireMessage {}

  /** The number of hints that are stored or being written. */
  record HintsCounted(long request, NodeId from, long count) implements WireMessage {}

  /**
   * Records that a target missed a write without a hint. Only a coordinator on the same node sends
   * it. There is no response.
   */
  record RequireRepair(NodeId target, int partition) implements Command {}

  /**
   * Requests that the anti-entropy of a node compares its replica of a partition with all others
   * soon, because the replica missed a write. The response is {@link RangeRepaired}.
   */
  record RepairRange(int partition, ActorRef<RangeRepaired> replyTo) implements WireMessage {}

  /** The replica was compared with all others after the request arrived. */
  record RangeRepaired(NodeId from, int partition) implements WireMessage {}
}
