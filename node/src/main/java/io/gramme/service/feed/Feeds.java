package io.gramme.service.feed;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Returns the change feeds of buckets in pages.
 *
 * <p>Thread-safe. A page never waits for a change: a port that waits requests another page from the
 * cursor of the empty one. Pages are foreground work. Every stage completes normally, at the latest
 * shortly after the timeout.
 */
public interface Feeds {

  /** The maximum number of keys in a page. */
  int MAX_KEYS = 1_000;

  /** A page ends with the key with which its values reach this size, 4 MiB. */
  long MAX_VALUE_BYTES = 4 << 20;

  /** Reads a page. */
  CompletionStage<Outcome> page(PageRequest request);

  /**
   * Adds a listener for signs that a feed has a change. Not each change has a sign.
   *
   * @return removes the listener
   */
  default Runnable whenChanged(Bucket bucket, Runnable listener) {
    return () -> {};
  }

  /**
   * The request for a page.
   *
   * @param cursor the text that a client has sent, unchecked; empty for a cursor for "now"
   * @param max maximum number of keys, 1 to {@link #MAX_KEYS}
   */
  record PageRequest(Bucket bucket, Optional<String> cursor, int max, Duration timeout) {

    public PageRequest {
      if (max < 1 || max > MAX_KEYS)
        throw new IllegalArgumentException(max + " keys; a page has 1 to " + MAX_KEYS);
    }

    /** The request for the page after this one. */
    public PageRequest after(Page page) {
      return new PageRequest(bucket, Optional.of(page.cursor().text()), max, timeout);
    }
  }

  /**
   * The state of a key that has changed, as a GET returns it.
   *
   * @param found its versions, possibly only tombstones; empty if they were reaped
   */
  record Change(Blob key, Optional<ReadOutcome.Found> found) {

    /** Whether the key has no value. */
    public boolean isDeleted() {
      return found.map(it -> it.siblings().isDeleted()).orElse(true);
    }
  }

  /** The result of a request for a page. */
  sealed interface Outcome {}

  /**
   * The next changes, each key once.
   *
   * @param cursor start of the next page
   * @param isComplete whether the page has reached the end of every member's log
   */
  record Page(List<Change> changes, Cursor cursor, boolean isComplete) implements Outcome {
    public Page {
      changes = List.copyOf(changes);
    }
  }

  /** The cursor is damaged, or belongs to another bucket or ring. */
  record InvalidCursor(String why) implements Outcome {}

  /** The bucket has no feed. */
  record NoFeed() implements Outcome {}

  /**
   * Changes may be missing, so the consumer must resynchronize.
   *
   * @param why the cause as a sentence for the client
   */
  record Gone(Cause cause, String why) implements Outcome {

    /** The reasons why a feed cannot continue. */
    public enum Cause {
      TRIMMED,
      LOST_LOGS,
      RING_HISTORY,
      TURNED_OFF
    }
  }

  /**
   * The feed cannot continue before a key is readable. The client retries with the same cursor.
   *
   * @param why the refusal of the read
   */
  record Unreadable(Blob key, Refusal why) implements Outcome {}

  /** The request failed. The client retries with the same cursor. */
  record Refused(Refusal why) implements Outcome {}
}
