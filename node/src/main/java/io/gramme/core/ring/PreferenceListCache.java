package io.gramme.core.ring;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.claim.PreferenceOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;

/**
 * The preference lists of a ring version, before and after its change. They do not depend on the
 * progress of transfers. Computes each list on its first use. Thread-safe.
 */
public final class PreferenceListCache {

  private final RingVersion version;
  private final PreferenceOrder target;
  private final List<PreferenceOrder> origins;
  private final List<List<NodeId>> gaining;
  private final Set<NodeId> oldReplicas = new HashSet<>();
  private final AtomicReferenceArray<List<NodeId>> targetLists;
  private final AtomicReferenceArray<List<NodeId>> originLists;
  private final AtomicReferenceArray<List<NodeId>> unitedLists;

  public PreferenceListCache(RingVersion version) {
    this.version = version;
    this.target = version.layout().order();
    this.origins = version.previousLayouts().layouts().stream().map(Layout::order).toList();
    int count = version.partitions();
    this.targetLists = new AtomicReferenceArray<>(count);
    this.originLists = new AtomicReferenceArray<>(origins.isEmpty() ? 0 : count);
    this.unitedLists = new AtomicReferenceArray<>(originLists.length());
    List<List<NodeId>> all = new ArrayList<>(count);
    for (int p = 0; p < count; p++) all.add(moves(p) ? receiversOf(p) : List.of());
    this.gaining = List.copyOf(all);
    for (int p = 0; p < count; p++)
      if (moves(p)) oldReplicas.addAll(before(p).first(p, version.replicas()));
  }

  public boolean moves(int partition) {
    return version.previousLayouts().moves(partition);
  }

  /** The change of a moving partition's first N nodes. */
  public ReplicaSetChange change(int partition) {
    int n = version.replicas();
    return new ReplicaSetChange(
        before(partition).first(partition, n), target.first(partition, n), n, version.removed());
  }

  /** If the first N nodes stay, the owner runs the transfer. */
  private List<NodeId> receiversOf(int partition) {
    List<NodeId> first = change(partition).gaining();
    return first.isEmpty() ? target.first(partition, 1) : first;
  }

  /** Whether the owner of a moving partition collects keys of other nodes. */
  boolean ownerCollects(int partition) {
    ReplicaSetChange change = change(partition);
    return change.collects() || change.gaining().isEmpty();
  }

  /** Whether a node is among the first N of some moving partition before the change. */
  boolean isOldReplica(NodeId node) {
    return oldReplicas.contains(node);
  }

  List<NodeId> gaining(int partition) {
    return gaining.get(partition);
  }

  List<NodeId> target(int partition) {
    return cached(targetLists, partition, target::all);
  }

  /** The list before the change. It equals the target's if the partition does not move. */
  List<NodeId> origin(int partition) {
    if (!moves(partition)) return target(partition);
    return cached(originLists, partition, before(partition)::all);
  }

  /** The list before the change, followed by the new members. */
  List<NodeId> united(int partition) {
    if (!moves(partition)) return target(partition);
    return cached(unitedLists, partition, p -> union(origin(p), target(p)));
  }

  /** The first list, followed by the elements that only the second has. */
  static List<NodeId> union(List<NodeId> first, List<NodeId> second) {
    Set<NodeId> union = new LinkedHashSet<>(first);
    union.addAll(second);
    return List.copyOf(union);
  }

  private PreferenceOrder before(int partition) {
    return origins.get(version.previousLayouts().at().get(partition) - 1);
  }

  private static List<NodeId> cached(
      AtomicReferenceArray<List<NodeId>> lists, int partition, IntFunction<List<NodeId>> compute) {
    List<NodeId> list = lists.getAcquire(partition);
    if (list == null) {
      list = compute.apply(partition);
      lists.setRelease(partition, list);
    }
    return list;
  }
}
