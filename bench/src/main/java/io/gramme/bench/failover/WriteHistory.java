package io.gramme.bench.failover;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The acknowledged writes of one client. Times are those of {@link System#nanoTime}.
 *
 * @param writes in the order of their acknowledgements
 * @param endNanos the time at which the client has stopped
 */
record WriteHistory(List<Write> writes, long endNanos) {

  /** A write to a key that no other write has. */
  record Write(String key, long acknowledgedNanos) {}

  /** The history of the writes whose keys are not among these. */
  WriteHistory without(Set<String> keys) {
    return new WriteHistory(
        writes.stream().filter(write -> !keys.contains(write.key())).toList(), endNanos);
  }

  /** The longest time without an acknowledgement, between a time and the end. */
  Duration longestGapAfter(long beginNanos) {
    long previous = beginNanos;
    long longest = 0;
    for (Write write : writes) {
      if (write.acknowledgedNanos() - beginNanos < 0) continue;
      longest = Math.max(longest, write.acknowledgedNanos() - previous);
      previous = write.acknowledgedNanos();
    }
    return Duration.ofNanos(Math.max(longest, endNanos - previous));
  }
}
