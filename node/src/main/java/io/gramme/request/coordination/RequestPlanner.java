package io.gramme.request.coordination;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.Stage;
import io.gramme.request.coordination.WriteOptions.SyncOnWrite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Computes the plan of a request from its options, the bucket and the ring. The bucket defines the
 * options that the request leaves open. N is at most the number of members. While the partition
 * moves, N is the larger of the old and the new number of replicas.
 */
public record RequestPlanner(Ring ring, BucketProperties bucket) {

  /** A plan, or the reason why there is none. */
  public sealed interface Planned<P> {}

  public record Plan<P>(P plan) implements Planned<P> {}

  public record Impossible<P>(Refusal why) implements Planned<P> {}

  public Planned<ReadPlan> read(Key key, ReadOptions options) {
    return read(key, ring.partitionOf(key), options);
  }

  /** The plan of a read in a bucket whose {@code n_val} may have risen. */
  public Planned<ReadPlan> read(Key key, ReadOptions options, RaisedReplicas raised) {
    if (raised.isEmpty()) return read(key, options);
    int filled = raised.filled(Scope.of(key.bucket()), bucket.replicas());
    return read(key, ring.partitionOf(key), options, filled);
  }

  public Planned<ReadPlan> read(Key key, int partition, ReadOptions options) {
    return read(key, partition, options, bucket.replicas());
  }

  private Planned<ReadPlan> read(Key key, int partition, ReadOptions options, int filled) {
    ReplicaSet replicas = ReplicaSet.of(ring, partition, bucket.replicas());
    Needs needs = new Needs(replicas.replicas());
    boolean fits =
        needs.add(Requirement.R, needs.atLeastOne(options.r().or(bucket.quorum("r"))))
            && needs.add(Requirement.PR, options.pr().or(bucket.quorum("pr")))
            && needs.add(Requirement.NODE_CONFIRMS, nodeConfirms(options.nodeConfirms()));
    if (!fits) return new Impossible<>(quorumExceedsReplicas());
    return new Plan<>(
        new ReadPlan(
                key,
                partition,
                replicas,
                fallbacks(partition, replicas),
                needs.all,
                policy(),
                options.notfoundOk().or(bucket.notfoundOk()),
                options.basicQuorum().or(bucket.basicQuorum()),
                false,
                AwaitedToken.NONE,
                options.isOfBatch(),
                filled < bucket.replicas()
                    ? FormerReplicas.of(ReplicaSet.of(ring, partition, filled))
                    : FormerReplicas.NONE)
            .satisfying(options.after()));
  }

  /** A plan that only shows which nodes a read asks first. They do not depend on its quorums. */
  public ReadPlan readWithoutQuorums(Key key) {
    int partition = ring.partitionOf(key);
    ReplicaSet replicas = ReplicaSet.of(ring, partition, bucket.replicas());
    List<NodeId> fallbacks = fallbacks(partition, replicas);
    return new ReadPlan(key, partition, replicas, fallbacks, List.of(), policy(), true, false);
  }

  public Planned<WritePlan> write(Key key, Context seen, Payload payload, WriteOptions options) {
    return write(key, ring.partitionOf(key), seen, payload, options);
  }

  public Planned<WritePlan> write(
      Key key, int partition, Context seen, Payload payload, WriteOptions options) {
    ReplicaSet replicas = ReplicaSet.of(ring, partition, bucket.replicas());
    Needs needs = new Needs(replicas.replicas());
    boolean fits =
        needs.add(Requirement.W, options.w().or(bucket.quorum("w")))
            && needs.add(Requirement.PW, options.pw().or(bucket.quorum("pw")))
            && needs.add(Requirement.DW, durableWrites(options, replicas.replicas()))
            && needs.add(Requirement.NODE_CONFIRMS, nodeConfirms(options.nodeConfirms()));
    if (!fits) return new Impossible<>(quorumExceedsReplicas());
    SyncOnWrite sync = syncOnWrite(options);
    return new Plan<>(
        new WritePlan(
            key,
            partition,
            replicas,
            fallbacks(partition, replicas),
            seen.seen(),
            expiring(payload, options),
            options.identity(),
            needs.all,
            policy(),
            sync == SyncOnWrite.ALL ? Durability.SYNC : bucket.durability(),
            syncedReplicas(options, sync, replicas.replicas())));
  }

  /**
   * The plan that stores versions again which a read has returned.
   *
   * @param untilMillis see {@link MergePlan}
   */
  public Planned<MergePlan> confirmation(
      Key key, Siblings read, WriteOptions options, long untilMillis) {
    Planned<WritePlan> write = write(key, Context.NONE, new Tombstone(), options);
    return write instanceof Plan<WritePlan> it
        ? new Plan<>(new MergePlan(it.plan(), read, untilMillis))
        : new Impossible<>(((Impossible<WritePlan>) write).why());
  }

