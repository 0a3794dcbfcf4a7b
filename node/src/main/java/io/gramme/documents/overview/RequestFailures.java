package io.gramme.documents.overview;

import java.time.Duration;

/**
 * The requests that failed at a member in the last minute.
 *
 * @param requests the number of all requests
 * @param seconds the number of seconds with a failure
 * @param lastAgeMillis the time since the last failure
 * @param cause the most frequent cause at that time; a later version can have further ones
 * @param bucket the bucket of the last failure with this cause; empty if it is unknown
 */
public record RequestFailures(
    long failed, long requests, int seconds, long lastAgeMillis, String cause, String bucket) {

  /** The time after the last failure at which the problem ends. */
  private static final Duration QUIET = Duration.ofSeconds(15);

  /** Fewer failures in a minute are no problem. */
  private static final int MIN_FAILED = 3;

  /** A small share is a problem if it lasts: all requests for one bucket can fail. */
  private static final int MIN_SECONDS = 5;

  private static final int PERCENT = 100;

  /** Whether the failures repeat, and have not ended. */
  public boolean isProblem() {
    return failed >= MIN_FAILED
        && lastAgeMillis < QUIET.toMillis()
        && (isFrequent() || seconds >= MIN_SECONDS);
  }

  /** Whether at least one request in a hundred fails. */
  public boolean isFrequent() {
    return failed * PERCENT >= requests;
  }
}
