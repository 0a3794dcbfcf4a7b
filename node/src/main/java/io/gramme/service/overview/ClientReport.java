package io.gramme.service.overview;

import io.gramme.service.status.RingReport;
import io.gramme.stats.Delays;
import io.gramme.stats.FailedRequests;
import io.gramme.stats.History;
import io.gramme.stats.NodeStats;
import io.gramme.stats.SlowRequest;
import io.gramme.stats.Wait;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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

  /** The fields of the report. */
  SortedMap<String, Object> tree(long nowNanos) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("history", history());
    tree.put("latency", latency(nowNanos));
    stats.failed().lastMinute(nowNanos).ifPresent(it -> tree.put("failures", failures(it)));
    return tree;
  }

  private SortedMap<String, Object> history() {
    List<History.Point> points = stats.history().points();
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("reads_per_second", rates(points, History.Point::readsPerSecond));
    tree.put("writes_per_second", rates(points, History.Point::writesPerSecond));
    tree.put("errors_per_second", rates(points, History.Point::errorsPerSecond));
    tree.put("read_p99_micros", points.stream().map(History.Point::readP99Micros).toList());
    tree.put("write_p99_micros", points.stream().map(History.Point::writeP99Micros).toList());
    return tree;
  }

  private static List<Double> rates(
      List<History.Point> points, Function<History.Point, Double> rate) {
    return points.stream().map(rate).map(RingReport::rounded).toList();
  }

  private static SortedMap<String, Object> failures(FailedRequests.Minute minute) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("failed", minute.failed());
    tree.put("requests", minute.requests());
    tree.put("seconds", minute.seconds());
    tree.put("last_age_millis", minute.sinceLast().toMillis());
    tree.put("cause", name(minute.cause()));
    tree.put("bucket", minute.bucket());
    return tree;
  }

  /** The target, and what the slow requests of the last minute waited for longest. */
  private SortedMap<String, Object> latency(long nowNanos) {
    List<Delays.Period> delays = stats.slow().delays().latest();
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
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("target_micros", TimeUnit.NANOSECONDS.toMicros(target.toNanos()));
    tree.put("wait", longest(waits).map(ClientReport::name).orElse(""));
    tree.put("peer", longest(peers).orElse(""));
    return tree;
  }

  private static <T> Optional<T> longest(Map<T, Long> nanos) {
    return nanos.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
  }

  private static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
