package io.gramme.documents.overview;

import java.time.Duration;
import java.util.List;

/**
 * The transfer of one partition to one member.
 *
 * @param from the previous replicas; during the fetch, its source
 * @param to the receiver
 * @param stage the current step
 * @param bytes the size of the received records
 * @param bytesPerSecond the current rate; 0 without a fetch
 * @param lastError the message of the last failure; empty if there is none
 * @param failingSinceMillis the time since which the transfer fails, in milliseconds since 1970; 0
 *     if it does not
 */
public record Move(
    int partition,
    List<String> from,
    String to,
    String stage,
    long bytes,
    long bytesPerSecond,
    String lastError,
    long failingSinceMillis) {

  private static final Duration MIN_FAILURE = Duration.ofMinutes(1);

  public Move {
    from = List.copyOf(from);
  }

  /** Whether the transfer has failed for long enough to be a problem. */
  public boolean isFailingAt(long nowMillis) {
    return failingSinceMillis > 0 && nowMillis - failingSinceMillis >= MIN_FAILURE.toMillis();
  }
}