  /** The primaries in a node's zone, which are preferred as coordinators. Empty without zones. */
  public Set<NodeId> sameZone(WritePlan plan, NodeId node) {
    String zone = ring.zoneOf(node);
    if (zone.isEmpty()) return Set.of();
    return plan.primaries().stream()
        .filter(primary -> ring.zoneOf(primary).equals(zone))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** {@link FallbackSelection} selects the reachable ones later. */
  private List<NodeId> fallbacks(int partition, ReplicaSet replicas) {
    return bucket.strictQuorum() ? List.of() : otherNodes(ring, partition, replicas);
  }

  /**
   * The nodes that are not primaries, in the order of the preference list. Departing ones come
   * last, because they take no hints.
   */
  public static List<NodeId> otherNodes(Ring ring, int partition, ReplicaSet replicas) {
    List<NodeId> preference = ring.preferenceList(partition);
    List<NodeId> primaries = replicas.primaries();
    if (ring.stage(partition) == Stage.SETTLED)
      return preference.subList(primaries.size(), preference.size());
    return preference.stream()
        .filter(node -> !primaries.contains(node))
        .sorted(Comparator.comparing(ring::isDeparting))
        .toList();
  }

  /** The counts that a request must reach. Quorum words refer to {@code replicas}. */
  private final class Needs {

    private final List<Need> all = new ArrayList<>(4);
    private final int replicas;

    Needs(int replicas) {
      this.replicas = replicas;
    }

    /**
     * Compares the quorum with the bucket's N, so that a number means the same in rings of any
     * size.
     */
    boolean add(Requirement requirement, Quorum quorum) {
      int required = quorum.among(replicas);
      if (required > bucket.replicas()) return false;
      if (required > 0) all.add(new Need(requirement, required));
      return true;
    }

    /** A read needs at least one answer, even if the bucket's r is 0. */
    Quorum atLeastOne(Quorum quorum) {
      return quorum.among(replicas) == 0 ? Quorum.ONE : quorum;
    }
  }

  /** The payload that a round proposes. A value keeps a time of expiry that it has. */
  public Payload ofProposal(Payload payload, WriteOptions options) {
    return expiring(payload, options);
  }

  /**
   * Sets the expiry of an update, and of a value that has no expiry time. Tombstones and old
   * counters do not expire.
   */
  private Payload expiring(Payload payload, WriteOptions options) {
    if (payload instanceof DataTypeUpdate update && bucket.dataType().isPresent())
      return update.lasting(options.lifetime().or(bucket.lifetime()));
    return payload instanceof Value value && !(value.expiry() instanceof Expiry.At)
        ? value.expiring(options.lifetime().or(bucket.lifetime()).expiry())
        : payload;
  }

  private Quorum nodeConfirms(Quorum asked) {
    return asked.or(bucket.quorum("node_confirms"));
  }

  /**
   * The bucket's dw follows a lower W of the request: a client that waits for one acknowledgement
   * does not want to wait for two durable ones. A bucket with durability {@code buffered} requires
   * no durable writes by itself.
   */
  private Quorum durableWrites(WriteOptions options, int replicas) {
    if (options.dw().kind() != Quorum.Kind.DEFAULT) return options.dw();
    if (bucket.durability() == Durability.BUFFERED) return Quorum.of(0);
    int acknowledged = options.w().or(bucket.quorum("w")).among(replicas);
    return Quorum.of(Math.min(acknowledged, bucket.quorum("dw").among(replicas)));
  }

  private int syncedReplicas(WriteOptions options, SyncOnWrite sync, int replicas) {
    int asked = options.dw().kind() == Quorum.Kind.DEFAULT ? 0 : options.dw().among(replicas);
    return sync == SyncOnWrite.ONE ? Math.max(1, asked) : asked;
  }

  private SyncOnWrite syncOnWrite(WriteOptions options) {
    if (options.syncOnWrite() != SyncOnWrite.DEFAULT) return options.syncOnWrite();
    return SyncOnWrite.parse(bucket.syncOnWrite().toLowerCase(Locale.ROOT))
        .orElse(SyncOnWrite.BACKEND);
  }

  /** Whether any replica syncs a write that has no options. */
  public boolean syncsWrites() {
    SyncOnWrite sync = syncOnWrite(WriteOptions.defaults(Duration.ZERO));
    return bucket.durability() == Durability.SYNC
        || sync == SyncOnWrite.ONE
        || sync == SyncOnWrite.ALL;
  }

  /** The bucket's number of replicas and conflict resolution. */
  public ReplicationPolicy policy() {
    if (bucket.isConsistent())
      return new ReplicationPolicy(bucket.replicas(), Reconciliation.HIGHEST_BALLOT);
    return new ReplicationPolicy(
        bucket.replicas(),
        bucket.keepsSiblings() ? Reconciliation.KEEP_SIBLINGS : Reconciliation.LAST_WRITE_WINS);
  }

  private Refusal quorumExceedsReplicas() {
    return new Refusal.QuorumExceedsReplicas(bucket.replicas());
  }
}
