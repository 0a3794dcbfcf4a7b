package io.gramme.model;

import java.time.Duration;

/**
 * The point in time at which the sender of a command inside this node stops waiting. The command
 * must not begin later: its sender has reported a failure, and it could undo a change that has
 * followed at another node.
 *
 * @param nanos a value of {@link System#nanoTime}
 */
public record Deadline(long nanos) {

  /** The deadline of a command that is sent now. */
  public static Deadline after(Duration timeout) {
    return new Deadline(System.nanoTime() + timeout.toNanos());
  }

  public boolean hasPassed() {
    return System.nanoTime() - nanos >= 0;
  }
}
