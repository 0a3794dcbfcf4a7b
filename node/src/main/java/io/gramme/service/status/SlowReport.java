package io.gramme.service.status;

import io.gramme.stats.Delays;
import io.gramme.stats.SlowRequest;
import io.gramme.stats.SlowRequests;
import io.gramme.stats.Wait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Describes slow requests for operators. It contains no keys. */
record SlowReport(SlowRequests slow) {

  private static final double NANOS_PER_MILLI = 1e6;
  private static final double DIGITS = 10;

  /**
   * The document, with the latest request first.
   *
   * @param nowMillis the current time, in milliseconds since 1970
   * @param nowNanos the current time, as {@link System#nanoTime}
   */
  SortedMap<String, Object> tree(long nowMillis, long nowNanos) {
    List<Delays.Period> delays = slow.delays().latest();
    List<SortedMap<String, Object>> requests = new ArrayList<>();
    for (SlowRequest each : slow.latest()) {
      long agoMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - each.endNanos());
      requests.add(tree(each, nowMillis - agoMillis, delays));
    }
    Collections.reverse(requests);
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("threshold_millis", slow.threshold().toMillis());
    tree.put("total", slow.total());
    tree.put("requests", requests);
    return tree;
  }

  private static SortedMap<String, Object> tree(
      SlowRequest request, long atMillis, List<Delays.Period> delays) {
    Map<Wait, Long> waits = request.waits(delays);
    SortedMap<String, Object> millis = new TreeMap<>();
    waits.forEach((wait, nanos) -> millis.put(name(wait), millis(nanos)));
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("at_millis", atMillis);
    tree.put("operation", request.operation());
    tree.put("type", request.type());
    tree.put("refused", request.isRefused());
    tree.put("took_millis", millis(request.endNanos() - request.startNanos()));
    tree.put("waited_millis", millis);
    waits.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .ifPresent(longest -> tree.put("longest_wait", name(longest.getKey())));
    if (!request.slowestPeer().isEmpty()) tree.put("slowest_peer", request.slowestPeer());
    return tree;
  }

  private static String name(Wait wait) {
    return wait.name().toLowerCase(Locale.ROOT);
  }

  private static double millis(long nanos) {
    return Math.round(nanos / NANOS_PER_MILLI * DIGITS) / DIGITS;
  }
}
