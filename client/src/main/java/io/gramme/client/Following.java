package io.gramme.client;

import java.time.Duration;
import java.util.Iterator;
import java.util.function.Supplier;

/** One call of {@link Bucket#follow}. It holds one page of keys or changes. */
final class Following<T> {

  private static final int PAGE_SIZE = 500;

  /** Ends the call, also from within the list of keys. */
  private static final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final OperationRunner runner;
  private final WaitingOperations<T> feed;
  private final BucketOperations<T> majorities;
  private final Follower<T> follower;

  Following(OperationRunner runner, WaitingOperations<T> feed, Follower<T> follower) {
    this.runner = runner;
    this.feed = feed;
    this.majorities = feed.bucket().with(feed.options().readingMajorities());
    this.follower = follower;
  }

  void run(String stored) {
    try {
      String cursor = stored.isEmpty() ? begin() : stored;
      while (true) cursor = next(cursor);
    } catch (StoppedException e) {
      // The follower or an interrupt has asked for the end.
    }
  }

  /** Passes on one page, and returns the next cursor. */
  private String next(String cursor) {
    Changes<T> page;
    try {
      page = retried(() -> feed.changes(cursor, PAGE_SIZE, WaitingOperations.STEP));
    } catch (MissingChangesException e) {
      pauseAfter(e, 0);
      return begin();
    }
    page.changes().forEach(follower::apply);
    follower.commit(page.cursor());
    return page.cursor();
  }

  /**
   * Passes on all keys. The cursor is older than the list, so the feed has each write that the list
   * misses. Unlike a list of keys, the query reads a majority of each partition or fails.
   */
  private String begin() {
    String cursor = retried(() -> feed.changes("", 1, Duration.ZERO)).cursor();
    MatchSequence.Pages pages =
        (max, from) -> retried(() -> majorities.listings().query(Query.allKeys(), max, from));
    Iterator<Match> keys = MatchSequence.stream(pages).iterator();
    // The mirror stays until the ring has shown that it can list the keys for this user.
    boolean hasKey = keys.hasNext();
    follower.beginAgain();
    for (; hasKey; hasKey = keys.hasNext()) apply(keys.next().key());
    follower.commit(cursor);
    return cursor;
  }

  private void apply(Name key) {
    Response read = retried(() -> majorities.read(key));
    EncodedValues stored = EncodedValues.of(read);
    if (!stored.values().isEmpty())
      follower.apply(new Change<>(key, false, () -> majorities.found(stored, read.revision())));
  }

  /** Repeats an operation until it succeeds, or fails for a lasting reason. */
  private <R> R retried(Supplier<R> operation) {
    for (int failures = 0; ; failures++) {
      requireRunning();
      try {
        return runner.now(operation);
      } catch (UnavailableException | BusyClientException e) {
        pauseAfter(e, failures);
      }
    }
  }

  private void pauseAfter(GrammeException failure, int earlierFailures) {
    requireRunning();
    follower.onRetry(failure);
    try {
      feed.requests().backOff(earlierFailures);
    } catch (UnavailableException interrupted) {
      throw new StoppedException();
    }
  }

  private void requireRunning() {
    if (Thread.currentThread().isInterrupted() || follower.isStopped())
      throw new StoppedException();
  }
}
