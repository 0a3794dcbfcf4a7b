package io.gramme.request.coordination;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Token;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally;
import io.gramme.core.quorum.Tally.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The immutable parameters of one read.
 *
 * @param partition partition of the key
 * @param replicas nodes to ask
 * @param fallbacks nodes that may store hints for the primaries, in the order of the preference
 *     list; empty with a strict quorum
 * @param needs counts to reach
 * @param policy number of replicas and conflict resolution
 * @param notfoundOk whether "not found" counts as an answer
 * @param basicQuorum whether the read returns "not found" when a majority found nothing; no effect
 *     with {@code notfoundOk}
 * @param waitsForAll whether "not found" waits for all primaries, up to the replica timeout,
 *     because some may not store the key yet. With a token, whether that timeout is still to come
 * @param awaited what the result must satisfy
 * @param isOfBatch whether the read may ask only a quorum at first, see {@link
 *     io.gramme.request.coordination.read.AskingQuorum}
 * @param former the replicas that must respond too, because the others may lack the key
 */
public record ReadPlan(
    Key key,
    int partition,
    ReplicaSet replicas,
    List<NodeId> fallbacks,
    List<Need> needs,
    ReplicationPolicy policy,
    boolean notfoundOk,
    boolean basicQuorum,
    boolean waitsForAll,
    AwaitedToken awaited,
    boolean isOfBatch,
    FormerReplicas former) {

  public ReadPlan {
    fallbacks = List.copyOf(fallbacks);
    needs = List.copyOf(needs);
  }

  /** A plan without a token, whose "not found" does not wait for all primaries. */
  public ReadPlan(
      Key key,
      int partition,
      ReplicaSet replicas,
      List<NodeId> fallbacks,
      List<Need> needs,
      ReplicationPolicy policy,
      boolean notfoundOk,
      boolean basicQuorum) {
    this(
        key,
        partition,
        replicas,
        fallbacks,
        needs,
        policy,
        notfoundOk,
        basicQuorum,
        false,
        AwaitedToken.NONE,
        false,
        FormerReplicas.NONE);
  }

  /** A plan for a partition that does not move, without a ring stamp. */
  public ReadPlan(
      Key key,
      int partition,
      List<NodeId> primaries,
      List<NodeId> fallbacks,
      List<Need> needs,
      ReplicationPolicy policy,
      boolean notfoundOk,
      boolean basicQuorum) {
    this(
        key,
        partition,
        ReplicaSet.unfenced(primaries),
        fallbacks,
        needs,
        policy,
        notfoundOk,
        basicQuorum);
  }

  /** The nodes to ask, in the order of the preference list; at least one. */
  public List<NodeId> primaries() {
    return replicas.primaries();
  }

  /** A tally without answers. */
  public Tally newTally() {
    return Tally.of(needs, primaries().size(), replicas.groups());
  }

  /**
   * The plan with only the selected fallbacks, see {@link FallbackSelection}, and the holders of
   * its token.
   *
   * @param reachable the reachable nodes, including this one
   */
  public ReadPlan within(Set<NodeId> reachable) {
    FallbackSelection selection = new FallbackSelection(primaries(), fallbacks);
    if (selection.isWithinLimit()) return this;
    List<NodeId> selected = new ArrayList<>(selection.firstReachable(reachable));
    for (NodeId holder : awaited.holders()) if (!selected.contains(holder)) selected.add(holder);
    return new ReadPlan(
        key,
        partition,
        replicas,
        selected,
        needs,
        policy,
        notfoundOk,
        basicQuorum,
        waitsForAll,
        awaited,
        isOfBatch,
        former);
  }

  /** The plan with another value of {@code waitsForAll}. */
  public ReadPlan waitingForAll(boolean selection) {
    if (selection == waitsForAll) return this;
    return new ReadPlan(
        key,
        partition,
        replicas,
        fallbacks,
        needs,
        policy,
        notfoundOk,
        basicQuorum,
        selection,
        awaited,
        isOfBatch,
        former);
  }

  /** The plan of a read whose result must satisfy a token. Call it before {@link #within}. */
  public ReadPlan satisfying(Token token) {
    if (token.isEmpty()) return this;
    List<NodeId> holders = token.sources().stream().filter(fallbacks::contains).toList();
    return awaiting(new AwaitedToken(token, holders, Long.MIN_VALUE));
  }

  /**
   * The plan as it begins on a node.
   *
   * @param reapableBeforeMillis time since 1970 before which a version may have been reaped
   */
  public ReadPlan withReapingBefore(long reapableBeforeMillis) {
    return awaiting(new AwaitedToken(awaited.token(), awaited.holders(), reapableBeforeMillis))
        .waitingForAll(true);
  }

  public ReadPlan awaiting(AwaitedToken other) {
    return new ReadPlan(
        key,
        partition,
        replicas,
        fallbacks,
        needs,
        policy,
        notfoundOk,
        basicQuorum,
        waitsForAll,
        other,
        isOfBatch,
        former);
  }
}
