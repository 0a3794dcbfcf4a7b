package io.gramme.storage.records;

import io.gramme.core.causality.NodeTime;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/**
 * Decides which change log is the current one of a bucket, and when it ends. One lock orders the
 * changes of feeds and heads, and the taking of positions. No caller holds it while it scans or
 * submits a record. Methods that use a head throw like {@link LogHeads#open}. Thread-safe.
 */
final class CurrentLogs {

  /** The positions that one write has taken in a log. */
  record Place(LogKeys keys, LogPosition first) {}

  /**
   * The arguments of the latest {@link #follow}.
   *
   * @param sinceMillis the time of the first call
   */
  record Feeds(Predicate<Bucket> hasFeed, NodeTime time, long sinceMillis) {}

  private static final Feeds UNKNOWN = new Feeds(bucket -> false, () -> 0, 0);

  private final LogHeads heads;
  private final LogCounters counters;
  private final DamageReporter damage;
  private final LongAdder trimmed = new LongAdder();
  private volatile Feeds feeds = UNKNOWN;
  private volatile boolean mayHaveStaleHeads;
  private volatile long upkeepRequests;

  CurrentLogs(LogHeads heads, LogCounters counters, DamageReporter damage) {
    this.heads = heads;
    this.counters = counters;
    this.damage = damage;
  }

  synchronized void follow(Predicate<Bucket> hasFeed, NodeTime time) {
    long sinceMillis = isFollowing() ? feeds.sinceMillis() : time.getAsLong();
    // A write reads these two fields in the other order.
    mayHaveStaleHeads = true;
    feeds = new Feeds(hasFeed, time, sinceMillis);
    upkeepRequests++;
    for (Bucket bucket : heads.inMemory(hasFeed.negate())) {
      try {
        heads.delete(bucket);
      } catch (LogWrite.Rejected e) {
        // The next write of the bucket, or the upkeep, deletes the head.
      }
    }
  }

  /** Takes positions, which the caller closes; empty if the bucket has no feed. */
  synchronized Optional<Place> take(Bucket bucket, int count) {
    if (!hasFeed(bucket)) return Optional.empty();
    LogHeads.Log log = heads.open(bucket, counters.last());
    LogPosition first = counters.take(log.head.id(), count);
    log.last = counters.last();
    return Optional.of(new Place(log.head.keys(), first));
  }

  /** Begins a read as in {@link ChangeLogs#read}; empty if the bucket has no feed. */
  synchronized Optional<LogRead> beginRead(Bucket bucket, long id, LogPosition after) {
    if (!hasFeed(bucket)) return Optional.empty();
    LogHeads.Log log = heads.open(bucket, counters.last());
    boolean isOther = id != LogPage.NO_LOG && id != log.head.id();
    if (isOther && log.head.refill() == LogHead.Refill.NOT_REQUESTED) {
      heads.replace(bucket, log.head.withRefill(LogHead.Refill.REQUESTED), List.of(), 0);
      upkeepRequests++;
    }
    LogPosition end = counters.end();
    boolean isContinued =
        id == log.head.id() && heads.starts().contains(after) && !end.isBefore(after);
    return Optional.of(
        new LogRead(
            log,
            log.head,
            isContinued,
            isContinued ? after : LogPosition.BEGINNING,
            log.last,
            end));
  }

  /** Ends the log of a bucket. If the writer rejects that, all logs end. */
  synchronized void end(Bucket bucket) {
    upkeepRequests++;
    try {
      heads.delete(bucket);
    } catch (LogWrite.Rejected e) {
      endAll();
    }
  }

  void endAll() {
    try {
      damage.reportIncompleteLog();
    } catch (StorageFailedException e) {
      damage.reportDamage(new StoreDamagedException("a change log has a gap: " + e.getMessage()));
    }
  }

  void onDamage(Bucket bucket, StoreDamagedException found) {
    damage.reportDamage(
        new StoreDamagedException(
            "the change log of %s/%s: %s"
                .formatted(bucket.type(), bucket.name().text(), found.getMessage()),
            found));
    end(bucket);
  }

  /** The head of a log; empty if the log has ended. */
  synchronized Optional<LogHead> head(Bucket bucket, long id) {
    return hasFeed(bucket)
        ? heads.current(bucket).filter(head -> head.id() == id)
        : Optional.empty();
  }

  /** Deletes the first entries of a log, up to a position, unless the log has ended. */
  synchronized void trim(
      Bucket bucket, long id, LogPosition until, List<EntryChange> deletes, long freedBytes) {
    Optional<LogHead> head = head(bucket, id);
    if (head.isEmpty()) return;
    heads.replace(bucket, head.get().withTrimmed(until), deletes, freedBytes);
    trimmed.add(deletes.size());
  }

  synchronized void onRefilled(Bucket bucket, long id) {
    head(bucket, id)
        .ifPresent(
            head -> heads.replace(bucket, head.withRefill(LogHead.Refill.DONE), List.of(), 0));
  }

  /**
   * Deletes the head of a log that has ended, so that the log cannot continue with a new feed.
   *
   * @return whether its entries can be deleted: the log has ended, and no write adds to it
   */
  synchronized boolean release(Bucket bucket, long id) {
    if (head(bucket, id).isPresent()) return false;
    if (heads.stored(bucket).filter(head -> head.id() == id).isPresent()) heads.delete(bucket);
    return !counters.hasOpenWrite(id);
  }

  /** Reports that the upkeep has released each log that had ended under these feeds. */
  synchronized void onReleasedAll(Feeds checked) {
    if (feeds == checked) mayHaveStaleHeads = false;
  }

  long entriesTrimmed() {
    return trimmed.sum();
  }

  boolean isFollowing() {
    return feeds != UNKNOWN;
  }

  Feeds feeds() {
    return feeds;
  }

  boolean hasFeed(Bucket bucket) {
    return feeds.hasFeed().test(bucket);
  }

  /** Whether a bucket without a feed may still have a head. */
  boolean mayHaveStaleHeads() {
    return mayHaveStaleHeads;
  }

  /** A number that grows with each event after which the upkeep should not wait. */
  long upkeepRequests() {
    return upkeepRequests;
  }

  /** The position up to which no entry is going to be added. */
  LogPosition lastClosed() {
    return counters.end();
  }

  long nowMillis() {
    return feeds.time().getAsLong();
  }

  DamageReporter damage() {
    return damage;
  }
}
