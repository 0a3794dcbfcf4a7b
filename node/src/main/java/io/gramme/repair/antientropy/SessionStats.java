package io.gramme.repair.antientropy;

import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.replica.vnode.protocol.TreeProtocol.Roots;
import java.util.SortedMap;

/**
 * The counters of a session.
 *
 * @param equalAtStart whether no difference was found yet
 * @param maxReplicas largest replica count of the keys on both sides
 * @param compared keys fetched from both sides
 * @param sent keys that the peer has merged
 * @param received keys that this node's replica has merged
 * @param bytesSent of records sent to the peer
 * @param bytesReceived of records fetched from the peer
 * @param damaged keys that one side could not read
 */
record SessionStats(
    boolean equalAtStart,
    int maxReplicas,
    long compared,
    long sent,
    long received,
    long bytesSent,
    long bytesReceived,
    long damaged) {

  static final SessionStats EMPTY = new SessionStats(true, 0, 0, 0, 0, 0, 0, 0);

  SessionStats withRoots(Roots here, Roots there) {
    int maxReplicas = Math.max(largest(here.roots()), largest(there.roots()));
    return new SessionStats(
        equalAtStart, maxReplicas, compared, sent, received, bytesSent, bytesReceived, damaged);
  }

  SessionStats withDifference() {
    return new SessionStats(
        false, maxReplicas, compared, sent, received, bytesSent, bytesReceived, damaged);
  }

  SessionStats compared(long bytesFromPeer) {
    return new SessionStats(
        equalAtStart,
        maxReplicas,
        compared + 1,
        sent,
        received,
        bytesSent,
        bytesReceived + bytesFromPeer,
        damaged);
  }

  SessionStats withMerged(Side side, long bytes) {
    boolean isSent = side == Side.THERE;
    return new SessionStats(
        equalAtStart,
        maxReplicas,
        compared,
        sent + (isSent ? 1 : 0),
        received + (isSent ? 0 : 1),
        bytesSent + (isSent ? bytes : 0),
        bytesReceived,
        damaged);
  }

  SessionStats withDamaged() {
    return new SessionStats(
        equalAtStart, maxReplicas, compared, sent, received, bytesSent, bytesReceived, damaged + 1);
  }

  /** The outcome of a session that has compared everything. */
  SessionOutcome finalOutcome(long questions) {
    return outcome(damaged == 0 ? Ending.COMPLETE : Ending.DAMAGED, questions);
  }

  SessionOutcome outcome(Ending ending, long questions) {
    return new SessionOutcome(
        ending,
        equalAtStart && ending == Ending.COMPLETE,
        maxReplicas,
        questions,
        compared,
        sent,
        received,
        bytesSent,
        bytesReceived);
  }

  private static int largest(SortedMap<Integer, Long> roots) {
    return roots.isEmpty() ? 0 : roots.lastKey();
  }
}
