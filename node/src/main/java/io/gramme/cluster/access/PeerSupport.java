package io.gramme.cluster.access;

import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Which running peers read messages about users. Nodes of earlier versions do not.
 *
 * @param formats the formats of a peer; empty before its first answer to a probe
 */
record PeerSupport(Peers peers, Function<NodeId, Optional<FormatVersions>> formats) {

  /** The reachable peers that store users. Only they receive messages. */
  Set<NodeId> readers() {
    Set<NodeId> readers = new TreeSet<>(peers.reachable());
    readers.removeIf(peer -> !canRead(peer));
    return readers;
  }

  /** Whether there are reachable peers, and none of them can confirm what this node stores. */
  boolean hasOnlyEarlierPeers() {
    Set<NodeId> reachable = peers.reachable();
    return !reachable.isEmpty()
        && reachable.stream().allMatch(peer -> formats.apply(peer).isPresent() && !canRead(peer));
  }

  private boolean canRead(NodeId peer) {
    return formats.apply(peer).filter(known -> known.supports(Feature.USERS)).isPresent();
  }
}
