package io.gramme.repair.antientropy;

import io.gramme.repair.antientropy.SessionOutcome.Ending;

/**
 * The schedule and the last result of one pair of replicas. Only the {@link SessionScheduler} uses
 * it. A sequence number is the scheduler's logical time, which grows with each request and session.
 */
final class PairState {

  private static final int MAX_DOUBLINGS = 20;

  /** Neither a peer that comes and goes nor hints that never end may prevent a comparison. */
  static final int MAX_POSTPONEMENTS = 10;

  private final ReplicaPair pair;
  private int minReplicas;
  private boolean startsSessions;

  private boolean running;
  private long startedAt;
  private long comparedAt;
  private long requestedAt;
  private long returnedAt;
  private int postponements;

  private long dueMillis;
  private long notBeforeMillis;
  private int failures;
  private long lastEqualMillis = -1;
  private SessionOutcome last = SessionOutcome.NONE;

  PairState(ReplicaPair pair, long dueMillis) {
    this.pair = pair;
    this.dueMillis = dueMillis;
  }

  ReplicaPair pair() {
    return pair;
  }

  /** The minimum replica count of the keys for which both nodes are primaries. */
  int minReplicas() {
    return minReplicas;
  }

  /**
   * Sets the positions of both nodes in the preference list of the partition, from 0.
   *
   * @param startsSessions whether this node starts the regular sessions of the pair, and not the
   *     peer
   */
  void updateRanks(int here, int there, boolean startsSessions) {
    minReplicas = Math.max(here, there) + 1;
    this.startsSessions = startsSessions;
  }

  boolean startsSessions() {
    return startsSessions;
  }

  boolean isRunning() {
    return running;
  }

  /** Whether a requested comparison has not been done yet. */
  boolean isUrgent() {
    return requestedAt > comparedAt;
  }

  /** Whether a session that started after the sequence number has made both replicas equal. */
  boolean isComparedSince(long sequence) {
    return comparedAt > sequence;
  }

  void request(long sequence) {
    requestedAt = sequence;
  }

  /** Whether the peer has returned since the last comparison. */
  boolean hasPeerReturned() {
    return returnedAt > comparedAt;
  }

  void onPeerReturned(long sequence) {
    returnedAt = sequence;
  }

  /** Moves the next regular session to this time, unless it was postponed too often. */
  void postpone(long millis) {
    if (postponements == MAX_POSTPONEMENTS) return;
    postponements++;
    dueMillis = millis;
  }

  /** The peer is reachable again, so earlier failures do not delay the next session. */
  void resetBackoff() {
    failures = 0;
    notBeforeMillis = 0;
  }

  /** The earliest time of the next session. */
  long nextMillis() {
    return isUrgent() ? notBeforeMillis : Math.max(dueMillis, notBeforeMillis);
  }

  void start(long sequence) {
    running = true;
    startedAt = sequence;
  }

  /**
   * Records the end of a session.
   *
   * @param sequence the current sequence number
   * @param random a number from 0 to 1
   */
  void end(
      SessionOutcome outcome,
      SessionScheduler.Settings settings,
      long sequence,
      long nowMillis,
      double random) {
    running = false;
    last = outcome;
    if (outcome.isComplete()) {
      failures = 0;
      comparedAt = startedAt;
      lastEqualMillis = nowMillis;
      notBeforeMillis = 0;
      postponements = 0;
      if (!hasPeerReturned())
        dueMillis = nowMillis + (long) (settings.every().toMillis() * (0.75 + random / 2));
    } else if (outcome.ending() == Ending.KEY_LIMIT_REACHED) {
      failures = 0;
      notBeforeMillis = nowMillis;
      requestedAt = sequence;
    } else {
      notBeforeMillis = nowMillis + (long) (backoffMillis(settings) * (0.5 + random));
      if (returnedAt < startedAt) dueMillis = nowMillis;
      failures++;
    }
  }

  private long backoffMillis(SessionScheduler.Settings settings) {
    long backoff = settings.shortestBackoff().toMillis() << Math.min(failures, MAX_DOUBLINGS);
    return Math.min(backoff, settings.every().toMillis());
  }

  /**
   * Time at which a session last left both replicas equal; -1 if none has since the node started.
   */
  long lastEqualMillis() {
    return lastEqualMillis;
  }

  SessionOutcome last() {
    return last;
  }
}
