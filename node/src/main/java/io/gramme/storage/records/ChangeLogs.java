package io.gramme.storage.records;

import io.gramme.model.Blob;
import io.gramme.model.Bucket;
import io.gramme.model.Key;
import io.gramme.model.LogPage;
import io.gramme.model.LogPosition;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The change logs of a node: for each bucket with a feed, the keys whose records have changed here.
 * An entry shares the batch of its record, so both survive a crash or neither does.
 *
 * <p><b>A log has no gap.</b> Whatever could cause one ends the log, and the next log of the bucket
 * has another id. A log ends with the {@link VoterPermit} under which it began, that is with any
 * damage, failed write, restore or known copy. It also ends with the feed: until {@link LogUpkeep}
 * has found the heads of all such logs, each write without an entry deletes the head of its bucket.
 *
 * <p>Before the first call of {@link #follow}, this class neither reads nor writes. Thread-safe.
 */
public final class ChangeLogs {

  /** Receives the result of a read: one call of one method, possibly on the writer's thread. */
  public interface PageListener {

    void found(LogPage page);

    /** The bucket has no feed. */
    void notLogged();

    /** The disk or the log has failed. The reader can retry. */
    void failed();
  }

  /**
   * The arguments of the latest {@link #follow}.
   *
   * @param sinceMillis the time of the first call
   */
  record Feeds(Predicate<Bucket> hasFeed, LongSupplier wallMillis, long sinceMillis) {}

  private static final Feeds UNKNOWN = new Feeds(bucket -> false, () -> 0, 0);

  private final GroupCommit writer;
  private final DamageReporter damage;
  private final VoterPermit permit;
  private final LogCounters counters;
  private final LogHeads heads;
  private final LongAdder written = new LongAdder();
  private final LongAdder trimmed = new LongAdder();
  private volatile Feeds feeds = UNKNOWN;

  /** Whether a bucket without a feed may still have a head. */
  private volatile boolean mayHaveStaleHeads;

  private volatile long upkeepRequests;

  /**
   * @param first the position before the first entry of this start. Its counter is random and below
   *     2^62, because a copy of the directory can repeat the number of the start
   * @param randomness supplies 64 random bits for the ids of logs
   */
  public ChangeLogs(
      GroupCommit writer,
      DamageReporter damage,
      VoterPermit permit,
      LogPosition first,
      LongSupplier randomness) {
    this.writer = writer;
    this.damage = damage;
    this.permit = permit;
    this.counters = new LogCounters(first);
    this.heads = new LogHeads(writer, damage, permit, first, randomness);
  }

  /** Logs that never {@link #follow} a bucket, and therefore need no permit. */
  static ChangeLogs unused(GroupCommit writer, DamageReporter damage) {
    return new ChangeLogs(writer, damage, null, LogPosition.BEGINNING, () -> 1);
  }

  /**
   * Logs these buckets from now on, and ends the logs of all others. A database that may contain
   * logs needs a call before its first write.
   *
   * @param hasFeed runs for each write; its results must not change
   * @param wallMillis the clock of the entries
   */
  public synchronized void follow(Predicate<Bucket> hasFeed, LongSupplier wallMillis) {
    long sinceMillis = isFollowing() ? feeds.sinceMillis() : wallMillis.getAsLong();
    // A write reads these two fields in the other order.
    mayHaveStaleHeads = true;
    feeds = new Feeds(hasFeed, wallMillis, sinceMillis);
    upkeepRequests++;
    for (Bucket bucket : heads.inMemory(hasFeed.negate())) {
      try {
        heads.delete(bucket);
      } catch (LogWrite.Rejected e) {
        // The next write of the bucket, or the upkeep, deletes the head.
      }
    }
  }

  /**
   * Submits the write of a record, with an entry if its bucket has a feed.
   *
   * @param changes the batch, to which this method adds
   * @param submit submits that batch, and returns whether the writer has accepted it
   * @param listener receives the failure if the batch is not submitted
   * @return whether the writer has accepted the batch
   */
  boolean submit(
      Key key, List<EntryChange> changes, BooleanSupplier submit, WriteListener listener) {
    Feeds before = feeds;
    Optional<LogPosition> position = Optional.empty();
    try {
      if (before.hasFeed().test(key.bucket()))
        position = addEntries(key.bucket(), List.of(key.name()), changes);
    } catch (LogWrite.Rejected e) {
      return fail(listener, e.reason());
    } catch (StorageClosedException e) {
      return fail(listener, WriteFailure.CLOSED);
    } catch (StorageFailedException e) {
      return fail(listener, WriteFailure.FAILED);
    }
    if (position.isPresent()) return submitEntries(position.get(), 1, submit);
    if (mayHaveStaleHeads) changes.add(LogHead.deletion(key.bucket()));
    boolean isAccepted = submit.getAsBoolean();
    // A feed that began during this call may already have a log and a reader.
    if (isAccepted && feeds != before && hasFeed(key.bucket())) end(key.bucket());
    return isAccepted;
  }

  private static boolean fail(WriteListener listener, WriteFailure reason) {
    listener.failed(reason);
    return false;
  }

  /** Adds entries for keys whose records have not changed. Throws like {@link LogHeads#open}. */
  void repeat(Bucket bucket, List<Blob> keys) {
    List<EntryChange> changes = new ArrayList<>();
    BooleanSupplier submit =
        () -> {
          LogWrite.submit(writer, changes, 0);
          return true;
        };
    addEntries(bucket, keys, changes).ifPresent(first -> submitEntries(first, keys.size(), submit));
  }

  /** Adds entries to a batch, and returns their first position; empty if the feed has ended. */
  private Optional<LogPosition> addEntries(
      Bucket bucket, List<Blob> keys, List<EntryChange> changes) {
    LogKeys place;
    LogPosition first;
    synchronized (this) {
      if (!hasFeed(bucket)) return Optional.empty();
      LogHeads.Log log = heads.open(bucket, counters.last());
      place = log.head.keys();
      first = counters.take(place.id(), keys.size());
      log.last = counters.last();
    }
    long millis = nowMillis();
    long counter = first.counter();
    for (Blob key : keys)
      changes.add(place.put(new LogPosition(first.start(), counter++), millis, key));
    return Optional.of(first);
  }

  private boolean submitEntries(LogPosition first, int count, BooleanSupplier submit) {
    try {
      boolean isAccepted = submit.getAsBoolean();
      if (isAccepted) written.add(count);
      return isAccepted;
    } finally {
      counters.close(first);
    }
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
      permit.revoke();
    } catch (StorageFailedException e) {
      damage.reportDamage(new StoreDamagedException("a change log has a gap: " + e.getMessage()));
    }
  }

  /**
   * Reads the log of a bucket, which begins now if there is none. The listener receives a page when
   * its head and this start are synced, so a loss of power keeps the reader's position valid. A
   * reader at the end of a log causes no access to the disk.
   *
   * @param id the log that the reader knows, or {@link LogPage#NO_LOG}. Another id than the current
   *     one requests a {@link LogRefill}
   * @param after the reader's position in that log
   * @param max the maximum number of entries; with 0 the page ends at the end of the log
   */
  public void read(Bucket bucket, long id, LogPosition after, int max, PageListener listener) {
    try {
      Optional<LogRead> read = beginRead(bucket, id, after);
      if (read.isEmpty()) listener.notLogged();
      else finishRead(bucket, read.get(), max, listener);
    } catch (StoreDamagedException e) {
      onDamage(bucket, e);
      listener.failed();
    } catch (LogWrite.Rejected | StorageFailedException | StorageClosedException e) {
      listener.failed();
    }
  }

  private synchronized Optional<LogRead> beginRead(Bucket bucket, long id, LogPosition after) {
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

  private void finishRead(Bucket bucket, LogRead read, int max, PageListener listener) {
    LogRead.Found found = read.scan(writer, max);
    // The upkeep may have deleted entries during the scan.
    Optional<LogHead> head = head(bucket, read.head().id());
    if (head.isEmpty()) listener.failed();
    else read.respond(writer, found, head.get().trimmed(), listener);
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

  /** The number of entries that this start has added. */
  public long entriesWritten() {
    return written.sum();
  }

  /** The number of entries that this start has deleted for their age. */
  public long entriesTrimmed() {
    return trimmed.sum();
  }

  /** The approximate size of all logs on disk. Throws like {@link GroupCommit#approximateBytes}. */
  public long bytes() {
    if (!isFollowing()) return 0;
    return writer.approximateBytes(
        EntryKind.CHANGE.firstOf(EntryKind.LOGS), EntryKind.CHANGE.endOf(EntryKind.LOGS));
  }

  boolean isFollowing() {
    return feeds != UNKNOWN;
  }

  Feeds feeds() {
    return feeds;
  }

  /** A number that grows with each event after which the upkeep should not wait. */
  long upkeepRequests() {
    return upkeepRequests;
  }

  LogPosition end() {
    return counters.end();
  }

  long nowMillis() {
    return feeds.wallMillis().getAsLong();
  }

  GroupCommit writer() {
    return writer;
  }

  DamageReporter damage() {
    return damage;
  }

  private boolean hasFeed(Bucket bucket) {
    return feeds.hasFeed().test(bucket);
  }
}
