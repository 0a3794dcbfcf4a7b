package io.gramme.request.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.RequestFailure;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.ring.Ring;
import io.gramme.request.consensus.ConsensusRound.Attempt;
import io.gramme.request.consensus.ConsensusRound.Now;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.forecast.NodeConditions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Predicts which requests for consistent keys fail. It has no rules of its own: it runs one attempt
 * of a {@link ConsensusRound}, to which each replica responds at once, as its condition demands.
 */
public record ConsensusForecast(Ring ring, NodeConditions conditions) {

  private static final Now NOW = new Now(0, 0);
  private static final Value VALUE = Value.text("");
  private static final Siblings RECORD =
      Siblings.of(Ballots.proposal(1, 1, HybridTime.ZERO, VALUE));
  private static final long NEXT_BALLOT = 2;
  private static final KeyOperation READ = new KeyOperation.Read();
  private static final KeyOperation WRITE = new KeyOperation.Write(Condition.NONE, VALUE);

  /** The condition of a node for one partition. */
  private record Replica(boolean votes, boolean acceptsWrites) {}

  /** All that a round depends on. A ring has many partitions, but few situations. */
  private record Situation(List<Group> groups, List<Replica> primaries) {}

  /**
   * For each kind of failure, the number of partitions that have it; empty if nothing fails.
   *
   * @param replicas the {@code n_val} of the type
   */
  public Map<RequestFailure, Integer> of(int replicas) {
    Map<Situation, Set<RequestFailure>> known = new HashMap<>();
    Map<RequestFailure, Integer> partitions = new EnumMap<>(RequestFailure.class);
    for (int partition = 0; partition < ring.partitions(); partition++) {
      ReplicaSet set = ReplicaSet.of(ring, partition, replicas);
      Situation situation = situation(set, partition);
      for (RequestFailure failure : known.computeIfAbsent(situation, it -> failures(set, it)))
        partitions.merge(failure, 1, Integer::sum);
    }
    return partitions;
  }

  private Situation situation(ReplicaSet set, int partition) {
    return new Situation(
        set.groups(),
        set.primaries().stream()
            .map(it -> new Replica(conditions.votes(it, partition), conditions.acceptsWrites(it)))
            .toList());
  }

  /** A read that finds only copies of the record must write, to make it chosen. */
  private Set<RequestFailure> failures(ReplicaSet set, Situation situation) {
    Function<NodeId, Replica> replicas =
        node -> situation.primaries().get(set.primaries().indexOf(node));
    Set<RequestFailure> failures = EnumSet.noneOf(RequestFailure.class);
    if (!succeeds(attempt(set, 0, READ), replicas, true)) failures.add(RequestFailure.READS);
    else if (!succeeds(attempt(set, NEXT_BALLOT, READ), replicas, false))
      failures.add(RequestFailure.READS_OF_LOST_KEYS);
    if (!succeeds(attempt(set, NEXT_BALLOT, WRITE), replicas, true))
      failures.add(RequestFailure.WRITES);
    return failures;
  }

  private Attempt attempt(ReplicaSet set, long ballot, KeyOperation operation) {
    return new Attempt(set, Reach.of(conditions.reachable()), ballot, operation, HybridTime.ZERO);
  }

  /**
   * @param isVoted whether the replicas have voted for the record, or only store copies of it
   */
  private static boolean succeeds(
      Attempt attempt, Function<NodeId, Replica> replicas, boolean isVoted) {
    ConsensusLimits limits = ConsensusLimits.DEFAULT;
    Step<ConsensusRound, ConsensusEffect> step =
        ConsensusRound.begin(limits, limits.request().toNanos(), true).onAttempt(attempt, NOW);
    Deque<ConsensusEffect> effects = new ArrayDeque<>(step.effects());
    while (!effects.isEmpty()) {
      ConsensusEffect effect = effects.remove();
      step = Step.to(step.next());
      if (effect instanceof ConsensusEffect.Reply reply)
        return reply.decision() instanceof Decision.Chosen;
      if (effect instanceof ConsensusEffect.Prepare prepare)
        for (NodeId node : prepare.to()) {
          Vote vote = promise(replicas.apply(node), isVoted);
          step = step.and(round -> round.onVote(prepare.phase(), node, vote, NOW));
        }
      if (effect instanceof ConsensusEffect.Accept accept)
        for (NodeId node : accept.to()) {
          Vote vote = vote(replicas.apply(node));
          step = step.and(round -> round.onVote(accept.phase(), node, vote, NOW));
        }
      effects.addAll(step.effects());
    }
    return false;
  }

  private static Vote promise(Replica replica, boolean isVoted) {
    return replica.votes() ? new Vote.Promised(RECORD, isVoted, 0) : Vote.Denied.NOT_ENROLLED;
  }

  private static Vote vote(Replica replica) {
    if (!replica.votes()) return Vote.Denied.NOT_ENROLLED;
    return replica.acceptsWrites() ? new Vote.Accepted() : Vote.Denied.DISK_FAILED;
  }
}
