package io.gramme.request.coordination;

import io.gramme.core.model.NodeId;
import java.util.HashSet;
import java.util.Set;

/**
 * The nodes that a request may ask.
 *
 * <p>Heartbeats are late on a busy machine, so a node may seem to be down for a moment although it
 * responds. Requests first use other nodes. Before they fail, they ask the suspected ones.
 *
 * @param reachable reachable nodes, including this one
 * @param suspected nodes that became unreachable a moment ago; disjoint from {@code reachable}
 */
public record Reach(Set<NodeId> reachable, Set<NodeId> suspected) {

  public Reach {
    reachable = Set.copyOf(reachable);
    suspected = Set.copyOf(suspected);
  }

  /** A reach without suspected nodes. */
  public static Reach of(Set<NodeId> reachable) {
    return new Reach(reachable, Set.of());
  }

  public boolean contains(NodeId node) {
    return reachable.contains(node);
  }

  public boolean suspects(NodeId node) {
    return suspected.contains(node);
  }

  /** The reach after a node has become unreachable, perhaps for a moment. */
  public Reach suspecting(NodeId node) {
    Set<NodeId> more = new HashSet<>(suspected);
    more.add(node);
    return new Reach(without(reachable, node), more);
  }

  /** The reach without a node that is down or must not be asked again. */
  public Reach without(NodeId node) {
    return contains(node) || suspects(node)
        ? new Reach(without(reachable, node), without(suspected, node))
        : this;
  }

  private static Set<NodeId> without(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> fewer = new HashSet<>(nodes);
    fewer.remove(node);
    return fewer;
  }
}
