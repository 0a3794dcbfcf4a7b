package io.gramme.service.overview;

import io.gramme.documents.overview.LatencyTarget;
import io.gramme.documents.overview.RequestFailures;
import io.gramme.documents.overview.RequestHistory;
import io.gramme.platform.stats.Delays;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.platform.stats.History;
import io.gramme.platform.stats.NodeStats;
import io.gramme.platform.stats.SlowRequest;
import io.gramme.platform.stats.Wait;
import io.gramme.service.status.RingReport;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The part of a node's report that describes the requests of its clients. Thread-safe. */
public final class ClientReport {

  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final NodeStats stats;
  private volatile Duration target;

  /**
   * @param target the p99 latency that requests should not exceed
   */
  public ClientReport(NodeStats stats, Duration target) {
    this.stats = stats;
    this.target = target;
  }

  /** Replaces the target after a reload of the settings. */
  public void changeTarget(Duration next) {
    target = next;
  }

  RequestHistory history() {
    List<History.Point> points = stats.history().points();
    return new RequestHistory(
        0,
        rates(points, History.Point::readsPerSecond),
        rates(points, History.Point::writesPerSecond),
        rates(points, History.Point::errorsPerSecond),
        points.stream().map(History.Point::readP99Micros).toList(),
        points.stream().map(History.Point::writeP99Micros).toList());
  }

  private static List<Double> rates(
      List<History.Point> points, Function<History.Point, Double> rate) {
    return points.stream().map(rate).map(RingReport::rounded).toList();
  }

  /** The failures of the last minute; empty if there are none. */
  Optional<RequestFailures> failures(long nowNanos) {
    return stats.failed().lastMinute(nowNanos).map(ClientReport::failures);
  }

  private static RequestFailures failures(FailedRequests.Minute minute) {
    return new RequestFailures(
        minute.failed(),
        minute.requests(),
        minute.seconds(),
        minute.sinceLast().toMillis(),
        name(minute.cause()),
        minute.bucket());
  }

  /** The target, and what the slow requests of the last minute waited for longest. */
  LatencyTarget latency(long nowNanos) {
    Delays.Causes delays = stats.slow().delays().causes();
    Map<Wait, Long> waits = new EnumMap<>(Wait.class);
    Map<String, Long> peers = new HashMap<>();
    for (SlowRequest each : stats.slow().latest()) {
      long tookNanos = each.endNanos() - each.startNanos();
      if (nowNanos - each.endNanos() > MINUTE_NANOS || tookNanos <= target.toNanos()) continue;
      each.waits(delays).forEach((wait, nanos) -> waits.merge(wait, nanos, Long::sum));
      if (!each.slowestPeer().isEmpty()) peers.merge(each.slowestPeer(), tookNanos, Long::sum);
    }
    // The latency of a request does not include its socket.
    waits.remove(Wait.SOCKET);
    return new LatencyTarget(
        TimeUnit.NANOSECONDS.toMicros(target.toNanos()),
        longest(waits).map(ClientReport::name).orElse(""),
        longest(peers).orElse(""));
  }

  private static <T> Optional<T> longest(Map<T, Long> nanos) {
    return nanos.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
  }

  private static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
