package io.gramme.simulation;

import io.gramme.storage.Loss;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.files.StorageFailedException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The real {@link GroupCommit} of one database in one process. A queued batch takes a time, and the
 * end of the process loses the writes that wait for it.
 */
final class DiskWriter {

  private static final long MIN_FREE_BYTES = 1_000;

  /** Too little for writes that add data, and enough for deletes. */
  private static final long BYTES_OF_FULL_DISK = 600;

  final GroupCommit writer;

  private final NodeProcess process;
  private final Machine machine;
  private final World world;
  private final Database database;
  private boolean isScheduled;
  private boolean isCommitting;
  private Optional<Loss> failure = Optional.empty();
  private boolean hasSubmitted;

  /**
   * @param onSubmitting runs when the writer reads the clock of its guard, before it queues a write
   */
  DiskWriter(NodeProcess process, Database database, Runnable onSubmitting) {
    this.process = process;
    this.machine = process.machine;
    this.world = process.world;
    this.database = database;
    LongSupplier free = () -> machine.hardware.isFull ? BYTES_OF_FULL_DISK : Long.MAX_VALUE;
    var space =
        new SpaceGuard(
            free,
            MIN_FREE_BYTES,
            () -> {
              hasSubmitted = true;
              onSubmitting.run();
              return nanos();
            });
    this.writer =
        GroupCommit.withoutThread(
            database.disk, StorageSettings.DEFAULTS, space, this::onFailure, this::nanos);
  }

  /** Whether writes wait for the disk. */
  boolean isBusy() {
    return isScheduled || isCommitting;
  }

  /** Schedules the batch of the writes that wait. */
  void commitLater() {
    if (isScheduled || !hasSubmitted) return;
    hasSubmitted = writer.stats().queuedObjects() > 0;
    if (!hasSubmitted) return;
    isScheduled = true;
    int maxMillis = Math.max(world.scenario.maxSyncMillis, machine.hardware.slowMillis);
    process.after(
        world.random.between(1, maxMillis),
        () -> {
          isScheduled = false;
          commit();
          commitLater();
        });
  }

  /** Writes and syncs all that waits, as a clean stop does. */
  void close() {
    while (writer.stats().queuedObjects() > 0) commit();
    database.disk.sync();
  }

  private void commit() {
    isCommitting = true;
    writer.commitNext();
    isCommitting = false;
    failure.ifPresent(loss -> world.observers.afterLoss(machine, loss));
    failure = Optional.empty();
  }

  /** Reads have seen a queued batch. No read has seen one that its caller writes. */
  private void onFailure(Throwable cause) {
    if (!(cause instanceof StorageFailedException))
      process.enqueue(() -> {
        throw new AssertionError(cause);
      });
    world.count(Event.FAILED_WRITES, machine.id);
    Loss loss = database.disk.hasFailedSync() ? Loss.IO_ERROR : Loss.FAILED_WRITE;
    database.apply(loss);
    if (isCommitting) {
      failure = Optional.of(loss);
      world.observers.beforeLoss(machine, loss);
    } else {
      world.timeline.after(0, () -> machine.losing(loss, () -> {}));
    }
    if (loss == Loss.IO_ERROR) database.disk.recover();
  }

  private long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(world.now());
  }
}
