package io.gramme.storage.commit;

import io.gramme.core.model.Durability;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.Engine.EntryVisitor;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.entries.DeadRanges;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to an engine in batches. It combines the waiting writes of all callers into one batch with
 * at most one sync (group commit, DeWitt et al. 1984). Reads include the waiting writes, so a read
 * whose result leaves the node must pass {@link #reads}. A sync first waits briefly for the writes
 * that it expects; see {@link Gathering}.
 *
 * <p>A thread of its own writes the batches. One exception is a write with {@link Durability#OS}
 * when nothing else waits: its caller performs it, because waking another thread takes longer. A
 * caller with {@link WriteListener#afterQueuedWork} postpones that, so that its next writes share
 * the batch.
 *
 * <p>Writes take effect in the order of submission. A buffered write is acknowledged immediately.
 * It reaches the engine after {@link StorageSettings.Batching#flushEveryMillis}, with {@link
 * StorageSettings.Batching#flushEveryObjects} others, or with the next write that is not buffered.
 * After a failed batch, buffered writes are acknowledged only when the engine has them, until a
 * batch succeeds.
 *
 * <p>When the engine fails a batch, the failure listener runs first. Then reads no longer include
 * the batch, and then its callers receive the failure. New writes are rejected for a short pause.
 * Waiting writes are still attempted, so no caller waits for an engine to recover. Thread-safe.
 */
public final class GroupCommit implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);

  /** A larger batch gains nothing, and its thread would serve no other task for too long. */
  static final int MAX_POSTPONED_BYTES = 128 << 10;

  /**
   * A waiting write.
   *
   * @param freedBytes as in {@link #submitShrinking}; empty for other writes
   * @param sync as in {@link PendingWrites#add}
   */
  private record Write(
      long number,
      List<EntryChange> changes,
      Durability durability,
      WriteListener listener,
      long bytes,
      OptionalLong freedBytes,
      long sinceNanos,
      CompletableFuture<Void> sync) {}

  /** Marks the write of {@link #syncAll}. */
  private record AfterAll(WriteListener listener) implements WriteListener {
    @Override
    public void stored() {
      listener.stored();
    }

    @Override
    public void failed(WriteFailure reason) {
      listener.failed(reason);
    }
  }

  private final Engine engine;
  private final StorageSettings settings;
  private final SpaceGuard space;
  private final Consumer<Throwable> onFailure;
  private final LongSupplier pauseClock;
  private final HeldReads reads;
  private final PendingWrites pending;
  private final DeadRanges dead;
  private final Thread writer;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition work = lock.newCondition();
  private final ArrayDeque<Write> queue = new ArrayDeque<>();
  private List<Write> committing = List.of();

  /** Whether a thread writes a batch or notifies its listeners. */
  private boolean isBusy;

  /** The number of writes at the head of the queue that wait for {@link #commitPostponed}. */
  private int postponed;

  /** The writes in the queue that are not buffered, and those of them that need a sync. */
  private int awaited;

  private int awaitedSyncs;
  private long firstSyncNanos;
  private Gathering gathering = new Gathering(0, 0);
  private int unflushedObjects;
  private long unflushedBytes;
  private long lastNumber;

  /** The writes up to this number need a sync, because they may contain a failed synced one. */
  private long syncedThrough;

  private long refusedUntilNanos;

  /** The reason why the last batch failed; empty if it succeeded. */
  private Optional<WriteFailure> failing = Optional.empty();

  private boolean closing;
  private WriterStats.Totals totals = WriterStats.Totals.NOTHING;
  private boolean unsynced;
  private final AtomicLong failures = new AtomicLong();

  /**
   * Starts the writer's thread.
   *
   * @param space is checked before each write
   * @param onFailure receives the cause of a failed batch, in the thread that writes; must not
   *     throw
   */
  public GroupCommit(
      Engine engine, StorageSettings settings, SpaceGuard space, Consumer<Throwable> onFailure) {
    this(engine, settings, space, onFailure, System::nanoTime, Thread::start);
  }

  private GroupCommit(
      Engine engine,
      StorageSettings settings,
      SpaceGuard space,
      Consumer<Throwable> onFailure,
      LongSupplier pauseClock,
      Consumer<Thread> starter) {
    this.engine = engine;
    this.settings = settings;
    this.space = space;
    this.onFailure = onFailure;
    this.pauseClock = pauseClock;
    this.refusedUntilNanos = pauseClock.getAsLong();
    this.reads = new HeldReads(settings.queue());
    this.pending = new PendingWrites(engine, reads);
    this.dead = new DeadRanges(engine);
    this.writer = new Thread(this::run, "storage-writer");
    writer.setDaemon(true);
    starter.accept(writer);
  }

  /**
   * A writer whose batches wait for {@link #commitNext}. A simulation thereby decides what happens
   * between a write and its sync.
   *
   * @param nanos the monotonic clock that ends the pause after a failed batch
   */
  public static GroupCommit withoutThread(
      Engine engine,
      StorageSettings settings,
      SpaceGuard space,
      Consumer<Throwable> onFailure,
      LongSupplier nanos) {
    return new GroupCommit(engine, settings, space, onFailure, nanos, thread -> {});
  }

  /** Writes the next batch in the caller's thread, if writes wait and no other thread writes. */
  public void commitNext() {
    commitIf(() -> true);
  }

  /** Any other write in the queue has woken the writer's thread, and may need a sync. */
  private void commitPostponed() {
    commitIf(() -> queue.size() == postponed);
  }

  private void commitIf(BooleanSupplier isCallers) {
    List<Write> batch;
    lock.lock();
    try {
      if (isBusy || queue.isEmpty() || !isCallers.getAsBoolean()) return;
      batch = drain();
    } finally {
      lock.unlock();
    }
    perform(batch);
  }

  /**
   * Submits changes that take effect together or not at all. Reads include them from then on,
   * unless they are rejected or fail. The call returns immediately, except with {@link
   * Durability#OS}: it may take as long as the engine, and the listener may be called before it
   * returns.
   *
   * @return whether the changes were accepted; if not, the listener has received the reason
   */
  public boolean submit(List<EntryChange> changes, Durability durability, WriteListener listener) {
    return submit(changes, OptionalLong.empty(), durability, listener);
  }

  /**
   * Like {@link #submit}, for changes that free space or lead to that. They pass on a disk that is
   * too full for other writes, and count toward a compaction.
   *
   * @param freedBytes the size of the value that the first change deletes or replaces
   */
  public boolean submitShrinking(
      List<EntryChange> changes, long freedBytes, Durability durability, WriteListener listener) {
    return submit(changes, OptionalLong.of(freedBytes), durability, listener);
  }

  /**
   * Syncs all earlier writes, in whichever log of the engine they are. The callers of one batch
   * share the sync. It passes on a low disk, and proves nothing about writes that precede one of
   * the {@link #failures}.
   */
  public void syncAll(WriteListener listener) {
    submitShrinking(List.of(), 0, Durability.SYNC, new AfterAll(listener));
  }

  private boolean submit(
      List<EntryChange> changes,
      OptionalLong freed,
      Durability durability,
      WriteListener listener) {
    long bytes = 0;
    for (EntryChange change : changes) bytes += change.bytes();
    boolean full = !space.admits(bytes, freed.isPresent());
    Optional<WriteFailure> refusal;
    Durability actual = durability;
    List<Write> batch = List.of();
    lock.lock();
    try {
      refusal = refusal(full, bytes);
      if (refusal.isPresent()) {
        totals = totals.withRefusal();
      } else {
        long now = System.nanoTime();
        if (failing.isPresent() && durability == Durability.BUFFERED) actual = Durability.OS;
        CompletableFuture<Void> sync =
            actual == Durability.SYNC ? new CompletableFuture<>() : PendingWrites.NO_SYNC;
        add(
            new Write(
                ++lastNumber, List.copyOf(changes), actual, listener, bytes, freed, now, sync));
        batch = callerBatch(now);
      }
    } finally {
      lock.unlock();
    }
    if (refusal.isPresent()) listener.failed(refusal.get());
    else if (actual == Durability.BUFFERED) listener.stored();
    if (!batch.isEmpty()) perform(batch);
    return refusal.isEmpty();
  }

  private void add(Write write) {
    queue.add(write);
    pending.add(write.number(), write.changes(), write.sync());
    unflushedObjects++;
    unflushedBytes += write.bytes();
    if (write.durability() != Durability.BUFFERED) awaited++;
    if (write.durability() == Durability.SYNC && awaitedSyncs++ == 0)
      firstSyncNanos = write.sinceNanos();
  }

  /**
   * The batch that the caller writes itself, possibly empty. Otherwise this wakes the writer's
   * thread if a batch is due.
   */
  private List<Write> callerBatch(long nowNanos) {
    if (isBusy) return List.of();
    Write last = queue.getLast();
    if (queue.size() == postponed + 1 && last.durability() == Durability.OS)
      return postpone(last) ? List.of() : drain();
    boolean beginsWait = queue.size() == 1 || awaited == 1 && last.durability() == Durability.SYNC;
    if (beginsWait || isDue(nowNanos)) work.signal();
    return List.of();
  }

  private boolean postpone(Write write) {
    if (unflushedBytes > MAX_POSTPONED_BYTES || isHalfFull()) return false;
    Optional<Executor> later = write.listener().afterQueuedWork();
    if (later.isEmpty()) return false;
    try {
      if (postponed == 0) later.get().execute(this::commitPostponed);
    } catch (RejectedExecutionException stopping) {
      return false;
    }
    postponed++;
    return true;
  }

  private Optional<WriteFailure> refusal(boolean full, long bytes) {
    if (closing) return Optional.of(WriteFailure.CLOSED);
    if (full) return Optional.of(WriteFailure.DISK_FULL);
    if (pauseClock.getAsLong() - refusedUntilNanos < 0)
      return Optional.of(failing.orElse(WriteFailure.FAILED));
    boolean fits =
        unflushedObjects < settings.queue().objects()
            && (unflushedObjects == 0 || unflushedBytes + bytes <= settings.queue().bytes());
    return fits ? Optional.empty() : Optional.of(WriteFailure.OVERLOADED);
  }

  /** Holds back the results of the reads of this writer until their writes are synced. */
  public HeldReads reads() {
    return reads;
  }

  /** The value of a key, with waiting writes. Throws like {@link Engine#get}. */
  public Optional<byte[]> get(byte[] key) {
    return pending.get(key);
  }

  /** Visits entries, with waiting writes. Throws like {@link Engine#scan}. */
  public void scan(byte[] from, byte[] to, EntryVisitor visitor) {
    scan(from, to, false, visitor);
  }

  /** The same in either direction. */
  public void scan(byte[] from, byte[] to, boolean isBackward, EntryVisitor visitor) {
    pending.scan(from, to, isBackward, visitor);
  }

  /** The approximate size of entries on disk. Throws like {@link Engine#approximateBytes}. */
  public long approximateBytes(byte[] from, byte[] to) {
    return engine.approximateBytes(from, to);
  }

  /**
   * The number of failed batches. It grows after reads no longer include the batch, and before its
   * callers receive the failure.
   */
  public long failures() {
    return failures.get();
  }

  public DeadRanges dead() {
    return dead;
  }

  public WriterStats stats() {
    lock.lock();
    try {
      return new WriterStats(unflushedObjects, unflushedBytes, longestWaitMicros(), totals);
    } finally {
      lock.unlock();
    }
  }

  private long longestWaitMicros() {
    if (committing.isEmpty() && queue.isEmpty()) return 0;
    Write oldest = committing.isEmpty() ? queue.getFirst() : committing.get(0);
    long waited = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - oldest.sinceNanos());
    if (oldest.durability() != Durability.BUFFERED) return waited;
    return Math.max(0, waited - 1_000L * settings.batching().flushEveryMillis());
  }

  /**
   * Writes and syncs all waiting writes, notifies their callers and ends the thread. Writes from
   * now on are rejected. If the disk does not respond within {@link
   * StorageSettings.Safeguards#closeWithinMillis}, the method returns with writes unfinished.
   */
  @Override
  public void close() {
    lock.lock();
    try {
      closing = true;
      work.signal();
    } finally {
      lock.unlock();
    }
    boolean interrupted = false;
    long endNanos =
        System.nanoTime()
            + TimeUnit.MILLISECONDS.toNanos(settings.safeguards().closeWithinMillis());
    while (writer.isAlive() && System.nanoTime() - endNanos < 0) {
      try {
        writer.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime())));
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) Thread.currentThread().interrupt();
    if (writer.isAlive())
      LOG.error(
          "The disk does not respond within {} ms. Some writes are unfinished, and the next start"
              + " changes the incarnation",
          settings.safeguards().closeWithinMillis());
  }

  /** Whether the thread has ended, so that the engine can be closed. */
  public boolean hasEnded() {
    return !writer.isAlive();
  }

  /** Whether every accepted write is on disk and synced. */
  public boolean hasStoredEverything() {
    lock.lock();
    try {
      return hasEnded() && !unsynced && totals.failedBatches() == 0;
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    List<Write> batch = nextBatch();
    while (!batch.isEmpty()) {
      perform(batch);
      batch = nextBatch();
    }
    if (unsynced) commit(batch);
  }

  private void perform(List<Write> batch) {
    try {
      commit(batch);
    } finally {
      lock.lock();
      isBusy = false;
      if (closing || !queue.isEmpty()) work.signal();
      lock.unlock();
    }
  }

  /** Waits until a batch is due. The batch is empty if the writer is closing and nothing waits. */
  private List<Write> nextBatch() {
    lock.lock();
    try {
      while (isBusy || !isDue(System.nanoTime())) {
        if (!isBusy && queue.isEmpty() && closing) return List.of();
        if (isBusy || queue.isEmpty()) work.awaitUninterruptibly();
        else awaitFlush();
      }
      return drain();
    } finally {
      lock.unlock();
    }
  }

  private void awaitFlush() {
    try {
      work.awaitNanos(leftNanos(System.nanoTime()));
    } catch (InterruptedException e) {
      LOG.warn("The storage writer was interrupted, and continues");
    }
  }

  private boolean isDue(long nowNanos) {
    if (queue.isEmpty()) return false;
    return closing
        || queue.size() >= settings.batching().flushEveryObjects()
        || isHalfFull()
        || leftNanos(nowNanos) <= 0;
  }

  /** The time for which the queue may still wait. A write with {@link Durability#OS} ends it. */
  private long leftNanos(long nowNanos) {
    if (awaited > awaitedSyncs) return 0;
    long firstNanos = queue.getFirst().sinceNanos();
    long flushNanos = TimeUnit.MILLISECONDS.toNanos(settings.batching().flushEveryMillis());
    long leftNanos = firstNanos + flushNanos - nowNanos;
    return awaitedSyncs == 0
        ? leftNanos
        : Math.min(leftNanos, gathering.leftNanos(awaitedSyncs, firstSyncNanos, nowNanos));
  }

  /**
   * Buffered writes do not wait for their interval while they occupy room that other writes need.
   */
  private boolean isHalfFull() {
    StorageSettings.Queue limits = settings.queue();
    return unflushedObjects > limits.objects() / 2 || unflushedBytes > limits.bytes() / 2;
  }

  private List<Write> drain() {
    List<Write> batch = new ArrayList<>();
    long bytes = 0;
    while (!queue.isEmpty()
        && batch.size() < settings.batching().flushEveryObjects()
        && (batch.isEmpty()
            || bytes + queue.getFirst().bytes() <= settings.batching().batchBytes())) {
      Write write = queue.removeFirst();
      if (write.durability() != Durability.BUFFERED) awaited--;
      if (write.durability() == Durability.SYNC) awaitedSyncs--;
      bytes += write.bytes();
      batch.add(write);
    }
    postponed = 0;
    committing = batch;
    isBusy = true;
    return batch;
  }

  private static long bytesOf(List<Write> batch) {
    long bytes = 0;
    for (Write write : batch) bytes += write.bytes();
    return bytes;
  }

  private void commit(List<Write> batch) {
    boolean last = batch.isEmpty();
    boolean sync = last || includesSync(batch);
    try {
      write(batch, sync);
      boolean wasFailing =
          finishBatch(
              batch,
              totals -> totals.withBatch(sync, batch.size(), bytesOf(batch)),
              Optional.empty(),
              !sync);
      if (wasFailing) LOG.info("The engine accepts writes again");
      for (Write write : batch) {
        write.sync().complete(null);
        notifyListener(write, WriteListener::stored);
      }
    } catch (RuntimeException | Error e) {
      fail(batch, e);
    }
  }

  private void write(List<Write> batch, boolean sync) {
    List<EntryChange> changes = new ArrayList<>();
    List<DeadRanges.Shrinking> shrinking = new ArrayList<>();
    boolean syncsAll = false;
    for (Write write : batch) {
      syncsAll |= write.listener() instanceof AfterAll;
      changes.addAll(write.changes());
      if (write.freedBytes().isPresent())
        shrinking.add(new DeadRanges.Shrinking(write.changes(), write.freedBytes().getAsLong()));
    }
    if (syncsAll) engine.syncEarlierWrites();
    if (shrinking.isEmpty()) engine.write(changes, sync);
    else dead.write(changes, shrinking, sync);
  }

  private boolean includesSync(List<Write> batch) {
    for (Write write : batch)
      if (write.durability() == Durability.SYNC || write.number() <= syncedThrough) return true;
    return false;
  }

  private void fail(List<Write> batch, Throwable cause) {
    boolean full = cause instanceof StorageFailedException failed && failed.isDiskFull();
    WriteFailure reason = full ? WriteFailure.DISK_FULL : WriteFailure.FAILED;
    if (pauseAdmission(reason))
      LOG.error(
          "The engine failed a batch of {} writes. The node rejects writes for {} ms, then tries"
              + " again: {}",
          batch.size(),
          settings.safeguards().pauseAfterFailureMillis(),
          cause.toString());
    LOG.debug("The failed batch", cause);
    onFailure.accept(cause);
    long lostBuffered = batch.stream().filter(w -> w.durability() == Durability.BUFFERED).count();
    finishBatch(batch, totals -> totals.withFailedBatch(lostBuffered), Optional.of(reason), true);
    failures.incrementAndGet();
    WriteFailure ofBatch = full ? WriteFailure.DISK_FILLED : reason;
    for (Write write : batch) {
      write.sync().completeExceptionally(cause);
      notifyListener(write, listener -> listener.failed(ofBatch));
    }
  }

  /**
   * Rejects new writes for a pause.
   *
   * @return whether the reason differs from that of the previous batch, so that the log reports it
   *     once
   */
  private boolean pauseAdmission(WriteFailure reason) {
    long pauseNanos =
        TimeUnit.MILLISECONDS.toNanos(settings.safeguards().pauseAfterFailureMillis());
    lock.lock();
    try {
      refusedUntilNanos = pauseClock.getAsLong() + pauseNanos;
      boolean isNew = !failing.equals(Optional.of(reason));
      failing = Optional.of(reason);
      return isNew;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Removes a batch from the waiting writes.
   *
   * @return whether the previous batch failed
   */
  private boolean finishBatch(
      List<Write> batch,
      UnaryOperator<WriterStats.Totals> count,
      Optional<WriteFailure> failure,
      boolean leavesUnsynced) {
    lock.lock();
    try {
      totals = count.apply(totals);
      boolean wasFailing = failing.isPresent();
      failing = failure;
      if (failure.isPresent() && includesSync(batch)) syncedThrough = lastNumber;
      unsynced = leavesUnsynced;
      committing = List.of();
      int synced = 0;
      for (Write write : batch) {
        if (write.durability() == Durability.SYNC) synced++;
        pending.remove(write.number(), write.changes());
        unflushedObjects--;
        unflushedBytes -= write.bytes();
      }
      if (synced > 0) gathering = new Gathering(synced + awaitedSyncs, System.nanoTime());
      return wasFailing;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Notifies a caller, unless its write was acknowledged from memory. An exception of one listener
   * does not affect the others.
   */
  private static void notifyListener(Write write, Consumer<WriteListener> notifyListener) {
    if (write.durability() == Durability.BUFFERED) return;
    try {
      notifyListener.accept(write.listener());
    } catch (RuntimeException e) {
      LOG.error("A write listener threw", e);
    }
  }
}
