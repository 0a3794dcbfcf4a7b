package io.gramme.request.coordination.running;

import java.time.Duration;

/**
 * The time limits of one request.
 *
 * @param timeout time until the client receives a response
 * @param replicaTimeout time after which the next node is asked; at least one millisecond
 * @param deadlineMillis deadline for the replicas, in milliseconds since 1970
 */
record RequestTimeouts(Duration timeout, Duration replicaTimeout, long deadlineMillis) {

  private static final long MIN_FORWARDED_MILLIS = 1_000;
  private static final long MAX_FORWARDED_MILLIS = 600_000;

  /** The replica timeout is at most this fraction of the time that the request has. */
  private static final int TIMEOUT_DIVISOR = 4;

  RequestTimeouts {
    if (replicaTimeout.toMillis() < 1) replicaTimeout = Duration.ofMillis(1);
  }

  /**
   * The limits of a request that a client sends now.
   *
   * @param usual replica timeout of a request that has enough time
   */
  static RequestTimeouts ofClient(Duration timeout, Duration usual, long nowMillis) {
    return new RequestTimeouts(timeout, within(timeout, usual), nowMillis + timeout.toMillis());
  }

  /**
   * The limits of a forwarded write. The clocks of both nodes may differ, so the time until the
   * deadline is limited: the sender enforces its own deadline, and this node only has to release
   * the request. The replica timeout is halved, so that fallbacks answer before the sender's own
   * timeout for this node passes.
   *
   * @param usual replica timeout of a request that has enough time
   */
  static RequestTimeouts ofForwarded(long deadlineMillis, Duration usual, long nowMillis) {
    long leftMillis = Math.min(deadlineMillis - nowMillis, MAX_FORWARDED_MILLIS);
    Duration timeout = Duration.ofMillis(Math.max(MIN_FORWARDED_MILLIS, leftMillis));
    return new RequestTimeouts(timeout, within(timeout, usual).dividedBy(2), deadlineMillis);
  }

  private static Duration within(Duration timeout, Duration usual) {
    Duration limit = Duration.ofMillis(timeout.toMillis() / TIMEOUT_DIVISOR);
    return limit.compareTo(usual) < 0 ? limit : usual;
  }
}
