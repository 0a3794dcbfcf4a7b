package io.gramme.cluster.catalog;

import io.gramme.core.model.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * Selects one peer after another, so that a node compares its catalog with all of them in turn. It
 * begins after the node itself. Otherwise all nodes that start together would select the same peer.
 */
public final class PeerTurn {

  private NodeId last;

  public PeerTurn(NodeId self) {
    this.last = self;
  }

  /** The next of these peers by their ids; empty if there is none. */
  public Optional<NodeId> next(Collection<NodeId> peers) {
    Optional<NodeId> next =
        peers.stream()
            .filter(peer -> peer.compareTo(last) > 0)
            .min(Comparator.naturalOrder())
            .or(() -> peers.stream().min(Comparator.naturalOrder()));
    last = next.orElse(last);
    return next;
  }
}
