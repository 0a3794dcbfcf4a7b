package io.gramme.service.backup;

import io.gramme.documents.overview.CurrentImport;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The progress of an import through this node, as its sender reports it. Thread-safe. */
final class ImportProgress {

  /** An import without a report for this time has ended, or was interrupted. */
  private static final long MAX_SILENCE_MILLIS = TimeUnit.SECONDS.toMillis(10);

  private final LongSupplier nowMillis;
  private Optional<Import> last = Optional.empty();

  /**
   * One import.
   *
   * @param first the number of complete partitions in its first report
   * @param done the number of complete partitions in its last report
   */
  private record Import(long beginMillis, int first, int done, int total, long lastMillis) {

    boolean isSameAs(int newDone, int newTotal) {
      return total == newTotal && done <= newDone;
    }

    /** The remaining time; empty until a partition has ended since the first report. */
    Optional<Long> etaSeconds(long now) {
      if (done == first) return Optional.empty();
      long millis = (now - beginMillis) * (total - done) / (done - first);
      return Optional.of(TimeUnit.MILLISECONDS.toSeconds(millis));
    }
  }

  /**
   * @param nowMillis the time in milliseconds
   */
  ImportProgress(LongSupplier nowMillis) {
    this.nowMillis = nowMillis;
  }

  /**
   * Adds a report of the sender.
   *
   * @param done the number of complete partitions
   * @param total the number of all partitions
   */
  synchronized void add(int done, int total) {
    long now = nowMillis.getAsLong();
    Import known =
        running(now)
            .filter(it -> it.isSameAs(done, total))
            .orElse(new Import(now, done, done, total, now));
    last = Optional.of(new Import(known.beginMillis(), known.first(), done, total, now));
  }

  private Optional<Import> running(long now) {
    return last.filter(it -> it.done() < it.total() && now - it.lastMillis() < MAX_SILENCE_MILLIS);
  }

  /** The import in progress; {@link CurrentImport#NONE} without one. */
  synchronized CurrentImport current() {
    long now = nowMillis.getAsLong();
    return running(now)
        .map(it -> CurrentImport.of(it.done(), it.total(), it.etaSeconds(now)))
        .orElse(CurrentImport.NONE);
  }
}
