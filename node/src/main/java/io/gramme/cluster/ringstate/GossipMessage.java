package io.gramme.cluster.ringstate;

import java.util.Optional;

/**
 * One message of an exchange in which two nodes synchronize their ring states (anti-entropy by push
 * and pull: Demers et al. 1987). The receiver merges the delta. If the states may still differ, it
 * replies with the parts that the sender lacks.
 *
 * @param digest of the sender's ring state
 * @param delta the parts that the receiver lacks, according to the sender; empty in the first
 *     message
 * @param turn the number of previous messages. {@link #MAX_TURNS} ends an exchange during which the
 *     states change
 */
public record GossipMessage(RingDigest digest, RingDelta delta, int turn) {

  static final int MAX_TURNS = 4;

  /** The first message, which only compares the states. */
  public static GossipMessage opening(RingState state) {
    return new GossipMessage(state.digest(), RingDelta.about(state.identity()), 0);
  }

  /** A message that sends a new change at once. */
  public static GossipMessage broadcast(RingState state, RingDelta delta) {
    return new GossipMessage(state.digest(), delta.with(state.identity()), 0);
  }

  /** Whether the sender can belong to the same ring. */
  public boolean isSameRing(RingState state) {
    return digest.isSameRing(state.digest());
  }

  /**
   * The reply to this message, or empty if none is necessary.
   *
   * @param state this node's state after the merge
   */
  public Optional<GossipMessage> reply(RingState state) {
    RingDigest now = state.digest();
    if (now.equals(digest) || !now.isSameRing(digest) || turn >= MAX_TURNS) return Optional.empty();
    return Optional.of(new GossipMessage(now, state.deltaFor(digest), turn + 1));
  }
}
