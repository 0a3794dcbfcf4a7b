package io.gramme.cluster.ringstate;

import io.gramme.core.model.NodeId;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which peers have accepted this node since its start. Each peer receives this node's address. It
 * objects if it knows another node with the same id, or a later start of this one. An objecting
 * peer is asked again, unless this node {@link #isDuplicate}.
 *
 * @param accepting the peers that accept this node
 * @param objections the reasons of all others, for operators
 */
record PeerAcceptance(Set<NodeId> accepting, SortedMap<NodeId, String> objections) {

  /** The value before the first reply. */
  static final PeerAcceptance NONE = new PeerAcceptance(Set.of(), Collections.emptySortedMap());

  PeerAcceptance {
    accepting = Set.copyOf(accepting);
    objections = Collections.unmodifiableSortedMap(new TreeMap<>(objections));
  }

  /**
   * Adds the reply of a peer.
   *
   * @param objection empty if the peer accepts this node
   */
  PeerAcceptance with(NodeId peer, String objection) {
    if (isDuplicate()) return this;
    Set<NodeId> accepted = new HashSet<>(accepting);
    SortedMap<NodeId, String> rejected = new TreeMap<>(objections);
    accepted.remove(peer);
    rejected.remove(peer);
    if (objection.isEmpty()) accepted.add(peer);
    else rejected.put(peer, objection);
    return new PeerAcceptance(accepted, rejected);
  }

  /** Removes objections of unreachable peers if at least one peer accepts this node. */
  PeerAcceptance withReachable(Set<NodeId> reachable) {
    if (isDuplicate()) return this;
    if (accepting.isEmpty() || reachable.containsAll(objections.keySet())) return this;
    SortedMap<NodeId, String> rejected = new TreeMap<>(objections);
    rejected.keySet().retainAll(reachable);
    return new PeerAcceptance(accepting, rejected);
  }

  /**
   * Whether a peer has found another process with this id. That is final for this start: a peer
   * that is asked again would accept this node while the other process restarts.
   */
  boolean isDuplicate() {
    return objections.values().stream().anyMatch(AddressBook.Moved::isDuplicate);
  }

  /** Whether a peer has not accepted this node yet. */
  boolean needsIntroduction(NodeId peer) {
    return !accepting.contains(peer);
  }

  /** Whether at least one peer accepts this node and none objects. */
  boolean isAccepted() {
    return !accepting.isEmpty() && objections.isEmpty();
  }

  /** The first objection, if there is one. This node must not serve requests then. */
  Optional<String> refusal() {
    return objections.values().stream().findFirst();
  }
}
