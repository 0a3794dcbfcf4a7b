package io.gramme.repair.antientropy;

import io.gramme.core.model.NodeId;
import java.util.Comparator;

/**
 * This node's replica of a partition and the replica of a peer.
 *
 * @param partition that both store
 * @param peer the other node
 */
public record ReplicaPair(int partition, NodeId peer) implements Comparable<ReplicaPair> {

  private static final Comparator<ReplicaPair> ORDER =
      Comparator.comparingInt(ReplicaPair::partition).thenComparing(ReplicaPair::peer);

  @Override
  public int compareTo(ReplicaPair other) {
    return ORDER.compare(this, other);
  }
}
