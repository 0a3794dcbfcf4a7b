package io.gramme.reactor;

import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs an action at intervals while any thread of a {@link Reactor} is busy. The timer has a thread
 * of its own, because Pekko's select has no timeout.
 *
 * <p>While all threads are idle, the timer waits without a timeout. The first busy thread wakes it,
 * and it then stays for a whole interval. It therefore wakes at most twice per interval, whatever
 * the number of tasks is. Thread-safe.
 */
final class BusyTimer {

  private final long intervalNanos;
  private final Runnable action;
  private final Thread thread;
  private final AtomicInteger busyThreads;
  private volatile boolean isWaiting;
  private volatile boolean isStopped;

  /**
   * @param busyThreads the number of threads that are busy now
   * @param action may also run early, or after the last thread has become idle
   */
  BusyTimer(Duration interval, int busyThreads, Runnable action, ThreadFactory threads) {
    this.intervalNanos = interval.toNanos();
    this.busyThreads = new AtomicInteger(busyThreads);
    this.action = action;
    this.thread = threads.newThread(this::run);
  }

  void start() {
    thread.start();
  }

  void onIdle() {
    busyThreads.decrementAndGet();
  }

  void onBusy() {
    if (busyThreads.getAndIncrement() == 0 && isWaiting) LockSupport.unpark(thread);
  }

  void stop() {
    isStopped = true;
    LockSupport.unpark(thread);
  }

  private void run() {
    while (!isStopped) {
      // A thread counts itself first and then reads the flag, so one of the two sees the other.
      isWaiting = true;
      if (busyThreads.get() == 0) LockSupport.park();
      isWaiting = false;
      LockSupport.parkNanos(intervalNanos);
      action.run();
    }
  }
}
