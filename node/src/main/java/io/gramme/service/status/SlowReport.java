package io.gramme.service.status;

import io.gramme.documents.SlowList;
import io.gramme.platform.stats.Delays;
import io.gramme.platform.stats.SlowRequest;
import io.gramme.platform.stats.SlowRequests;
import io.gramme.platform.stats.Wait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
  SlowList document(long nowMillis, long nowNanos) {
    Delays.Causes delays = slow.delays().causes();
    List<SlowList.Request> requests = new ArrayList<>();
    for (SlowRequest each : slow.latest()) {
      long agoMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - each.endNanos());
      requests.add(request(each, nowMillis - agoMillis, delays));
    }
    Collections.reverse(requests);
    return new SlowList(slow.threshold().toMillis(), slow.total(), requests);
  }

  private static SlowList.Request request(
      SlowRequest request, long atMillis, Delays.Causes delays) {
    Map<Wait, Long> waits = request.waits(delays);
    Map<String, Double> millis = new TreeMap<>();
    waits.forEach((wait, nanos) -> millis.put(name(wait), millis(nanos)));
    return new SlowList.Request(
        atMillis,
        request.operation(),
        request.type(),
        request.isRefused(),
        millis(request.endNanos() - request.startNanos()),
        millis,
        waits.entrySet().stream().max(Map.Entry.comparingByValue()).map(it -> name(it.getKey())),
        Optional.of(request.slowestPeer()).filter(peer -> !peer.isEmpty()));
  }

  private static String name(Wait wait) {
    return wait.name().toLowerCase(Locale.ROOT);
  }

  private static double millis(long nanos) {
    return Math.round(nanos / NANOS_PER_MILLI * DIGITS) / DIGITS;
  }
}
