package io.gramme.repair.antientropy;

import io.gramme.documents.AntiEntropyStatus.Totals;

/**
 * The result and the cost of a session.
 *
 * @param ending reason of the end
 * @param equalAtStart whether the replicas were equal from the start
 * @param maxReplicas largest replica count of the keys on both sides, 0 without keys
 * @param questions number of questions to both sides
 * @param keysCompared fetched from both sides
 * @param keysSent keys that the peer has merged
 * @param keysReceived keys that this node's replica has merged
 * @param bytesSent of the records sent to the peer
 * @param bytesReceived of the records fetched from the peer
 */
public record SessionOutcome(
    Ending ending,
    boolean equalAtStart,
    int maxReplicas,
    long questions,
    long keysCompared,
    long keysSent,
    long keysReceived,
    long bytesSent,
    long bytesReceived) {

  /** The outcome before the first session. */
  public static final SessionOutcome NONE = SessionStats.EMPTY.outcome(Ending.NONE, 0);

  /** The reason for the end of a session. */
  public enum Ending {
    /** No session has ended yet. */
    NONE,
    /** Both replicas are equal. */
    COMPLETE,
    /** One side cannot read some records. All other records are equal. */
    DAMAGED,
    /** The session has compared its maximum number of keys. Another session continues later. */
    KEY_LIMIT_REACHED,
    /** A replica rejected a request. */
    REFUSED,
    /** A replica did not reply to repeated requests. */
    NO_ANSWER,
    /** Admission control granted no slice in time. */
    NO_SLICE,
    /** The peer became unreachable. */
    PEER_LOST
  }

  /** Whether the session left both replicas equal. */
  public boolean isComplete() {
    return ending == Ending.COMPLETE;
  }

  /** The share of this session in the sums over all sessions. */
  Totals totals() {
    return new Totals(
        1, isComplete() ? 1 : 0, keysCompared, keysSent, keysReceived, bytesSent, bytesReceived);
  }
}
