package io.gramme.request.coordination;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.quorum.Tally;
import io.gramme.core.quorum.Tally.Need;
import java.util.List;
import java.util.Set;

/**
 * The immutable parameters of one write. A forwarded write contains them.
 *
 * @param partition partition of the key
 * @param replicas nodes that store the key
 * @param fallbacks nodes that may replace primaries, in the order of the preference list; empty
 *     with a strict quorum
 * @param seen versions that the client has read
 * @param identity time and name of the request; {@link WriteIdentity#NONE} until a node fixes them
 * @param needs counts to reach
 * @param policy number of replicas and conflict resolution
 * @param durability lowest durability of a replica's acknowledgement
 * @param syncedReplicas number of replicas in each group that must sync to disk whatever the
 *     durability (Dynamo §6.1, durable write)
 */
public record WritePlan(
    Key key,
    int partition,
    ReplicaSet replicas,
    List<NodeId> fallbacks,
    VersionVector seen,
    Payload payload,
    WriteIdentity identity,
    List<Need> needs,
    ReplicationPolicy policy,
    Durability durability,
    int syncedReplicas) {

  public WritePlan {
    fallbacks = List.copyOf(fallbacks);
    needs = List.copyOf(needs);
  }

  /** A plan for a partition that does not move, without a ring stamp and an identity. */
  public WritePlan(
      Key key,
      int partition,
      List<NodeId> primaries,
      List<NodeId> fallbacks,
      VersionVector seen,
      Payload payload,
      List<Need> needs,
      ReplicationPolicy policy,
      Durability durability,
      int syncedReplicas) {
    this(
        key,
        partition,
        ReplicaSet.unfenced(primaries),
        fallbacks,
        seen,
        payload,
        WriteIdentity.NONE,
        needs,
        policy,
        durability,
        syncedReplicas);
  }

  /** The nodes that store the key, in the order of the preference list; at least one. */
  public List<NodeId> primaries() {
    return replicas.primaries();
  }

  /** The size of the value or the operation. */
  public long payloadBytes() {
    return payload.memoryBytes();
  }

  /**
   * Whether another node may create the version too. Two copies of an increment would count twice;
   * those of other writes count as one.
   */
  public boolean isRepeatable() {
    return !(payload instanceof DataTypeUpdate update)
        || update.isRepeatable()
        || identity.isRaised();
  }

  /** A tally without answers. */
  public Tally newTally() {
    return Tally.of(needs, primaries().size(), replicas.groups());
  }

  /**
   * The plan with only the selected fallbacks, see {@link FallbackSelection}.
   *
   * @param reachable the reachable nodes, including this one
   */
  public WritePlan within(Set<NodeId> reachable) {
    FallbackSelection selection = new FallbackSelection(primaries(), fallbacks);
    if (selection.isWithinLimit()) return this;
    return with(selection.firstReachable(reachable), payload, identity, durability);
  }

  /** The plan for another copy of the write. */
  public WritePlan with(WriteIdentity other) {
    return other.equals(identity) ? this : with(fallbacks, payload, other, durability);
  }

  /** The plan with everything that must be equal for all copies of the write. */
  public WritePlan identified(WriteIdentity fixed, Payload withExpiryTime) {
    return with(fallbacks, withExpiryTime, fixed, durability);
  }

  /**
   * The plan for another coordinator. It states the durability of the other replicas, because a
   * node of version 0.3 or earlier would ask only {@code syncedReplicas} of them to sync.
   */
  public WritePlan relayed() {
    return with(fallbacks, payload, identity.relayed(), durabilityOfOthers());
  }

  private WritePlan with(
      List<NodeId> otherFallbacks,
      Payload otherPayload,
      WriteIdentity otherIdentity,
      Durability otherDurability) {
    return new WritePlan(
        key,
        partition,
        replicas,
        otherFallbacks,
        seen,
        otherPayload,
        otherIdentity,
        needs,
        policy,
        otherDurability,
        syncedReplicas);
  }

  /** Whether a node may coordinate the write as a primary or as a fallback. */
  public boolean names(NodeId node) {
    return primaries().contains(node) || fallbacks.contains(node);
  }

  /** The durability with which the coordinator stores the version. */
  public Durability durabilityOfCoordinator() {
    return syncedReplicas > 0 ? Durability.SYNC : durability;
  }

  /** Whether the write needs the sync of its coordinator, because no other node syncs it. */
  public boolean needsSyncOfCoordinator() {
    return durabilityOfCoordinator() == Durability.SYNC && durabilityOfOthers() != Durability.SYNC;
  }

  /**
   * The durability with which the other primaries and their fallbacks store the version. All sync,
   * unless the sync of the coordinator is enough. Any of them can then complete the write, so it
   * does not depend on one disk that may be full or slow.
   */
  public Durability durabilityOfOthers() {
    boolean needsTheirSync =
        syncedReplicas > 1 || syncedReplicas == 1 && replicas.groups().size() > 1;
    return needsTheirSync ? Durability.SYNC : durability;
  }
}
