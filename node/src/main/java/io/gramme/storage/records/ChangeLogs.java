package io.gramme.storage.records;

import io.gramme.core.causality.NodeTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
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
 * has another id. A log ends with the {@link ContinuityPermit} under which it began, that is with
 * any damage, failed write, restore or known copy. It also ends with the feed: until {@link
 * LogUpkeep} has found the heads of all such logs, each write without an entry deletes the head of
 * its bucket.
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

  private final GroupCommit writer;
  private final LogCounters counters;
  private final CurrentLogs current;
  private final LongAdder written = new LongAdder();

  /**
   * @param firstValidStart as in {@link StartValidity}; the logs of earlier starts are refilled
   * @param first the position before the first entry of this start. Its counter is random and below
   *     2^62, because a copy of the directory can repeat the number of the start
   * @param randomness supplies 64 random bits for the ids of logs
   */
  public ChangeLogs(
      GroupCommit writer,
      DamageReporter damage,
      ContinuityPermit permit,
      int firstValidStart,
      LogPosition first,
      LongSupplier randomness) {
    this.writer = writer;
    this.counters = new LogCounters(first);
    var heads = new LogHeads(writer, damage, permit, firstValidStart, first, randomness);
    this.current = new CurrentLogs(heads, counters, damage);
  }

  /**
   * Logs these buckets from now on, and ends the logs of all others. A database that may contain
   * logs needs a call before its first write.
   *
   * @param hasFeed runs for each write; its results must not change
   * @param time the clock of the entries
   */
  public void follow(Predicate<Bucket> hasFeed, NodeTime time) {
    current.follow(hasFeed, time);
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
    CurrentLogs.Feeds before = current.feeds();
    Optional<LogPosition> position = Optional.empty();
    try {
      if (before.hasFeed().test(key.bucket()))
        position = addEntries(key.bucket(), List.of(key.name()), changes);
    } catch (LogWrite.Rejected e) {
      return fail(listener, e.reason());
    } catch (StorageClosedException e) {
      return fail(listener, WriteFailure.CLOSED);
    } catch (StorageFailedException e) {
      return fail(listener, e.isDiskFull() ? WriteFailure.DISK_FULL : WriteFailure.FAILED);
    }
    if (position.isPresent()) return submitEntries(position.get(), 1, submit);
    if (current.mayHaveStaleHeads()) changes.add(LogHead.deletion(key.bucket()));
    boolean isAccepted = submit.getAsBoolean();
    // A feed that began during this call may already have a log and a reader.
    if (isAccepted && current.feeds() != before && current.hasFeed(key.bucket()))
      current.end(key.bucket());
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
          LogWrite.submitGrowing(writer, changes);
          return true;
        };
    addEntries(bucket, keys, changes).ifPresent(first -> submitEntries(first, keys.size(), submit));
  }

  /** Adds entries to a batch, and returns their first position; empty if the feed has ended. */
  private Optional<LogPosition> addEntries(
      Bucket bucket, List<Blob> keys, List<EntryChange> changes) {
    Optional<CurrentLogs.Place> place = current.take(bucket, keys.size());
    if (place.isEmpty()) return Optional.empty();
    LogPosition first = place.get().first();
    long millis = current.nowMillis();
    long counter = first.counter();
    for (Blob key : keys)
      changes.add(place.get().keys().put(new LogPosition(first.start(), counter++), millis, key));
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

  /**
   * Reads the log of a bucket, which begins now if there is none. The listener receives a page when
   * its head and this start are synced, so a loss of power keeps the reader's position valid. The
   * page also waits for the synced writes among its entries. A reader at the end of a log causes no
   * access to the disk.
   *
   * @param id the log of the reader's position, or {@link LogPage#NO_LOG}. Another id than the
   *     current one requests a {@link LogRefill}
   * @param after the reader's position in that log
   * @param max the maximum number of entries; with 0 the page ends at the end of the log
   */
  public void read(Bucket bucket, long id, LogPosition after, int max, PageListener listener) {
    try {
      Optional<LogRead> read = current.beginRead(bucket, id, after);
      if (read.isEmpty()) listener.notLogged();
      else finishRead(bucket, read.get(), max, listener);
    } catch (StoreDamagedException e) {
      current.onDamage(bucket, e);
      listener.failed();
    } catch (LogWrite.Rejected | StorageFailedException | StorageClosedException e) {
      listener.failed();
    }
  }

  private void finishRead(Bucket bucket, LogRead read, int max, PageListener listener) {
    writer
        .reads()
        .read(
            () -> scan(bucket, read, max),
            page ->
                page.ifPresentOrElse(it -> read.respond(writer, it, listener), listener::failed),
            why -> listener.failed());
  }

  /** The page of a read; empty if the log has ended meanwhile. */
  private Optional<LogPage> scan(Bucket bucket, LogRead read, int max) {
    LogRead.Found found = read.scan(writer, max);
    // The upkeep may have deleted entries during the scan.
    return current.head(bucket, read.head().id()).map(head -> read.page(found, head.trimmed()));
  }

  /** The number of entries that this start has added. */
  public long entriesWritten() {
    return written.sum();
  }

  /** The number of entries that this start has deleted for their age. */
  public long entriesTrimmed() {
    return current.entriesTrimmed();
  }

  /** The approximate size of all logs on disk; 0 while the engine has no estimate or fails. */
  public long bytes() {
    if (!current.isFollowing()) return 0;
    try {
      return writer.approximateBytes(
          EntryKind.CHANGE.firstOf(EntryKind.NODE), EntryKind.CHANGE.endOf(EntryKind.NODE));
    } catch (StorageFailedException | StorageClosedException | StoreDamagedException e) {
      return 0;
    }
  }

  CurrentLogs current() {
    return current;
  }

  GroupCommit writer() {
    return writer;
  }
}
