package io.gramme.core.causality;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * What the clocks of the other members say about a time. The members that respond can cast doubt on
 * a time, but only a majority of all members confirms one: the machines of a zone can share a wrong
 * time. All times are offsets, as in {@link ClockState}.
 *
 * @param peers clocks of the other members that have responded recently
 * @param members number of the members, with this node and the silent ones
 * @param maxDrift largest difference between two clocks that agree, in milliseconds
 */
record ClockVotes(List<PeerClock> peers, int members, long maxDrift) {

  /** The same votes, with a tolerance of at least this size. */
  ClockVotes tolerating(long millis) {
    return new ClockVotes(peers, members, Math.max(millis, maxDrift));
  }

  boolean isNear(long one, long other) {
    return Math.abs(one - other) <= maxDrift;
  }

  /** Whether this node and those that respond are a majority. */
  boolean includeMajority() {
    return isMajority(peers.size() + 1L);
  }

  /** Whether this node or one that responds must have the right time. */
  boolean includeRightTime() {
    return includeMajority() || peers.stream().anyMatch(PeerClock::isConfirmed);
  }

  /** Whether this node and the peers with the same time are a majority of the members. */
  boolean confirm(ToLongFunction<PeerClock> offset, long wanted) {
    return isMajority(near(offset, wanted) + 1);
  }

  /** Whether a peer has this time, and a majority has confirmed it there. */
  boolean haveWitnessFor(long offset) {
    return peers.stream()
        .anyMatch(it -> it.isConfirmed() && isNear(it.steadyOffsetMillis(), offset));
  }

  /** Whether most peers that respond have this time. */
  boolean areFor(ToLongFunction<PeerClock> offset, long wanted) {
    return 2 * near(offset, wanted) > peers.size();
  }

  /** Whether most peers that respond have another time. */
  boolean areAgainst(ToLongFunction<PeerClock> offset, long wanted) {
    return 2 * near(offset, wanted) < peers.size();
  }

  boolean haveLaterThan(long offset) {
    return peers.stream().anyMatch(it -> it.steadyOffsetMillis() - offset > maxDrift);
  }

  OptionalLong earliest() {
    return peers.stream().mapToLong(PeerClock::steadyOffsetMillis).min();
  }

  /** The time of peers that are a majority of the members without this node. */
  OptionalLong majority() {
    if (peers.isEmpty()) return OptionalLong.empty();
    long[] all = peers.stream().mapToLong(PeerClock::steadyOffsetMillis).sorted().toArray();
    long median = all[all.length / 2];
    return isMajority(near(PeerClock::steadyOffsetMillis, median))
        ? OptionalLong.of(median)
        : OptionalLong.empty();
  }

  private boolean isMajority(long count) {
    return 2 * count > members;
  }

  private long near(ToLongFunction<PeerClock> offset, long wanted) {
    return peers.stream().filter(it -> isNear(offset.applyAsLong(it), wanted)).count();
  }
}
