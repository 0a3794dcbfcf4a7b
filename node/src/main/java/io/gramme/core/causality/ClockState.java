package io.gramme.core.causality;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * The relation between a node's time and the uptime of its process. All numbers are milliseconds.
 * An offset is a time since 1970 minus the uptime.
 *
 * @param offset offset of the node's time
 * @param wallOffset offset of the machine's clock at the last check
 * @param since uptime since which the machine's clock has not jumped
 * @param isProven whether the node's time is confirmed by more than the machine's clock, which may
 *     have been wrong at its start
 * @param isContradicted whether the clocks of most responding nodes show another time
 */
record ClockState(
    long offset, long wallOffset, long since, boolean isProven, boolean isContradicted) {

  /**
   * The largest change that counts as a correction of the machine's clock and is applied at once.
   */
  static final long MAX_STEP = 1_000;

  /**
   * The constants of the decision.
   *
   * @param maxDrift largest difference between the clocks of two nodes
   * @param jumpTimeout time after which a jump is accepted if no other node contradicts it
   */
  record Limits(long maxDrift, long jumpTimeout) {}

  /**
   * The difference between the machine's clock and the node's time; 0 if it is only a correction.
   */
  long jump(long wallOffsetNow) {
    long ahead = wallOffsetNow - offset;
    return Math.abs(ahead) > MAX_STEP ? ahead : 0;
  }

  /** Whether the machine's clock has not jumped since the last check. */
  boolean isUnchanged(long wallOffsetNow) {
    return Math.abs(wallOffsetNow - wallOffset) <= MAX_STEP;
  }

  /** The state after a sleep of the machine, during which the uptime did not advance. */
  ClockState slept(long millis) {
    return new ClockState(offset + millis, wallOffset + millis, since, isProven, isContradicted);
  }

  /**
   * The state after a comparison of all clocks.
   *
   * @param wallNow offset of the machine's clock
   * @param up uptime of the process
   * @param peers clocks of the nodes that responded recently
   */
  ClockState check(long wallNow, long up, List<PeerClock> peers, Limits limits) {
    Votes votes = new Votes(peers, limits.maxDrift());
    long from = isUnchanged(wallNow) ? since : up;
    boolean isAgainst = votes.areAgainst(PeerClock::wallOffsetMillis, wallNow);
    boolean isBelieved = up - from >= limits.jumpTimeout() && !isAgainst;
    long next = isBelieved ? wallNow : followed(wallNow, votes);
    return new ClockState(next, wallNow, from, isProven || isBelieved, isAgainst);
  }

  /** The time of most nodes. Without a majority, this node's time continues. */
  private long followed(long wallNow, Votes votes) {
    OptionalLong ring = votes.majority();
    if (ring.isPresent() && !votes.isNear(ring.getAsLong(), wallNow))
      return votes.isNear(ring.getAsLong(), offset) ? offset : ring.getAsLong();
    boolean isFollowed = jump(wallNow) == 0 || votes.areFor(PeerClock::steadyOffsetMillis, wallNow);
    return isFollowed ? wallNow : offset;
  }

  /** The clocks of the other nodes. */
  private record Votes(List<PeerClock> peers, long maxDrift) {

    boolean isNear(long one, long other) {
      return Math.abs(one - other) <= maxDrift;
    }

    private long near(ToLongFunction<PeerClock> offset, long wanted) {
      return peers.stream().filter(it -> isNear(offset.applyAsLong(it), wanted)).count();
    }

    boolean areFor(ToLongFunction<PeerClock> offset, long wanted) {
      return 2 * near(offset, wanted) > peers.size();
    }

    boolean areAgainst(ToLongFunction<PeerClock> offset, long wanted) {
      return 2 * near(offset, wanted) < peers.size();
    }

    /** The time of the other nodes that form a majority of all nodes, including this one. */
    OptionalLong majority() {
      if (peers.isEmpty()) return OptionalLong.empty();
      long[] all = peers.stream().mapToLong(PeerClock::steadyOffsetMillis).sorted().toArray();
      long median = all[all.length / 2];
      return 2 * near(PeerClock::steadyOffsetMillis, median) > peers.size() + 1
          ? OptionalLong.of(median)
          : OptionalLong.empty();
    }
  }
}
