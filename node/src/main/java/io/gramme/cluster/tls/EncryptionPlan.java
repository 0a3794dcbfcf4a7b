package io.gramme.cluster.tls;

import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * Selects the peers whose open connections change to TLS, one after the other. Handshakes with all
 * peers at once would delay heartbeats on a busy node.
 *
 * @param started the peers whose turn has come
 * @param last the last of them; empty before the first one
 * @param startMillis the time at which its turn came
 * @param reachableMillis the time since when it is reachable
 */
record EncryptionPlan(Set<String> started, String last, long startMillis, long reachableMillis) {

  static final EncryptionPlan NONE = new EncryptionPlan(Set.of(), "", 0, 0);

  /** The time for which a peer must be reachable before the next one follows. */
  private static final long PAUSE_MILLIS = 5_000;

  /** The longest wait for a peer that stays unreachable. */
  private static final long MAX_WAIT_MILLIS = 60_000;

  EncryptionPlan {
    started = Set.copyOf(started);
  }

  /**
   * Continues the plan.
   *
   * @param plain the peers with open plain connections
   * @param isReachable whether a peer can be reached; true for one that is not a peer any more
   */
  EncryptionPlan next(SortedSet<String> plain, Predicate<String> isReachable, long nowMillis) {
    boolean mustWait = !last.isEmpty() && nowMillis - startMillis < MAX_WAIT_MILLIS;
    if (mustWait && !isReachable.test(last))
      return new EncryptionPlan(started, last, startMillis, nowMillis);
    if (mustWait && nowMillis - reachableMillis < PAUSE_MILLIS) return this;
    return plain.stream()
        .filter(peer -> !started.contains(peer))
        .findFirst()
        .map(peer -> {
          Set<String> more = new HashSet<>(started);
          more.add(peer);
          return new EncryptionPlan(more, peer, nowMillis, nowMillis);
        })
        .orElse(this);
  }
}
