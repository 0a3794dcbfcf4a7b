package io.gramme.storage.records;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background work on change logs. A <i>pass</i> visits each log in the database. It deletes a
 * log that has ended. In any other it performs a requested {@link LogRefill}, and deletes the
 * entries that are older than the retention. {@link Compactions} then return their space.
 *
 * <p>A node trims nothing in its first hour, so that consumers can read what it logged before an
 * outage. One caller performs the slices; they wait for the disk.
 */
public final class LogUpkeep {

  private static final Logger LOG = LoggerFactory.getLogger(LogUpkeep.class);
  private static final long FIRST_HOUR_MILLIS = Duration.ofHours(1).toMillis();
  private static final long PASS_EVERY_MILLIS = Duration.ofMinutes(1).toMillis();

  /** An entry from further in the future had a wrong clock, and would stop the trimming. */
  private static final long MAX_AHEAD_MILLIS = Duration.ofDays(1).toMillis();

  private static final int ENTRIES_PER_STEP = 512;
  private static final int STEPS_PER_SLICE = 16;

  /** The work on one log. */
  private interface Visit {

    /** Reads and writes at most one batch, and returns whether the visit has ended. */
    boolean step();
  }

  private final ChangeLogs logs;
  private final CurrentLogs current;
  private final long retentionMillis;
  private Optional<Pass> pass = Optional.empty();
  private long servedRequests;
  private long lastPassMillis;
  private int pausesLeft;

  public LogUpkeep(ChangeLogs logs, Duration retention) {
    this.logs = logs;
    this.current = logs.current();
    this.retentionMillis = retention.toMillis();
  }

  /** Whether a slice has work. After a failed slice, one call returns false. */
  public synchronized boolean isDue() {
    if (!current.isFollowing() || pausesLeft-- > 0) return false;
    pausesLeft = 0;
    long sinceLastMillis = Math.abs(current.nowMillis() - lastPassMillis);
    return pass.isPresent()
        || current.upkeepRequests() != servedRequests
        || sinceLastMillis >= Math.min(PASS_EVERY_MILLIS, retentionMillis);
  }

  /** Continues the pass, or begins one. After a failure, a later slice repeats the work. */
  public synchronized void slice() {
    if (!current.isFollowing()) return;
    if (pass.isEmpty()) pass = Optional.of(new Pass());
    try {
      for (int left = STEPS_PER_SLICE; left > 0 && pass.isPresent(); left--) pass.get().step();
    } catch (LogWrite.Rejected | StorageFailedException | StorageClosedException e) {
      LOG.debug("The upkeep of the change logs pauses", e);
      pausesLeft = 1;
    }
  }

  private final class Pass {

    private final CurrentLogs.Feeds feeds = current.feeds();
    private byte[] nextLabel = LogKeys.firstLabel();
    private Optional<Visit> visit = Optional.empty();
    private boolean hasSeenAll = true;

    Pass() {
      servedRequests = current.upkeepRequests();
      lastPassMillis = current.nowMillis();
    }

    void step() {
      try {
        if (visit.isEmpty()) visitNextLog();
        if (visit.isPresent() && visit.get().step()) visit = Optional.empty();
      } catch (StoreDamagedException e) {
        current.damage().reportDamage(e);
        hasSeenAll = false;
        if (visit.isEmpty()) pass = Optional.empty();
        visit = Optional.empty();
      }
    }

    private void visitNextLog() {
      List<EntryChange.Put> labels = new ArrayList<>();
      logs.writer()
          .scan(
              nextLabel,
              LogKeys.endOfLabels(),
              (key, value) -> !labels.add(new EntryChange.Put(key, value)));
      if (labels.isEmpty()) {
        if (hasSeenAll) current.onReleasedAll(feeds);
        pass = Optional.empty();
        return;
      }
      visit = Optional.of(visitOf(labels.get(0)));
      nextLabel = LogKeys.next(labels.get(0).key());
    }
  }

