package io.gramme.platform.stats;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time for which each kind of cleanup has had due work without catching up. It returns to zero
 * again and again while the cleanup keeps up, and grows with a backlog. Thread-safe.
 */
public final class Backlogs {
  /** The kinds of cleanup. Their names are labels of a metric. */
  public enum Work {
    EXPIRY,
    REAPING,
    CHANGE_LOGS,
    COMPACTION,
    HINTS
  }

  private record Part(Work work, Object name) {}

  private final Map<Part, Long> behindSinceNanos = new ConcurrentHashMap<>();
  private final LongSupplier nanos;

  Backlogs(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * Reports whether a part of the work is behind now.
   *
   * @param name of the part, such as a partition; it must be the same after a restart of its actor
   */
  public void report(Work work, Object name, boolean isBehind) {
    Part part = new Part(work, name);
    if (isBehind) behindSinceNanos.putIfAbsent(part, nanos.getAsLong());
    else behindSinceNanos.remove(part);
  }

  /** The work has other parts from now on. */
  public void clear(Work work) {
    behindSinceNanos.keySet().removeIf(part -> part.work() == work);
  }

  /** The kinds that are behind, each with the seconds of its oldest part. */
  public Map<Work, Long> seconds() {
    Map<Work, Long> seconds = new EnumMap<>(Work.class);
    long now = nanos.getAsLong();
    behindSinceNanos.forEach((part, since) ->
        seconds.merge(part.work(), TimeUnit.NANOSECONDS.toSeconds(now - since), Math::max));
    return seconds;
  }
}
