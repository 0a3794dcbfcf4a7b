package io.gramme.core.ring.plan;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingProgress;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The reports of the nodes for a plan.
 *
 * @param reports by node, for every node that answered: participants and joining nodes
 * @param bytesPerSecond the recent transfer rate of one node that gained partitions; 0 if unknown
 * @param fencedReplicas the highest {@code n_val} whose replicas the change fences, if it exceeds
 *     the ring's N; 0 if only the first N replicas can make a partition move
 */
public record PlanInputs(
    SortedMap<NodeId, Report> reports, double bytesPerSecond, int fencedReplicas) {

  /** The expected transfer rate until one has been measured: 8 MiB per second. */
  public static final double ASSUMED_BYTES_PER_SECOND = 8 << 20;

  /**
   * The report of one node.
   *
   * @param ring the version that the node uses; {@link RingId#NONE} if it has none
   * @param epoch of that version; 0 if there is none
   * @param progress the transfer progress that the node has received
   * @param storedBytes the stored bytes of each partition
   * @param freeBytes the space that it can fill before it rejects writes; {@link Long#MAX_VALUE} if
   *     unknown
   */
  public record Report(
      RingId ring,
      long epoch,
      RingProgress progress,
      SortedMap<Integer, Long> storedBytes,
      long freeBytes) {

    /** Copies the map. */
    public Report {
      storedBytes = Collections.unmodifiableSortedMap(new TreeMap<>(storedBytes));
    }
  }

  /** Copies the map. */
  public PlanInputs {
    reports = Collections.unmodifiableSortedMap(new TreeMap<>(reports));
  }

  /** The inputs for a ring without further replicas. */
  public PlanInputs(SortedMap<NodeId, Report> reports, double bytesPerSecond) {
    this(reports, bytesPerSecond, 1);
  }

  /** The nodes that answered. */
  public Set<NodeId> reachable() {
    return reports.keySet();
  }

  /** The largest size of a partition that a node reported; 0 if there is no report. */
  long bytesOf(int partition) {
    return reports.values().stream()
        .mapToLong(report -> report.storedBytes().getOrDefault(partition, 0L))
        .max()
        .orElse(0);
  }

  /** The space that a node can fill; {@link Long#MAX_VALUE} if unknown. */
  long freeBytes(NodeId node) {
    return reports.containsKey(node) ? reports.get(node).freeBytes() : Long.MAX_VALUE;
  }

  /** The union of this node's transfer progress and all that was reported. */
  RingProgress known(RingProgress own) {
    RingProgress all = own;
    for (Report report : reports.values()) all = all.merge(report.progress());
    return all;
  }

  /** The transfer rate of one node, in bytes per second. */
  double rate() {
    return bytesPerSecond > 0 ? bytesPerSecond : ASSUMED_BYTES_PER_SECOND;
  }
}
