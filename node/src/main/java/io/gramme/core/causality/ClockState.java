package io.gramme.core.causality;

import java.util.OptionalLong;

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

  /** What speaks for the time of a node. */
  enum Support {
    /** Nothing but the clock of a machine, which may have been wrong at its start. */
    NONE,
    /** The same, but the node has no data yet and has met no member. */
    NEW,
    /** The node has used the time without opposition. */
    OWN,
    /** A majority has had the same time, here or at a peer, and it has not stepped since. */
    PEERS
  }

  /** What the other members say about the time of a node. */
  enum Verdict {
    /** Too few members have responded with this time recently. */
    UNCONFIRMED,
    /** A majority of the members has this time. */
    CONFIRMED,
    /** Most responding members use another time, which may be the right one. */
    OPPOSED
  }

  /** The state before the first comparison. */
  static ClockState start(
      long offset, long wallOffset, long up, boolean isProven, Support support) {
    return new ClockState(
        offset, wallOffset, up, isProven, false, support, Verdict.UNCONFIRMED, offset);
  }

  /** The state with another earliest time, which holds until a majority responds. */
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
   * @param jumpTimeout time after which a jump is accepted if most members have it
   */
  ClockState check(long wallNow, long up, ClockVotes votes, long jumpTimeout) {
    boolean isAgainst = votes.areAgainst(PeerClock::wallOffsetMillis, wallNow);
    long from = isUnchanged(wallNow) && !isAgainst ? since : up;
    boolean hasLasted = up - from >= jumpTimeout;
    // The silence of the other members confirms nothing.
    boolean isBelieved = hasLasted && votes.confirm(PeerClock::wallOffsetMillis, wallNow);
    // Of two times without any support, the earlier one ends nothing too early, and the one that
    // has lasted is more probable.
    boolean isCorrected =
        support == Support.NONE
            && (votes.peers().isEmpty() || !votes.includeMajority())
            && (hasLasted || !isProven && wallNow < offset);
    long next = isBelieved || isCorrected ? wallNow : followed(wallNow, votes);
    boolean isOwn =
        support == Support.NONE || support == Support.NEW ? isBelieved : jump(next) != 0;
    return new ClockState(
            next,
            wallNow,
            from,
            isProven || isBelieved,
            isAgainst,
            isOwn ? Support.OWN : support,
            verdict,
            earliestOffset)
        .judged(votes);
  }

  /** Whether the time may be wrong, in a ring of several members. */
  boolean isDisputed() {
    return verdict == Verdict.OPPOSED || support == Support.NONE;
  }

  /** The state with the verdict of the other members on the same time. */
  ClockState judged(ClockVotes votes) {
    ClockState next =
        votes.peers().isEmpty()
            ? with(support, Verdict.UNCONFIRMED)
            : judgedByPeers(votes.tolerating(MAX_STEP));
    if (!next.isDisputed()) return next.notBefore(offset);
    // All clocks of a minority can be ahead.
    return votes.includeRightTime()
        ? next.notBefore(votes.earliest().orElse(earliestOffset))
        : next;
  }

  /**
   * A time that a majority has confirmed holds against slower ones. It does not against faster
   * ones: a frozen machine counts too little time.
   */
  private ClockState judgedByPeers(ClockVotes votes) {
    if (votes.confirm(PeerClock::steadyOffsetMillis, offset))
      return with(Support.PEERS, Verdict.CONFIRMED);
    if (votes.areAgainst(PeerClock::steadyOffsetMillis, offset))
      return support == Support.PEERS
          ? with(support, votes.haveLaterThan(offset) ? Verdict.OPPOSED : Verdict.UNCONFIRMED)
          : with(Support.NONE, Verdict.OPPOSED);
    if (votes.haveWitnessFor(offset)) return with(Support.PEERS, Verdict.UNCONFIRMED);
    return with(support == Support.NEW ? Support.NONE : support, Verdict.UNCONFIRMED);
  }

  private ClockState with(Support next, Verdict now) {
    return new ClockState(
        offset, wallOffset, since, isProven, isContradicted, next, now, earliestOffset);
  }

  /** The time of most members. Without a majority, this node's time continues. */
  private long followed(long wallNow, ClockVotes votes) {
    OptionalLong ring = votes.majority();
    if (ring.isPresent() && !votes.isNear(ring.getAsLong(), wallNow))
      return votes.isNear(ring.getAsLong(), offset) ? offset : ring.getAsLong();
    boolean isShared =
        votes.areFor(PeerClock::steadyOffsetMillis, wallNow)
            && votes.confirm(PeerClock::steadyOffsetMillis, wallNow);
    return jump(wallNow) == 0 || isShared ? wallNow : offset;
  }
}
