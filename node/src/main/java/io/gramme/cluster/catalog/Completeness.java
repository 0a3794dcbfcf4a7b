package io.gramme.cluster.catalog;

import io.gramme.core.model.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when a catalog holds the entries of its ring. Requests must not use it before.
 *
 * <pre>
 *   PARTIAL ──a member that is not PARTIAL has the same catalog, or all members have──► COMPLETE
 *   WHOLE ────the same, or the timeout has passed────────────────────────────────────► COMPLETE
 * </pre>
 *
 * <p>No timeout ends {@code PARTIAL}, and two such nodes do not confirm each other: both may have
 * lost the users of the ring. {@code WHOLE} has a timeout, because a node with a whole disk must
 * serve while all its peers are down.
 *
 * @param stage what the node can say about its catalog
 * @param members the other members of the ring; empty without a ring
 * @param partialDigests the last digest of each member that has a partial catalog too
 * @param timeouts the number of timeouts that have passed
 */
record Completeness(
    Stage stage, Optional<Set<NodeId>> members, Map<NodeId, Long> partialDigests, int timeouts) {

  /** The highest number of timeouts for which a whole journal waits for a reachable member. */
  static final int MAX_TIMEOUTS = 6;

  enum Stage {
    /** The journal is new, damaged or restored. It may lack any entry. */
    PARTIAL,
    /** The journal lacks only the changes since this node stopped. */
    WHOLE,
    COMPLETE
  }

  static Completeness atStart(boolean isJournalWhole) {
    return new Completeness(
        isJournalWhole ? Stage.WHOLE : Stage.PARTIAL, Optional.empty(), Map.of(), 0);
  }

  /** The journal has no ring, so its entries say nothing about the ring that comes later. */
  Completeness onNoRing() {
    return stage == Stage.WHOLE ? at(Stage.PARTIAL) : this;
  }

  /**
   * @param others the other members
   * @param own the digest of this node's catalog
   */
  Completeness onRing(Set<NodeId> others, long own) {
    Map<NodeId, Long> digests = new HashMap<>(partialDigests);
    digests.keySet().retainAll(others);
    return new Completeness(stage, Optional.of(others), digests, timeouts).completeIfAllHave(own);
  }

  /** No member can have other entries: the ring is new, or its members store no such catalog. */
  Completeness onNothingToReceive() {
    return new Completeness(Stage.COMPLETE, members, Map.of(), 0);
  }

  /**
   * A peer has sent the digest of its catalog.
   *
   * @param isPartial whether the catalog of the peer is partial
   * @param own the digest of this node's catalog
   */
  Completeness onDigest(NodeId peer, long digest, boolean isPartial, long own) {
    if (stage == Stage.COMPLETE || members.filter(all -> all.contains(peer)).isEmpty()) return this;
    if (!isPartial && digest == own) return onNothingToReceive();
    Map<NodeId, Long> digests = new HashMap<>(partialDigests);
    if (isPartial) digests.put(peer, digest);
    else digests.remove(peer);
    return new Completeness(stage, members, digests, timeouts).completeIfAllHave(own);
  }

  /**
   * No member has confirmed the catalog in time.
   *
   * @param reachable the peers that can send a digest
   */
  Completeness onTimeout(Set<NodeId> reachable) {
    if (stage != Stage.WHOLE) return this;
    boolean isExpected =
        members.orElseThrow().stream()
            .anyMatch(member -> reachable.contains(member) && !partialDigests.containsKey(member));
    return isExpected && timeouts + 1 < MAX_TIMEOUTS
        ? new Completeness(stage, members, partialDigests, timeouts + 1)
        : onNothingToReceive();
  }

  boolean hasRing() {
    return members.isPresent();
  }

  boolean isPartial() {
    return stage == Stage.PARTIAL;
  }

  boolean isComplete() {
    return stage == Stage.COMPLETE && hasRing();
  }

  private Completeness completeIfAllHave(long digest) {
    boolean haveAll =
        members.orElseThrow().stream()
            .allMatch(member -> Long.valueOf(digest).equals(partialDigests.get(member)));
    return haveAll ? onNothingToReceive() : this;
  }

  private Completeness at(Stage next) {
    return new Completeness(next, members, partialDigests, timeouts);
  }
}
