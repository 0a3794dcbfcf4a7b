package io.gramme.repair.reaping;

import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The tombstones to reap and the nodes that take part.
 *
 * @param preference the preference list of the partition, with all members of the ring
 * @param leaving nodes that leave the ring and have not finished
 */
public record ReapPlan(List<NodeId> preference, List<NodeId> leaving, List<DeletedKey> tombstones) {

  public ReapPlan {
    preference = List.copyOf(preference);
    leaving = List.copyOf(leaving);
    tombstones = List.copyOf(tombstones);
    if (preference.isEmpty()) throw new IllegalArgumentException("the preference list is empty");
  }

  /** The plan of a partition before its tombstones are known. */
  public static ReapPlan of(Ring ring, int partition) {
    return new ReapPlan(
        ring.targetList(partition),
        ring.participants().stream().filter(node -> !ring.isMember(node)).toList(),
        List.of());
  }

  ReapPlan with(List<DeletedKey> others) {
    return new ReapPlan(preference, leaving, others);
  }

  /** All nodes that can store a deleted value. */
  List<NodeId> participants() {
    List<NodeId> all = new ArrayList<>(preference);
    all.addAll(leaving);
    return all;
  }

  /** Whether a node is not a primary of keys with this replica count. */
  boolean isLeftOver(NodeId node, int replicas) {
    int position = preference.indexOf(node);
    return position < 0 || position >= replicas;
  }

  /** Whether some of these nodes can store a key although its tombstone records fewer replicas. */
  boolean mayHaveMoreReplicas(Set<NodeId> holders) {
    int minReplicas = tombstones.stream().mapToInt(DeletedKey::replicas).min().orElseThrow();
    return holders.stream().anyMatch(holder -> preference.indexOf(holder) >= minReplicas);
  }

  /** Keeps the tombstones that the owner still stores, with their current replica counts. */
  ReapPlan updated(List<DeletedKey> now) {
    Set<LeafEntry> entries = new HashSet<>();
    for (DeletedKey each : tombstones) entries.add(each.entry());
    return with(now.stream().filter(key -> entries.contains(key.entry())).toList());
  }

  /** The nodes that must store a tombstone before it can be reaped. */
  List<NodeId> primaries(DeletedKey tombstone) {
    return preference.subList(0, Math.min(tombstone.replicas(), preference.size()));
  }

  /** The entries of the tombstones that each primary must store. */
  Map<NodeId, List<LeafEntry>> byPrimary(List<DeletedKey> tombstones) {
    Map<NodeId, List<LeafEntry>> asked = new HashMap<>();
    for (DeletedKey each : tombstones) {
      for (NodeId node : primaries(each))
        asked.computeIfAbsent(node, first -> new ArrayList<>()).add(each.entry());
    }
    return asked;
  }
}
