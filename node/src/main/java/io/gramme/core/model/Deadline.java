package io.gramme.core.model;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The point in time at which the sender of a command inside this node stops waiting. The command
 * must not begin later: its sender has reported a failure, and it could undo a change that has
 * followed at another node.
 *
 * @param nanos the point in time
 * @param clock returns the current time, monotonic and in nanoseconds
 */
public record Deadline(long nanos, LongSupplier clock) {

  /** The deadline of a command that is sent now. */
  public static Deadline after(Duration timeout, LongSupplier clock) {
    return new Deadline(clock.getAsLong() + timeout.toNanos(), clock);
  }

  public boolean hasPassed() {
    return clock.getAsLong() - nanos >= 0;
  }
}
