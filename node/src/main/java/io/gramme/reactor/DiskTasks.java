package io.gramme.reactor;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * An executor for tasks that may wait for the disk. While they do not, a task from a thread of a
 * {@link Reactor} runs on this reactor, which saves two changes of thread. Otherwise it runs on a
 * pool whose threads may block. {@link DiskSpeed} decides.
 *
 * <p>A task can block before there is a sign of a slow disk. The second {@link #check} then
 * replaces its thread. No task runs on the reactor while it blocks, so the reactor loses each
 * thread once.
 */
final class DiskTasks extends AbstractExecutorService {

  /** After a pause of the process, a scheduler runs all checks that it has missed. */
  static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(20);

  /** The executor whose task runs on this thread of a reactor. */
  private static final ThreadLocal<DiskTasks> RUNNING = new ThreadLocal<>();

  private final ExecutorService pool;
  private final Predicate<Runnable> isShort;
  private final Supplier<OptionalLong> readBytes;
  private final LongSupplier nanos;
  private final LongAdder begun = new LongAdder();
  private final LongAdder ended = new LongAdder();
  private final LongAdder busyNanos = new LongAdder();
  private final CompletableFuture<Void> shutDown = new CompletableFuture<>();
  private volatile Optional<Reactor> reactor = Optional.empty();
  private volatile boolean isFast = true;

  // Only check uses these.
  private DiskSpeed speed;
  private long checkedTasks;
  private long checkedNanos;

  /**
   * @param isShort whether a task is short if it does not wait; others always run on the pool
   * @param readBytes the bytes that the process has read from disks
   * @param nanos the time, as {@link System#nanoTime}
   */
  DiskTasks(
      ExecutorService pool,
      Predicate<Runnable> isShort,
      Supplier<OptionalLong> readBytes,
      LongSupplier nanos) {
    this.pool = pool;
    this.isShort = isShort;
    this.readBytes = readBytes;
    this.nanos = nanos;
    this.checkedNanos = nanos.getAsLong();
    this.speed = DiskSpeed.begin(checkedNanos, readBytes.get());
  }

  @Override
  public void execute(Runnable task) {
    Optional<Reactor> current = isFast && isShort.test(task) ? Reactor.current() : Optional.empty();
    if (current.isPresent() && reactor.isEmpty()) reactor = current;
    // Only the threads of one reactor are checked.
    if (current.isPresent() && current.equals(reactor)) current.get().execute(() -> run(task));
    else pool.execute(task);
  }

  /**
   * Runs a short task that may wait for the disk, after the tasks that the reactor has now. Empty
   * if it has none, or if the caller is no such task on a reactor.
   */
  static Optional<Executor> afterQueuedTasks() {
    DiskTasks running = RUNNING.get();
    if (running == null) return Optional.empty();
    return running
        .reactor
        .filter(Reactor::hasTasks)
        .map(it -> task -> it.execute(() -> running.run(task)));
  }

  private void run(Runnable task) {
    if (!isFast) {
      pool.execute(task);
      return;
    }
    begun.increment();
    long startNanos = nanos.getAsLong();
    RUNNING.set(this);
    try {
      Reactor.runReplaceably(task);
    } finally {
      RUNNING.set(null);
      busyNanos.add(nanos.getAsLong() - startNanos);
      ended.increment();
    }
  }

  /** Decides where the next tasks run. One thread calls it at intervals, and never blocks in it. */
  void check() {
    long now = nanos.getAsLong();
    if (now - checkedNanos < MIN_CHECK_INTERVAL.toNanos()) return;
    checkedNanos = now;
    reactor.ifPresent(it -> it.replaceBlocked(() -> onBlocked(now)));
    long tasks = ended.sum();
    boolean isRunning = begun.sum() > tasks;
    // An idle node reads no report.
    if (isFast && tasks == checkedTasks) return;
    checkedTasks = tasks;
    speed =
        speed
            .onReads(readBytes.get(), now)
            .onTasks(new DiskSpeed.Totals(tasks, busyNanos.sum()), now);
    isFast = speed.isFast(now) && (isFast || !isRunning);
  }

  private void onBlocked(long nowNanos) {
    speed = speed.onBlocked(nowNanos);
    isFast = false;
  }

  CompletionStage<Void> whenShutDown() {
    return shutDown;
  }

  @Override
  public void shutdown() {
    shutDown.complete(null);
    pool.shutdown();
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutDown.complete(null);
    return pool.shutdownNow();
  }

  @Override
  public boolean isShutdown() {
    return pool.isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return pool.isTerminated();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return pool.awaitTermination(timeout, unit);
  }
}