  private Visit visitOf(EntryChange.Put label) {
    LogKeys keys = LogKeys.ofLabel(label.key());
    Bucket bucket;
    try {
      bucket = LogKeys.bucketOf(label.key(), label.value());
    } catch (StoreDamagedException e) {
      // Any head may name this log.
      current.damage().reportDamage(e);
      current.endAll();
      return new Deletion(keys);
    }
    return current.release(bucket, keys.id()) ? new Deletion(keys) : new Maintenance(bucket, keys);
  }

  /** Deletes a log that has ended. The label goes last, so a later start finds the rest. */
  private final class Deletion implements Visit {

    private final LogKeys keys;
    private byte[] from;

    Deletion(LogKeys keys) {
      this.keys = keys;
      this.from = keys.after(LogPosition.BEGINNING);
    }

    @Override
    public boolean step() {
      Deletes deletes = new Deletes();
      logs.writer().scan(from, keys.end(), deletes::add);
      boolean isLast = !deletes.isFull();
      if (isLast) deletes.changes.addAll(keys.deletion());
      LogWrite.submit(logs.writer(), deletes.changes, deletes.valueBytes);
      from = LogKeys.next(deletes.changes.get(deletes.changes.size() - 1).key());
      return isLast;
    }
  }

  /** Refills and trims a log, until it ends. */
  private final class Maintenance implements Visit {

    private final Bucket bucket;
    private final LogKeys keys;
    private final LogRefill refill;

    /** The time of the visit, so that a stream of writes cannot keep it from ending. */
    private final long nowMillis = current.nowMillis();

    Maintenance(Bucket bucket, LogKeys keys) {
      this.bucket = bucket;
      this.keys = keys;
      this.refill = new LogRefill(logs, bucket);
    }

    @Override
    public boolean step() {
      Optional<LogHead> head = current.head(bucket, keys.id());
      if (head.isEmpty()) return true;
      if (head.get().refill() == LogHead.Refill.REQUESTED && continueRefill()) return false;
      long runningMillis = nowMillis - current.feeds().sinceMillis();
      if (runningMillis < Math.min(FIRST_HOUR_MILLIS, retentionMillis)) return true;
      if (current.feeds().time().isDisputed()) return true;
      try {
        return trim(head.get().trimmed());
      } catch (StoreDamagedException e) {
        current.onDamage(bucket, e);
        return true;
      }
    }

    /** Returns false on a low disk, so that the pass frees space. A later pass begins again. */
    private boolean continueRefill() {
      try {
        if (refill.step(ENTRIES_PER_STEP)) current.onRefilled(bucket, keys.id());
        return true;
      } catch (LogWrite.Rejected e) {
        if (e.reason() != WriteFailure.DISK_FULL) throw e;
        return false;
      }
    }

    private boolean trim(LogPosition trimmed) {
      Deletes deletes = new Deletes();
      LogPosition[] until = {trimmed};
      logs.writer()
          .scan(
              keys.after(trimmed),
              keys.after(current.lastClosed()),
              (key, value) -> {
                LogPage.Entry entry = LogKeys.entry(key, value);
                long ageMillis = nowMillis - entry.millis();
                if (ageMillis <= retentionMillis && ageMillis >= -MAX_AHEAD_MILLIS) return false;
                until[0] = entry.position();
                return deletes.add(key, value);
              });
      if (!deletes.changes.isEmpty())
        current.trim(bucket, keys.id(), until[0], deletes.changes, deletes.valueBytes);
      return !deletes.isFull();
    }
  }

  /** The deletes of one step. */
  private static final class Deletes {

    private final List<EntryChange> changes = new ArrayList<>();
    private long valueBytes;

    /** Adds an entry, and returns whether another fits. */
    boolean add(byte[] key, byte[] value) {
      changes.add(new EntryChange.Delete(key));
      valueBytes += value.length;
      return !isFull();
    }

    boolean isFull() {
      return changes.size() >= ENTRIES_PER_STEP;
    }
  }
}
