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
 * @param since uptime since which the machine's clock has neither jumped nor been contradicted
 * @param isProven whether the node's time is confirmed by more than the machine's clock, which may
 *     have been wrong at its start
 * @param isContradicted whether the clocks of most responding nodes show another time
 * @param support what speaks for the node's time
 * @param verdict what the nodes that have responded recently say about the node's time
 * @param earliestOffset offset of the earliest time that may be right, apart from the node's own
 */
record ClockState(
    long offset,
    long wallOffset,
    long since,
    boolean isProven,
    boolean isContradicted,
    Support support,
    Verdict verdict,
    long earliestOffset) {

  /**
   * The largest change that counts as a correction of the machine's clock and is applied at once.
   */
  static final long MAX_STEP = 1_000;

  /**
   * The constants of the decision.
   *
   * @param maxDrift largest difference between the clocks of two nodes
   * @param jumpTimeout time after which a jump is accepted if most clocks do not contradict it
   */
  record Limits(long maxDrift, long jumpTimeout) {}

  /** What speaks for the time of a node. */
  enum Support {
    /** Nothing but the clock of a machine, which may have been wrong at its start. */
    NONE,
    /** The node has used the time without opposition, or has no data yet. */
    OWN,
    /** Other nodes have had the same time, and it has not stepped since. */
    PEERS
  }

  /** What the other nodes say about the time of a node. */
  enum Verdict {
    /** No node has responded recently. */
    ALONE,
    ACCEPTED,
    /** Most responding nodes use another time, which may be the right one. */
    OPPOSED
  }

  /** The state before the first comparison. */
  static ClockState start(
      long offset, long wallOffset, long up, boolean isProven, Support support) {
    return new ClockState(offset, wallOffset, up, isProven, false, support, Verdict.ALONE, offset);
  }

  /** The state with another earliest time, which holds until a peer responds. */
  ClockState notBefore(long earliest) {
    return new ClockState(
        offset, wallOffset, since, isProven, isContradicted, support, verdict, earliest);
  }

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
    return new ClockState(
        offset + millis,
        wallOffset + millis,
        since,
        isProven,
        isContradicted,
        support,
        verdict,
        earliestOffset + millis);
  }

  /**
   * The state after a comparison of all clocks.
   *
   * @param wallNow offset of the machine's clock
   * @param up uptime of the process
   * @param peers clocks of the nodes that responded recently
   * @param isOnlyMember whether the ring has no other member that could confirm a clock
   */
  ClockState check(
      long wallNow, long up, List<PeerClock> peers, boolean isOnlyMember, Limits limits) {
    Votes votes = new Votes(peers, limits.maxDrift());
    boolean isAgainst = votes.areAgainst(PeerClock::wallOffsetMillis, wallNow);
    long from = isUnchanged(wallNow) && !isAgainst ? since : up;
    boolean hasLasted = up - from >= limits.jumpTimeout();
    // The silence of the other members confirms nothing.
    boolean isBelieved = hasLasted && (isOnlyMember || !peers.isEmpty());
    // Of two times without any support, the earlier one ends nothing too early, and the one that
    // has lasted is more probable.
    boolean isCorrected =
        support == Support.NONE && peers.isEmpty() && (hasLasted || !isProven && wallNow < offset);
    long next = isBelieved || isCorrected ? wallNow : followed(wallNow, votes);
    boolean isOwn = support == Support.NONE ? isBelieved : jump(next) != 0;
    return new ClockState(
            next,
            wallNow,
            from,
            isProven || isBelieved,
            isAgainst,
            isOwn ? Support.OWN : support,
            verdict,
            earliestOffset)
        .judged(peers, limits);
  }

  /**
   * The state with the verdict of the other nodes on the same time. A time that peers have
   * confirmed holds against slower ones. It does not against faster ones: a frozen machine counts
   * too little time.
   */
  ClockState judged(List<PeerClock> peers, Limits limits) {
    if (peers.isEmpty()) return with(support, Verdict.ALONE);
    Votes votes = new Votes(peers, Math.max(MAX_STEP, limits.maxDrift()));
    return judged(votes).notBefore(votes.earliest());
  }

  private ClockState judged(Votes votes) {
    if (!votes.areAgainst(PeerClock::steadyOffsetMillis, offset))
      return with(Support.PEERS, Verdict.ACCEPTED);
    return support == Support.PEERS
        ? with(support, votes.hasLaterThan(offset) ? Verdict.OPPOSED : Verdict.ACCEPTED)
        : with(Support.NONE, Verdict.OPPOSED);
  }

  private ClockState with(Support next, Verdict now) {
    return new ClockState(
        offset, wallOffset, since, isProven, isContradicted, next, now, earliestOffset);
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

    long earliest() {
      return peers.stream().mapToLong(PeerClock::steadyOffsetMillis).min().orElseThrow();
    }

    boolean hasLaterThan(long offset) {
      return peers.stream().anyMatch(it -> it.steadyOffsetMillis() - offset > maxDrift);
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
