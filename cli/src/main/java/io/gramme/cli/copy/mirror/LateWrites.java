package io.gramme.cli.copy.mirror;

import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.model.Deadline;
import io.gramme.request.consensus.Condition;
import io.gramme.service.backup.BatchTerms;
import io.gramme.service.backup.RecordBatch;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Keeps a delayed write from reviving a key. Each batch has a deadline at the target. In an
 * ordinary bucket, a tombstone outlasts it. In a consistent one, the condition "no value" holds
 * again after a delete, so the mirror writes no consistent key while a creation can still arrive.
 * Thread-safe.
 *
 * <p>A file marks that one may be under way, because a kill ends no request. Each method throws
 * {@link UncheckedIOException} if it cannot change the file.
 */
final class LateWrites {

  private static final Duration DEADLINE = Duration.ofSeconds(15);

  /** The deadline, and the default of {@code gramme.clock.max-drift}. */
  static final Duration WAIT = DEADLINE.plusSeconds(10);

  private final DurableFile file;
  private boolean hasFile;
  private int unconfirmed;
  private Optional<Deadline> wait = Optional.empty();

  LateWrites(DurableFile file) {
    this.file = file;
    this.hasFile = file.exists();
    if (hasFile) beginWait();
  }

  /**
   * Returns the guard for the writes of a run. The mirror's cursors are synced, so its writes are
   * too.
   *
   * @param targetMillis a clock that is never ahead of the target's
   */
  RecordSender.Guard guard(LongSupplier targetMillis) {
    return new RecordSender.Guard() {
      @Override
      public BatchTerms before(RecordBatch batch) {
        if (creates(batch)) count(1);
        return new BatchTerms(targetMillis.getAsLong() + DEADLINE.toMillis(), true);
      }

      @Override
      public void onEnded(RecordBatch batch) {
        if (creates(batch)) count(-1);
      }
    };
  }

  private static boolean creates(RecordBatch batch) {
    return batch.revisions().contains(Condition.NO_VALUE);
  }

  private synchronized void count(int batches) {
    mark(true);
    unconfirmed += batches;
  }

  /** Call it when no thread sends any more. */
  synchronized void endRound() {
    if (unconfirmed > 0) beginWait();
    unconfirmed = 0;
    mark(isWaiting());
  }

  /** A creation may be under way from now on. */
  synchronized void beginWait() {
    mark(true);
    wait = Optional.of(Deadline.after(WAIT, System::nanoTime));
  }

  synchronized boolean hasWaited() {
    return wait.isPresent();
  }

  /**
   * @throws StoppedException if a write of an earlier round can still create a consistent key
   */
  synchronized void requireNone() {
    if (isWaiting())
      throw new StoppedException(
          Exit.UNREACHABLE,
          "A write of consistent keys has an unknown outcome. Their copy continues within "
              + WAIT.toSeconds()
              + " s, when it can no longer arrive.");
  }

  private boolean isWaiting() {
    return wait.filter(it -> !it.hasPassed()).isPresent();
  }

  private void mark(boolean next) {
    if (next == hasFile) return;
    try {
      if (next) file.replace("");
      else Files.deleteIfExists(file.path());
      hasFile = next;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
