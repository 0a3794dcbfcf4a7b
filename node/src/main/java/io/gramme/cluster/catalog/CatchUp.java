package io.gramme.cluster.catalog;

import io.gramme.core.model.NodeId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Whether a node may lack changes that a majority has made without it. That lasts from the loss of
 * the majority, or a long stall, until a peer of the other side has an equal catalog. Not
 * thread-safe.
 */
final class CatchUp {

  private Set<NodeId> others = Set.of();
  private Set<NodeId> reachable = Set.of();

  /** The peers that were cut off together with this node; empty while it is not behind. */
  private Optional<Set<NodeId>> sameSide = Optional.empty();

  /**
   * @param members the other members
   */
  void onRing(Set<NodeId> members) {
    others = members;
    // After a removal of the other side, its changes never arrive.
    sameSide = sameSide.filter(side -> !side.containsAll(members));
  }

  void onPeers(Set<NodeId> now) {
    boolean hadMajority = hasMajority();
    reachable = now;
    if (hadMajority) onAlone();
    // A peer that was lost later may be on the other side.
    sameSide.ifPresent(side -> side.retainAll(now));
  }

  /** The node continues with the peers that it reaches now. */
  void onAlone() {
    if (!hasMajority() && !isBehind()) sameSide = Optional.of(new HashSet<>(reachable));
  }

  /** The others may have continued without this node, which has noticed no loss of a peer. */
  void onOwnStall() {
    if (!others.isEmpty()) sameSide = Optional.of(new HashSet<>());
  }

  void onEqualCatalog(NodeId peer) {
    if (hasMajority()) sameSide = sameSide.filter(side -> side.contains(peer));
  }

  boolean isBehind() {
    return sameSide.isPresent();
  }

  boolean reachesAll() {
    return reachable.containsAll(others);
  }

  private boolean hasMajority() {
    return 2 * (1 + others.stream().filter(reachable::contains).count()) > 1 + others.size();
  }
}
