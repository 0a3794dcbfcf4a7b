package io.gramme.platform.stats;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The union of some periods. A question takes logarithmic time: each report to another member
 * explains all slow requests, on a thread of the actors, and most periods exist under overload.
 */
final class CoveredTime {
  /** A part of the union, and the length of all parts before it. */
  private record Part(long lengthNanos, long beforeNanos) {}

  private final NavigableMap<Long, Part> byStart = new TreeMap<>();

  CoveredTime(List<Delays.Period> periods, Set<Wait> causes) {
    List<Delays.Period> sorted =
        periods.stream()
            .filter(it -> causes.contains(it.cause()))
            .sorted(Comparator.comparingLong(Delays.Period::startNanos))
            .toList();
    long end = Long.MIN_VALUE;
    long total = 0;
    for (Delays.Period period : sorted) {
      if (period.endNanos() <= end) continue;
      long start = Math.max(end, period.startNanos());
      end = period.endNanos();
      byStart.put(start, new Part(end - start, total));
      total += end - start;
    }
  }

  /** The covered nanoseconds between two times. */
  long between(long fromNanos, long toNanos) {
    return before(toNanos) - before(fromNanos);
  }

  private long before(long nanos) {
    Map.Entry<Long, Part> last = byStart.floorEntry(nanos);
    if (last == null) return 0;
    return last.getValue().beforeNanos()
        + Math.min(last.getValue().lengthNanos(), nanos - last.getKey());
  }
}
