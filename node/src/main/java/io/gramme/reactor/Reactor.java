package io.gramme.reactor;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An executor whose idle threads wait for sockets themselves (the reactor pattern, Schmidt 1995). A
 * message from the network therefore wakes no other thread.
 *
 * <p>One thread at a time holds the {@link SocketPoller}. The thread blocks in it while there are
 * no tasks. While there are tasks, it polls without blocking. Tasks start in the order of their
 * arrival and must not block, except in {@link #runReplaceably}.
 *
 * <p>A thread wakes no other for a task that it submits, or for the poller that it returns, because
 * it usually takes them itself within microseconds. If it stays busy, an idle thread takes them
 * after {@link #HELP_EVERY}.
 */
public final class Reactor extends AbstractExecutorService {

  /** Polls all sockets. */
  public interface SocketPoller {

    /** Precedes each {@link #poll}. It must not block, and it may add tasks. */
    void prepare();

    /**
     * May block in a selector, until the thread is interrupted. At its end it returns the poller to
     * the reactor: {@link Reactor#watch}.
     */
    void poll();
  }

  /** The number of tasks that a thread runs before it polls the sockets. */
  private static final int MAX_TASKS_PER_TURN = 64;

  /** The longest time for which a task or the poller waits while a thread is idle. */
  private static final Duration HELP_EVERY = Duration.ofMillis(3);

  private static final Logger LOG = LoggerFactory.getLogger(Reactor.class);
  private static final ThreadLocal<Worker> CURRENT = new ThreadLocal<>();

  private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicReference<SocketPoller> poller = new AtomicReference<>();

  /** The threads that block. A thread that removes another from this deque also wakes it, once. */
  private final ConcurrentLinkedDeque<Worker> asleep = new ConcurrentLinkedDeque<>();

  /** The threads, without those that were replaced. */
  private final List<Worker> workers = new CopyOnWriteArrayList<>();

  private final ThreadFactory threads;
  private final CountDownLatch running;
  private final BusyTimer timer;
  private volatile boolean isShutDown;

  /**
   * Starts the threads.
   *
   * @param size the number of threads, at least 1
   */
  public Reactor(int size, ThreadFactory threads) {
    if (size < 1) throw new IllegalArgumentException(size + " threads");
    running = new CountDownLatch(size);
    this.threads = threads;
    timer = new BusyTimer(HELP_EVERY, size, this::helpBusyThreads, threads);
    for (int i = 0; i < size; i++) startWorker();
    // A single thread has no other that could help.
    if (size > 1) timer.start();
  }

  private void startWorker() {
    Worker worker = new Worker();
    worker.thread.start();
    workers.add(worker);
  }

  /** The reactor of the calling thread; empty if it belongs to none. */
  static Optional<Reactor> current() {
    Worker worker = CURRENT.get();
    return worker == null ? Optional.empty() : Optional.of(worker.reactor());
  }

  @Override
  public void execute(Runnable task) {
    if (isShutDown) throw new RejectedExecutionException("this reactor was shut down");
    tasks.add(task);
    // A thread of this reactor runs the task next, or wakes another thread when it takes a task.
    // If it stays busy, the timer wakes one.
    if (!isOwnThread()) wakeOne();
  }

  boolean hasTasks() {
    return !tasks.isEmpty();
  }

  /** Gives the socket poller to the reactor. There is one poller, which returns after each poll. */
  void watch(SocketPoller poller) {
    this.poller.set(poller);
    if (!isOwnThread()) wakeOne();
  }

  /** A replaced thread is not one of them, because it takes no further task. */
  private boolean isOwnThread() {
    Worker worker = CURRENT.get();
    return worker != null && worker.reactor() == this && worker.use.get() != Use.REPLACED;
  }

  /**
   * Runs a part of the current task that may block. Meanwhile {@link #replaceBlocked} can replace
   * the thread, which then ends after its task. The caller must be a thread of a reactor.
   */
  static void runReplaceably(Runnable part) {
    AtomicReference<Use> use = CURRENT.get().use;
    use.set(Use.BEGUN);
    try {
      part.run();
    } finally {
      use.updateAndGet(now -> now == Use.REPLACED ? now : Use.NONE);
    }
  }

  /**
   * Replaces each thread that has stayed in one call of {@link #runReplaceably} since the previous
   * call of this method. Only one thread calls it.
   *
   * @param before runs before a new thread starts
   */
  void replaceBlocked(Runnable before) {
    for (Worker worker : workers) {
      if (worker.use.compareAndSet(Use.BEGUN, Use.NOTICED)) continue;
      if (!worker.use.compareAndSet(Use.NOTICED, Use.REPLACED)) continue;
      workers.remove(worker);
      before.run();
      startWorker();
    }
  }

  /** One thread is enough: it wakes the next if it leaves a task in the queue. */
  private void helpBusyThreads() {
    if (!tasks.isEmpty() || poller.get() != null) wakeOne();
  }

  private void wakeOne() {
    Worker sleeper = asleep.poll();
    if (sleeper != null) sleeper.wake();
  }

  /** Rejects new tasks. The threads run the tasks that are queued, and end. */
  @Override
  public void shutdown() {
    isShutDown = true;
    timer.stop();
    while (!asleep.isEmpty()) wakeOne();
  }

  /** Same as {@link #shutdown}, because tasks are short. */
  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return isShutDown;
  }

  @Override
  public boolean isTerminated() {
    return running.getCount() == 0;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return running.await(timeout, unit);
  }

  /** The state of a thread in {@link #runReplaceably}. */
  private enum Use {
    NONE,
    BEGUN,
    NOTICED,
    REPLACED
  }

  private final class Worker implements Runnable {

    private final Thread thread = threads.newThread(this);
    private final AtomicReference<Use> use = new AtomicReference<>(Use.NONE);

    /** Whether the thread that removed this worker from {@code asleep} has finished waking it. */
    private volatile boolean isWoken;

    Reactor reactor() {
      return Reactor.this;
    }

    @Override
    public void run() {
      CURRENT.set(this);
      while (!isShutDown || !tasks.isEmpty()) {
        work();
        // The new thread counts in place of this one, also as a busy thread.
        if (use.get() == Use.REPLACED) return;
        SocketPoller current = poller.getAndSet(null);
        if (current != null) poll(current);
        else if (tasks.isEmpty()) block(LockSupport::park);
      }
      running.countDown();
    }

    void wake() {
      thread.interrupt();
      isWoken = true;
    }

    private void work() {
      for (int done = 0; done < MAX_TASKS_PER_TURN && use.get() != Use.REPLACED; done++) {
        Runnable task = tasks.poll();
        if (task == null) return;
        if (!tasks.isEmpty() && !asleep.isEmpty()) wakeOne();
        perform(task);
      }
    }

    /** The thread survives an exception of a task. Pekko's handler decides how to treat it. */
    private void perform(Runnable task) {
      try {
        task.run();
      } catch (Throwable e) {
        report(e);
      }
    }

    /** Pekko's handler fails on some errors without a message. No other thread may be left. */
    private void report(Throwable failure) {
      try {
        thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
      } catch (RuntimeException ofHandler) {
        LOG.error("A task of the actor threads failed", failure);
      }
    }

    private void poll(SocketPoller current) {
      perform(current::prepare);
      block(current::poll);
    }

    /**
     * Runs an action that may block until the thread is interrupted. An interrupt follows when a
     * task arrives, or at once if one is queued.
     */
    private void block(Runnable blocking) {
      // A task may have left an interrupt. No other thread interrupts this one while it is awake.
      Thread.interrupted();
      asleep.push(this);
      // Other threads add their task first and then look for sleepers, so one of the two sees the
      // other.
      boolean hasWork = (!tasks.isEmpty() || isShutDown) && asleep.remove(this);
      if (hasWork) thread.interrupt();
      else timer.onIdle();
      perform(blocking);
      if (!hasWork) timer.onBusy();
      if (!hasWork && !asleep.remove(this)) {
        // Another thread is waking this one. Wait for its second interrupt, so that it hits no
        // task.
        while (!isWoken) Thread.yield();
        isWoken = false;
      }
      Thread.interrupted();
    }
  }
}
