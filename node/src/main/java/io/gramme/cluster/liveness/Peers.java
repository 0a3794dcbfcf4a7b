package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The other members of the ring, with their reachability from this node.
 *
 * @param byId never contains this node
 */
public record Peers(Map<NodeId, Peer> byId) {

  public static final Peers NONE = new Peers(Map.of());

  /**
   * One peer.
   *
   * @param address of its actors, {@code pekko://system@host:port}
   * @param isReachable according to this node only (Dynamo §4.8: failure detection is local)
   * @param isSuspected whether the peer became unreachable a moment ago, so that it may be alive
   * @param paths lead to its actors only while the address belongs to this ring and start
   */
  public record Peer(
      NodeId id, String address, boolean isReachable, boolean isSuspected, RingPaths paths) {

    /** A peer whose actors have direct paths. */
    public Peer(NodeId id, String address, boolean isReachable, boolean isSuspected) {
      this(id, address, isReachable, isSuspected, RingPaths.DIRECT);
    }

    /** A peer that is reachable or down. */
    public Peer(NodeId id, String address, boolean isReachable) {
      this(id, address, isReachable, false);
    }

    Peer suspected(boolean isTrue) {
      return new Peer(id, address, isReachable, isTrue, paths);
    }
  }

  public Peers {
    byId = Map.copyOf(byId);
  }

  /** The peer, if its address is known. */
  public Optional<Peer> peer(NodeId id) {
    return Optional.ofNullable(byId.get(id));
  }

  public boolean isReachable(NodeId id) {
    Peer peer = byId.get(id);
    return peer != null && peer.isReachable();
  }

  /** Whether a peer became unreachable a moment ago. It may be alive. */
  public boolean isSuspected(NodeId id) {
    Peer peer = byId.get(id);
    return peer != null && peer.isSuspected();
  }

  /** The same peers, of which some count as down. */
  public Peers withUnreachable(Set<NodeId> ids) {
    if (ids.isEmpty()) return this;
    Map<NodeId, Peer> all = new TreeMap<>(byId);
    for (NodeId id : ids)
      all.computeIfPresent(id, (any, it) -> new Peer(id, it.address(), false, false, it.paths()));
    return new Peers(all);
  }

  /** All reachable peers. */
  public Set<NodeId> reachable() {
    return ids(Peer::isReachable);
  }

  /** All peers that became unreachable a moment ago. */
  public Set<NodeId> suspected() {
    return ids(Peer::isSuspected);
  }

  private Set<NodeId> ids(Predicate<Peer> isIncluded) {
    return byId.values().stream()
        .filter(isIncluded)
        .map(Peer::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The peers that are new or different, for the log. */
  Collection<Peer> changesSince(Peers before) {
    Map<NodeId, Peer> changed = new TreeMap<>(byId);
    changed.values().removeIf(peer -> peer.equals(before.byId.get(peer.id())));
    return changed.values();
  }

  @Override
  public String toString() {
    return new TreeMap<>(byId).values().toString();
  }
}
