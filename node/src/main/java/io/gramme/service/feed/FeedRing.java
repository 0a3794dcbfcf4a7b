package io.gramme.service.feed;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Layout;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingVersion;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes of a ring that have change logs, now and in its history. Immutable.
 *
 * <p>It computes the digest of each name, so a node keeps it until its ring changes.
 */
public final class FeedRing {

  private final Digest id;
  private final boolean isRestored;
  private final Ring ring;
  private final SortedMap<Digest, NodeId> participants = new TreeMap<>();
  private final NavigableMap<Long, RingVersion> byEpoch = new TreeMap<>();

  /**
   * @param root the id of the ring's first version
   * @param history the versions that this node has adopted, oldest first
   */
  public FeedRing(RingId root, Ring ring, List<RingVersion> history) {
    this.id = Digest.of(root);
    this.isRestored = RingIdentity.of(root).isRestored();
    this.ring = ring;
    for (NodeId node : ring.participants()) participants.put(Digest.of(node), node);
    // Of two versions with one epoch, the later one has won.
    for (RingVersion version : history) byEpoch.put(version.epoch(), version);
    byEpoch.put(epoch(), ring.version());
  }

  Digest id() {
    return id;
  }

  /** Whether the ring had another id before a restore. */
  boolean isRestored() {
    return isRestored;
  }

  long epoch() {
    return ring.version().epoch();
  }

  /** The members and the leaving nodes. */
  SortedMap<Digest, NodeId> participants() {
    return Collections.unmodifiableSortedMap(participants);
  }

  boolean isLeaving(NodeId node) {
    return ring.isLeaving(node);
  }

  /** The lowest number of replicas of a key: a small ring has fewer than {@code n_val}. */
  int replicas(int nVal) {
    int fewest = Math.min(nVal, ring.version().members().size());
    if (!ring.isSettled())
      for (Layout layout : ring.version().previousLayouts().layouts())
        fewest = Math.min(fewest, layout.members().size());
    return fewest;
  }

  /** The members of the known versions from an epoch on. */
  SortedSet<NodeId> membersSince(long epoch) {
    SortedSet<NodeId> nodes = new TreeSet<>();
    for (RingVersion version : byEpoch.tailMap(epoch, true).values())
      for (Member member : version.members()) nodes.add(member.id());
    return nodes;
  }

  /** Whether the history lacks a version after an epoch. */
  boolean hasGapAfter(long epoch) {
    return byEpoch.tailMap(epoch, false).size() < epoch() - epoch;
  }

  /** The name of a node for a message. */
  String nameOf(Digest node) {
    return membersSince(0).stream()
        .filter(each -> Digest.of(each).equals(node))
        .map(NodeId::value)
        .findFirst()
        .orElse("a former member");
  }
}
