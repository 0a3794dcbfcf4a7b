package io.gramme.request.coordination.forecast;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.RequestFailure;
import io.gramme.core.model.Tombstone;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.ring.Ring;
import io.gramme.request.coordination.FallbackSelection;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.RequestPlanner.Plan;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WritePlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Predicts which requests fail if they leave their options to the bucket. It has no quorum rules of
 * its own: {@link RequestPlanner} plans each request, and {@link DryRun} runs its round.
 *
 * <p>Not thread-safe.
 */
public final class Forecast {

  private static final Key ANY_KEY = Key.of("bucket", "key");
  private static final Duration ANY_TIMEOUT = Duration.ofSeconds(1);

  /** The condition of a node for one partition. */
  private record Replica(boolean isReachable, boolean acceptsWrites, boolean isVerified) {}

  /** All that a round depends on. A ring has many partitions, but few situations. */
  private record Situation(List<Group> groups, List<Replica> primaries, List<Boolean> fallbacks) {}

  private final Ring ring;
  private final NodeConditions conditions;
  private final DryRun dryRun;
  private final Map<Integer, Collection<List<Integer>>> alikeByReplicas = new HashMap<>();

  public Forecast(Ring ring, NodeConditions conditions) {
    this.ring = ring;
    this.conditions = conditions;
    this.dryRun = new DryRun(conditions);
  }

  /** For each kind of failure, the number of partitions that have it; empty if nothing fails. */
  public Map<RequestFailure, Integer> of(BucketProperties bucket) {
    RequestPlanner planner = new RequestPlanner(ring, bucket);
    Map<RequestFailure, Integer> partitions = new EnumMap<>(RequestFailure.class);
    for (List<Integer> alike : alikeByReplicas.computeIfAbsent(bucket.replicas(), this::alike))
      for (RequestFailure failure : failures(planner, alike.get(0)))
        partitions.merge(failure, alike.size(), Integer::sum);
    return partitions;
  }

  private Set<RequestFailure> failures(RequestPlanner planner, int partition) {
    Set<RequestFailure> failures = EnumSet.noneOf(RequestFailure.class);
    if (planner.read(ANY_KEY, partition, ReadOptions.defaults(ANY_TIMEOUT))
        instanceof Plan<ReadPlan> read) addFailuresOfReads(failures, read.plan());
    else failures.add(RequestFailure.READS);
    WriteOptions options = WriteOptions.defaults(ANY_TIMEOUT);
    if (!(planner.write(ANY_KEY, partition, Context.NONE, new Tombstone(), options)
            instanceof Plan<WritePlan> write
        && dryRun.succeeds(write.plan()))) failures.add(RequestFailure.WRITES);
    return failures;
  }

  /** A listing has no quorum. It needs one verified primary. */
  private void addFailuresOfReads(Set<RequestFailure> failures, ReadPlan plan) {
    List<NodeId> verified =
        plan.primaries().stream()
            .filter(conditions.reachable()::contains)
            .filter(node -> conditions.isVerified(node, plan.partition()))
            .toList();
    if (verified.isEmpty()) failures.add(RequestFailure.LISTINGS);
    if (!dryRun.succeeds(plan, node -> true)) failures.add(RequestFailure.READS);
    else if (!dryRun.succeeds(plan, verified::contains))
      failures.add(RequestFailure.READS_OF_LOST_KEYS);
    else if (!dryRun.succeeds(plan, node -> false))
      failures.add(RequestFailure.READS_OF_MISSING_KEYS);
  }

  /** The partitions, grouped by their situation. */
  private Collection<List<Integer>> alike(int replicas) {
    Map<Situation, List<Integer>> partitions = new HashMap<>();
    for (int partition = 0; partition < ring.partitions(); partition++)
      partitions
          .computeIfAbsent(situation(partition, replicas), first -> new ArrayList<>())
          .add(partition);
    return partitions.values();
  }

  private Situation situation(int partition, int replicas) {
    ReplicaSet set = ReplicaSet.of(ring, partition, replicas);
    List<NodeId> fallbacks =
        new FallbackSelection(set.primaries(), RequestPlanner.otherNodes(ring, partition, set))
            .firstReachable(conditions.reachable());
    return new Situation(
        set.groups(),
        set.primaries().stream().map(node -> replica(node, partition)).toList(),
        fallbacks.stream().map(conditions::acceptsWrites).toList());
  }

  private Replica replica(NodeId node, int partition) {
    return new Replica(
        conditions.reachable().contains(node),
        conditions.acceptsWrites(node),
        conditions.isVerified(node, partition));
  }
}
