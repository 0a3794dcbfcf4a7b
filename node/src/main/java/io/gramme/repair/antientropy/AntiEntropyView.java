package io.gramme.repair.antientropy;

import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.model.NodeId;
import io.gramme.documents.AntiEntropyStatus.Totals;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state of a node's anti-entropy, for operators.
 *
 * @param pairs of this node's replicas and those of its peers
 * @param running number of sessions that this node runs
 * @param pendingRepairs the starts of this node after which data may be missing and a full repair
 *     has not ended
 * @param unverified partitions of this node whose "not found" does not count toward a quorum
 * @param raised the buckets whose new replicas may lack keys
 * @param filled the replicas that have all keys, by the same catalog
 * @param totals of all sessions since the node started
 */
public record AntiEntropyView(
    List<PairView> pairs,
    int running,
    List<Integer> pendingRepairs,
    SortedSet<Integer> unverified,
    RaisedReplicas raised,
    FilledReplicas filled,
    Totals totals) {

  /** The view before the first comparison. */
  public static final AntiEntropyView NONE =
      new AntiEntropyView(
          List.of(),
          0,
          List.of(),
          new TreeSet<>(),
          RaisedReplicas.NONE,
          FilledReplicas.UNKNOWN,
          Totals.NONE);

  public AntiEntropyView {
    pairs = List.copyOf(pairs);
    pendingRepairs = List.copyOf(pendingRepairs);
    unverified = new TreeSet<>(unverified);
  }

  /**
   * The state of one pair of replicas.
   *
   * @param running whether this node compares them now
   * @param isDue whether a comparison is urgent, or follows the return of the peer
   * @param lastEqualMillis wall clock time at which a session of this node last left both replicas
   *     equal; -1 if none has since the node started
   * @param last outcome of the last session
   */
  public record PairView(
      int partition,
      NodeId peer,
      boolean running,
      boolean isDue,
      long lastEqualMillis,
      SessionOutcome last) {}
}
