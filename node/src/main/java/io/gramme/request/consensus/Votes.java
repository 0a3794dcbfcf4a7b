package io.gramme.request.consensus;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.request.consensus.Vote.Awaited;
import io.gramme.request.consensus.Vote.Denied;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The responses to one phase. A majority is a majority of each group of the replica set. Fallbacks
 * and learners take no part.
 *
 * @param required the fewest responses of a majority; 0 if its groups suffice
 * @param slots the state of each primary, in their order
 */
public record Votes(ReplicaSet replicas, int required, List<Vote> slots) {

  public Votes {
    slots = List.copyOf(slots);
  }

  /** No response yet. A primary that is neither reachable nor suspected is not asked. */
  static Votes begin(ReplicaSet replicas, int required, Reach reach) {
    List<Vote> slots = new ArrayList<>(replicas.primaries().size());
    for (NodeId primary : replicas.primaries()) {
      if (reach.contains(primary))
        slots.add(reach.isPrompt(primary) ? Awaited.REACHABLE : Awaited.LATE);
      else slots.add(reach.suspected().contains(primary) ? Awaited.SUSPECTED : Denied.DOWN);
    }
    return new Votes(replicas, required, slots);
  }

  /** No response yet to the next phase, which asks the same nodes. */
  Votes again() {
    List<Vote> next = new ArrayList<>(slots.size());
    for (Vote vote : slots)
      next.add(vote == Denied.DOWN || vote instanceof Awaited ? vote : Awaited.REACHABLE);
    return new Votes(replicas, required, next);
  }

  /** Counts the first response of a primary, and no other. */
  Votes with(NodeId from, Vote vote) {
    int slot = replicas.primaries().indexOf(from);
    if (slot < 0 || !(slots.get(slot) instanceof Awaited)) return this;
    List<Vote> next = new ArrayList<>(slots);
    next.set(slot, vote);
    return new Votes(replicas, required, next);
  }

  /** The primaries that have not responded. */
  List<NodeId> awaited() {
    List<NodeId> nodes = new ArrayList<>(slots.size());
    for (int slot = 0; slot < slots.size(); slot++)
      if (slots.get(slot) instanceof Awaited) nodes.add(replicas.primaries().get(slot));
    return nodes;
  }

  /** The records of all promises. */
  Siblings merged() {
    Siblings merged = Siblings.NONE;
    for (Vote vote : slots)
      if (vote instanceof Vote.Promised it) merged = merged.merge(it.siblings());
    return merged;
  }

  boolean has(Vote vote) {
    return slots.contains(vote);
  }

  boolean isGranted() {
    return hasMajority(Votes::grants);
  }

  boolean canBeGranted() {
    return hasMajority(vote -> !(vote instanceof Denied));
  }

  /**
   * Whether no majority is left, or only one with late or suspected replicas, which a higher ballot
   * avoids.
   */
  boolean hasFailed() {
    return !canBeGranted()
        || (has(Awaited.LATE) || has(Awaited.SUSPECTED))
            && !has(Awaited.REACHABLE)
            && has(Denied.OUTBID)
            && hasMajority(vote -> grants(vote) || vote == Denied.OUTBID);
  }

  /** Whether a full or failing disk has helped to prevent a majority. */
  boolean hasFailedOnDisks() {
    return has(Denied.DISK_FULL) || has(Denied.DISK_FAILED);
  }

  /** Whether a replica has rejected the phase for a reason that another attempt can remove. */
  boolean isOutdated() {
    return has(Denied.OUTBID) || has(Denied.RING_CHANGED);
  }

  /** Whether another attempt can succeed. With another ring, it may ask other nodes. */
  boolean isWorthRetry() {
    return has(Denied.RING_CHANGED)
        || hasMajority(vote ->
            grants(vote)
                || vote == Awaited.REACHABLE
                || vote == Awaited.LATE
                || vote == Denied.OUTBID);
  }

  boolean hasMajority(Predicate<Vote> counts) {
    for (Group group : replicas.groups()) {
      int count = 0;
      for (int slot : group.slots()) if (counts.test(slots.get(slot))) count++;
      if (2 * count <= group.size()) return false;
    }
    int count = 0;
    for (Vote vote : slots) if (counts.test(vote)) count++;
    return count >= required;
  }

  /** Why a phase has failed. Silent replicas are a reason only if they could have saved it. */
  String obstacles() {
    List<String> sentences = new ArrayList<>();
    for (int slot = 0; slot < slots.size(); slot++) {
      NodeId node = replicas.primaries().get(slot);
      if (slots.get(slot) instanceof Denied denied) sentences.add(node + " " + denied.text());
      else if (slots.get(slot) instanceof Awaited && canBeGranted())
        sentences.add(node + " does not respond");
    }
    if (required > slots.size() / 2 + 1)
      sentences.add("the quorums of the request need " + required);
    return String.join(", ", sentences);
  }

  private static boolean grants(Vote vote) {
    return vote instanceof Vote.Promised || vote instanceof Vote.Accepted;
  }
}
