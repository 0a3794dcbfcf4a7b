package io.gramme.request.coordination;

import io.gramme.core.model.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes that a request may ask.
 *
 * <p>Heartbeats are late on a busy machine, so a node may seem to be down for a moment although it
 * responds. Requests first use other nodes. Before they fail, they ask the suspected ones.
 *
 * @param reachable reachable nodes, including this one
 * @param suspected nodes that became unreachable a moment ago; disjoint from {@code reachable}
 * @param late nodes that the request asks last where it has a choice
 */
public record Reach(Set<NodeId> reachable, Set<NodeId> suspected, Set<NodeId> late) {

  public Reach {
    reachable = Set.copyOf(reachable);
    suspected = Set.copyOf(suspected);
    late = Set.copyOf(late);
  }

  /** A reach without late nodes. */
  public Reach(Set<NodeId> reachable, Set<NodeId> suspected) {
    this(reachable, suspected, Set.of());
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

  /** Whether a node is reachable and not late. */
  public boolean isPrompt(NodeId node) {
    return contains(node) && !late.contains(node);
  }

  /**
   * The node that returns a large value: this one, which needs no network, or else the first
   * reachable one. Late nodes come last.
   */
  public Optional<NodeId> sourceAmong(List<NodeId> nodes, NodeId self) {
    if (isPrompt(self) && nodes.contains(self)) return Optional.of(self);
    for (NodeId node : nodes) if (isPrompt(node)) return Optional.of(node);
    return nodes.stream().filter(this::contains).findFirst();
  }

  public Reach withLate(Set<NodeId> nodes) {
    return nodes.equals(late) ? this : new Reach(reachable, suspected, nodes);
  }

  /** The reach after a node has become unreachable, perhaps for a moment. */
  public Reach suspecting(NodeId node) {
    Set<NodeId> more = new HashSet<>(suspected);
    more.add(node);
    return new Reach(without(reachable, node), more, late);
  }

  /** The reach without a node that is down or must not be asked again. */
  public Reach without(NodeId node) {
    return contains(node) || suspects(node)
        ? new Reach(without(reachable, node), without(suspected, node), late)
        : this;
  }

  private static Set<NodeId> without(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> fewer = new HashSet<>(nodes);
    fewer.remove(node);
    return fewer;
  }
}
