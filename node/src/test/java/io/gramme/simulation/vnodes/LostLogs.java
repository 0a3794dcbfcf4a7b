package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records the faults that justify a 410, without a look at cursors or logs. A fault counts if a
 * consumer may not have seen all its effects by a time.
 */
final class LostLogs {

  private record Loss(NodeId node, long atMillis) {}

  private record Commit(Set<NodeId> joining, Set<NodeId> leaving, long epoch) {}

  private final World world;
  private final List<Loss> losses = new ArrayList<>();
  private final List<Commit> commits = new ArrayList<>();
  private int fewestReplicas = Integer.MAX_VALUE;

  LostLogs(World world) {
    this.world = world;
  }

  void onLogLost(NodeId node) {
    losses.add(new Loss(node, world.now()));
  }

  void onCommit(Ring before, Ring next) {
    Set<NodeId> joining = new TreeSet<>(next.participants());
    joining.removeAll(before.participants());
    Set<NodeId> leaving = new TreeSet<>(before.participants());
    leaving.removeIf(next::isMember);
    commits.add(new Commit(joining, leaving, next.version().epoch()));
    fewestReplicas = Math.min(fewestReplicas, next.version().members().size());
  }

  void onProperties(BucketCatalog catalog) {
    int nVal = catalog.replicasOf(world.scenario.bucket());
    fewestReplicas = Math.min(fewestReplicas, Math.min(nVal, world.scenario.members));
  }

  /** The lowest majority of replicas in this history so far. */
  int majority() {
    return fewestReplicas / 2 + 1;
  }

  /** The nodes that have lost their log since a time, or have left since a ring. */
  Set<NodeId> since(long millis, Ring ring) {
    Set<NodeId> nodes = new TreeSet<>();
    for (Loss loss : losses) if (loss.atMillis() >= millis) nodes.add(loss.node());
    for (NodeId node : ring.participants()) if (ring.isLeaving(node)) nodes.add(node);
    for (Commit it : commits) if (it.epoch() > ring.version().epoch()) nodes.addAll(it.leaving());
    return nodes;
  }

  Set<NodeId> joinedSince(Ring ring) {
    Set<NodeId> nodes = new TreeSet<>();
    for (Commit it : commits) if (it.epoch() > ring.version().epoch()) nodes.addAll(it.joining());
    return nodes;
  }
}
