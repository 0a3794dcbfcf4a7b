package io.gramme.api.connection;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * The time until which a connection waits for its client. Each response sets and clears it, so it
 * starts a timer only if none would fire early enough. All times are as {@link System#nanoTime}.
 * Not thread-safe.
 */
public final class Deadline {

  private final Consumer<Duration> timer;
  private boolean isSet;
  private long dueNanos;
  private boolean hasTimer;
  private long timerNanos;

  /**
   * @param timer starts the only timer, in place of a running one; it must lead to {@link #onTimer}
   */
  Deadline(Consumer<Duration> timer) {
    this.timer = timer;
  }

  public void set(Duration timeout, long nowNanos) {
    isSet = true;
    dueNanos = nowNanos + timeout.toNanos();
    if (!hasTimer || dueNanos - timerNanos < 0) startTimer(nowNanos);
  }

  public void clear() {
    isSet = false;
  }

  public boolean isSet() {
    return isSet;
  }

  /** Returns whether the deadline has passed. */
  boolean onTimer(long nowNanos) {
    hasTimer = false;
    if (!isSet) return false;
    if (nowNanos - dueNanos >= 0) return true;
    startTimer(nowNanos);
    return false;
  }

  private void startTimer(long nowNanos) {
    hasTimer = true;
    timerNanos = dueNanos;
    timer.accept(Duration.ofNanos(dueNanos - nowNanos));
  }
}
