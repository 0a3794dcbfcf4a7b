package io.gramme.service.query;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.core.ring.Ring;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.RequestPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * What a node knows about the replicas of a bucket at one moment.
 *
 * @param standing the state of each node, including this one
 * @param mayHaveNewReplicas whether {@code n_val} was set so recently that primaries may lack keys
 * @param filledReplicas number of replicas that have all keys: {@code n_val}, or the former one
 *     until anti-entropy has filled the others
 */
public record QueryPlan(
    Ring ring,
    BucketProperties bucket,
    NodeId self,
    Function<NodeId, Standing> standing,
    boolean mayHaveNewReplicas,
    int filledReplicas) {

  /** Whether a query may ask a node. */
  public enum Standing {
    REACHABLE,
    /** It is much slower than the others, so they are asked first. */
    LATE,
    /** It became unreachable a moment ago, and is asked only if the query would otherwise fail. */
    SUSPECTED,
    UNREACHABLE;

    public Standing orLate(boolean isLate) {
      return isLate && this == REACHABLE ? LATE : this;
    }
  }

  /** A number of replicas that must respond, among some of the primaries. */
  record Count(List<NodeId> among, int required) {}

  /**
   * The replicas of one partition.
   *
   * @param counts all must be reached
   * @param prefersSelf false beyond the ring's N. A change of the ring fences such a replica only
   *     if all members support that
   */
  record Replicas(List<NodeId> primaries, List<Count> counts, long stamp, boolean prefersSelf) {}

  /**
   * Whether no query with the R of its bucket, or with a quorum, succeeds without all of some
   * nodes.
   */
  static boolean needsOneOf(List<NodeId> nodes, Ring ring, BucketProperties bucket) {
    return IntStream.range(0, ring.partitions())
        .anyMatch(partition ->
            ring.groups(partition, bucket.replicas()).stream()
                .allMatch(group -> {
                  long others = group.stream().filter(it -> !nodes.contains(it)).count();
                  return others
                      < Math.min(
                          required(bucket, Quorum.DEFAULT, group.size()),
                          Quorum.QUORUM.among(group.size()));
                }));
  }

  /** The resolution that reads apply to stored siblings. */
  Reconciliation reconciliation() {
    return new RequestPlanner(ring, bucket).policy().reconciliation();
  }

  /** The R of a query in a group of this size. As for a read, it can exceed the size. */
  int required(Quorum r, int replicas) {
    return required(bucket, r, replicas);
  }

  private static int required(BucketProperties bucket, Quorum r, int replicas) {
    int answers = r.or(bucket.quorum("r")).among(replicas);
    return Math.max(1, Math.max(answers, bucket.quorum("pr").among(replicas)));
  }

  /** The R in a response to a client: that of a partition with the most replicas. */
  int required(Quorum r) {
    return required(r, ReplicaSet.of(ring, 0, bucket.replicas()).replicas());
  }

  /** Whether a query waits for all primaries that respond promptly. */
  boolean asksAll() {
    return mayHaveNewReplicas || filledReplicas < bucket.replicas();
  }

  /**
   * Each group of a joint stage needs R. After a rise of {@code n_val}, the former replicas need
   * their own quorum: the new ones are verified, but lack the earlier keys.
   */
  Replicas replicas(int partition, Quorum r) {
    ReplicaSet all = ReplicaSet.of(ring, partition, bucket.replicas());
    List<Count> counts = new ArrayList<>(2);
    if (filledReplicas < bucket.replicas()) {
      ReplicaSet filled = ReplicaSet.of(ring, partition, filledReplicas);
      addCounts(filled, Math.min(required(r, filled.replicas()), filled.replicas()), counts);
    }
    addCounts(all, required(r, all.replicas()), counts);
    boolean prefersSelf =
        ring.isPrimary(self, partition, Math.min(bucket.replicas(), ring.version().replicas()));
    return new Replicas(all.primaries(), counts, all.stamp(), prefersSelf);
  }

  /** The smaller group of a ring that grows or shrinks needs at most all its replicas. */
  private static void addCounts(ReplicaSet replicas, int required, List<Count> counts) {
    for (Group group : replicas.groups()) {
      List<NodeId> among = new ArrayList<>(group.size());
      for (int slot : group.slots()) among.add(replicas.primaries().get(slot));
      boolean isSmaller = group.size() < replicas.replicas();
      counts.add(new Count(among, isSmaller ? Math.min(required, group.size()) : required));
    }
  }

  /**
   * The read of a key from all replicas whose entries were compared. An ordinary read could end
   * with other replicas, and would count an outdated value of an unverified one.
   */
  ReadPlan read(Key key, List<NodeId> compared) {
    int partition = ring.partitionOf(key);
    return new ReadPlan(
        key,
        partition,
        new ReplicaSet(compared, Group.ofAll(compared.size()), List.of(), ring.stamp(partition)),
        List.of(),
        List.of(new Need(Requirement.PR, compared.size())),
        new RequestPlanner(ring, bucket).policy(),
        true,
        false);
  }
}
