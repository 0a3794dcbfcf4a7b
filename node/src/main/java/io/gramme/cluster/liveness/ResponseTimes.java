package io.gramme.cluster.liveness;

import java.time.Duration;

/**
 * How fast one node responds to one kind of message. As in TCP, one message at a time is measured,
 * so the others cost nothing. All times are nanoseconds. Only {@link #awaits} is thread-safe.
 */
final class ResponseTimes {
  /** No message has this number. */
  static final long NONE = 0;

  /** The time for which one overdue message makes its node late. */
  private static final long PENALTY = Duration.ofSeconds(3).toNanos();

  private static final long MAX_PENALTY = 5 * PENALTY;

  /** A message without a response may be lost, so the next one is measured after this time. */
  private static final long MAX_WAIT = Duration.ofSeconds(2).toNanos();

  private static final double PEAK_HALF_LIFE = Duration.ofSeconds(2).toNanos();

  /** A pause or a start ends sooner, and needs no operator. */
  private static final long LASTING = Duration.ofSeconds(10).toNanos();

  private volatile long awaited = NONE;
  private long sentAt;

  /** The time from which the wait counts against the node. */
  private long owedSince;

  private boolean isAwaitedOverdue;
  private boolean hasSample;
  private long last;
  private long peak;
  private long peakAt;

  /** The longest response time since the last judgment; negative if there is none. */
  private long unjudged = -1;

  private int overdueInRow;
  private long lateSince;
  private long lateUntil;

  boolean awaits(long number) {
    return awaited == number;
  }

  void onSent(long number, long now) {
    awaited = number;
    sentAt = now;
    owedSince = now;
    isAwaitedOverdue = false;
  }

  /** Returns the response time of the awaited message. */
  long onResponse(long now) {
    awaited = NONE;
    hasSample = true;
    last = Math.min(MAX_WAIT, now - sentAt);
    if (!isAwaitedOverdue) unjudged = Math.max(unjudged, Math.min(last, now - owedSince));
    return last;
  }

  /**
   * The node that measures was stalled, so the response may wait in its own queues. The whole time
   * still shows the load, and so delays hedges.
   */
  void onOwnStall(long now) {
    owedSince = now;
  }

  /** The node is down. Its times say nothing about the load of the others, or its next start. */
  void onLost() {
    awaited = NONE;
    hasSample = false;
    last = 0;
    peak = 0;
    unjudged = -1;
    overdueInRow = 0;
  }

  /** The node starts or stops. Operators need no report of what it has missed before. */
  void onRestart(long now) {
    lateSince = now;
  }

  /** Penalties add up, so a node that keeps relapsing stays late for longer. */
  void onOverdue(long now) {
    if (!isLate(now)) lateSince = now;
    overdueInRow = (int) Math.min(overdueInRow + 1L, MAX_PENALTY / PENALTY);
    lateUntil = Math.min(Math.max(lateUntil, now) + overdueInRow * PENALTY, now + MAX_PENALTY);
  }

  /** Compares the new responses and the awaited one with a limit. Each message counts once. */
  void judge(long limit, long now) {
    peak = recent(now);
    peakAt = now;
    if (unjudged > limit) onOverdue(now);
    else if (unjudged >= 0) overdueInRow = 0;
    unjudged = -1;
    if (Math.min(waited(now), now - owedSince) > limit && !isAwaitedOverdue) {
      isAwaitedOverdue = true;
      onOverdue(now);
    }
    if (waited(now) == MAX_WAIT) onResponse(now);
  }

  boolean isKnown() {
    return hasSample || awaited != NONE;
  }

  /** The longest of the recent response times. It falls toward the last one. */
  long recent(long now) {
    long decayed = (long) (peak * Math.pow(0.5, (now - peakAt) / PEAK_HALF_LIFE));
    return Math.max(Math.max(decayed, waited(now)), Math.max(last, unjudged));
  }

  boolean isLate(long now) {
    return now < lateUntil;
  }

  /** Whether the node has been late for a while, and still has overdue messages. */
  boolean staysLate(long now) {
    return now - lateSince >= LASTING && lateUntil - now > 2 * PENALTY;
  }

  private long waited(long now) {
    return awaited == NONE ? 0 : Math.min(MAX_WAIT, now - sentAt);
  }
}
