package io.gramme.request.consensus;

import java.time.Duration;

/**
 * The limits of the requests for consensus rounds.
 *
 * @param phase time after which no response to a phase counts. A replica that has lost its votes
 *     waits longer than this before it enrols
 * @param request longest time of a request, whatever its timeout. It is far below the time until a
 *     tombstone is reaped, so a request can see what has followed its own proposal
 * @param grace time for which a round waits for what it can do without: a further replica that may
 *     save a write, the confirmation of a forwarded write, or the responses to its rivals
 * @param attempts number of times that a round sends {@code Prepare}, at most 1,000
 * @param waitingPerKey number of requests that wait for one key
 * @param waiting number of requests that wait for all keys
 * @param waitingBytes size of the values of these requests
 */
public record ConsensusLimits(
    Duration phase,
    Duration request,
    Duration grace,
    int attempts,
    int waitingPerKey,
    int waiting,
    long waitingBytes) {

  /** The limits of a node. */
  public static final ConsensusLimits DEFAULT =
      new ConsensusLimits(
          Duration.ofSeconds(3),
          Duration.ofSeconds(10),
          Duration.ofMillis(100),
          12,
          256,
          1_000,
          32 << 20);

  /** Each attempt has two phases, and a request number has room for the number of each. */
  private static final int MAX_ATTEMPTS = 1_000;

  public ConsensusLimits {
    if (attempts < 1 || attempts > MAX_ATTEMPTS)
      throw new IllegalArgumentException(attempts + " attempts");
  }
}
