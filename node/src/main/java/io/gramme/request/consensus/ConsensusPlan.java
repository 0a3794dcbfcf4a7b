package io.gramme.request.consensus;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.model.Key;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.RequestPlanner.Impossible;
import io.gramme.request.coordination.RequestPlanner.Plan;
import io.gramme.request.coordination.RequestPlanner.Planned;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WritePlan;
import java.util.stream.Stream;

/**
 * One request for a consensus round. It names no replicas: each attempt asks the current ring.
 *
 * @param replicas the number of voters, which is the ring's N
 */
public record ConsensusPlan(Key key, int partition, int replicas, KeyOperation operation) {

  boolean isRead() {
    return operation instanceof KeyOperation.Read;
  }

  boolean isConditional() {
    return operation instanceof KeyOperation.Conditional;
  }

  /** What the replicas store with a proposal. */
  ReplicationPolicy policy() {
    return operation instanceof KeyOperation.Conditional it
        ? new ReplicationPolicy(Math.max(replicas, it.majorities().ofBucket()), it.reconciliation())
        : new ReplicationPolicy(replicas, Reconciliation.HIGHEST_BALLOT);
  }

  /**
   * The plan of a conditional write in an ordinary bucket. It meets the quorums of both options.
   */
  public static Planned<ConsensusPlan> ofCondition(
      RequestPlanner planner,
      RaisedReplicas raised,
      Key key,
      ConditionalWrite write,
      ReadOptions reading,
      WriteOptions writing) {
    Planned<ReadPlan> read = planner.read(key, reading);
    if (read instanceof Impossible<ReadPlan> it) return new Impossible<>(it.why());
    Planned<WritePlan> plain = planner.write(key, Context.NONE, write.payload(), writing);
    if (plain instanceof Impossible<WritePlan> it) return new Impossible<>(it.why());
    WritePlan plan = ((Plan<WritePlan>) plain).plan();
    int required =
        Stream.concat(((Plan<ReadPlan>) read).plan().needs().stream(), plan.needs().stream())
            .mapToInt(Need::required)
            .max()
            .orElse(0);
    int n = planner.bucket().replicas();
    var operation =
        new KeyOperation.Conditional(
            write.with(planner.ofProposal(write.payload(), writing)),
            writing.identity(),
            plan.policy().reconciliation(),
            new Majorities(n, raised.filled(Scope.of(key.bucket()), n), required));
    return new Plan<>(
        new ConsensusPlan(key, plan.partition(), planner.ring().version().replicas(), operation));
  }

  /** The plan for a consistent key. */
  public static ConsensusPlan of(RequestPlanner planner, Key key, KeyOperation operation) {
    return new ConsensusPlan(
        key, planner.ring().partitionOf(key), planner.bucket().replicas(), operation);
  }
}
