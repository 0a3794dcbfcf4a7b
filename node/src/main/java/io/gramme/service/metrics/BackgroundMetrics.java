package io.gramme.service.metrics;

import io.gramme.platform.admission.AdmissionView;
import io.gramme.platform.stats.Metric;
import io.gramme.repair.antientropy.AntiEntropyView;
import io.gramme.repair.antientropy.AntiEntropyView.PairView;
import io.gramme.repair.reaping.TombstonesView;
import io.gramme.repair.transfer.TransfersView;
import io.gramme.repair.transfer.TransfersView.Incoming;
import io.gramme.repair.transfer.TransfersView.Phase;
import io.gramme.replica.hints.HintsView;
import io.gramme.service.NodeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Measures the background work of a node.
 *
 * @param nowMillis the wall clock
 * @param uptime the time since the start of the node
 */
record BackgroundMetrics(NodeView view, long nowMillis, Duration uptime) {

  private static final double MILLIS = 1e3;
  private static final double MINUTE_SECONDS = 60;

  /**
   * The metrics of hints and range repairs.
   *
   * @param delivered the number of hints delivered in the last minute
   */
  List<MetricSample> hints(long delivered) {
    HintsView now = view.hints();
    List<MetricSample> all = new ArrayList<>();
    now.targets()
        .forEach((target, hints) -> {
          String name = target.value();
          all.add(new MetricSample(Metric.HINTS, name, hints.hints()));
          all.add(new MetricSample(Metric.HINT_BYTES, name, hints.bytes()));
          // 0 also for new hints whose time is not published yet.
          long since = hints.oldestSinceMillis();
          double age = since == 0 ? 0 : secondsSince(since);
          all.add(new MetricSample(Metric.HINT_OLDEST_SECONDS, name, age));
        });
    all.add(MetricSample.of(Metric.HINT_LIMIT_BYTES, now.bytesLimit()));
    all.add(MetricSample.of(Metric.HINT_ETA_SECONDS, eta(now.hints(), delivered)));
    all.add(MetricSample.of(Metric.RANGES_PENDING_REPAIR, now.pendingRanges()));
    return all;
  }

  /** Infinite if no hint was delivered in the last minute. */
  private static double eta(long hints, long delivered) {
    if (hints == 0) return 0;
    return delivered == 0 ? Double.POSITIVE_INFINITY : hints * MINUTE_SECONDS / delivered;
  }

  /** The metrics of anti-entropy and reaping. */
  List<MetricSample> antiEntropy() {
    AntiEntropyView now = view.antiEntropy();
    List<MetricSample> all = new ArrayList<>();
    all.add(MetricSample.of(Metric.ANTI_ENTROPY_RUNNING, now.running()));
    addPairs(all, now.pairs());
    all.add(MetricSample.of(Metric.PARTITIONS_UNVERIFIED, now.unverified().size()));
    int withoutVote = view.reports().withoutVote().map(Set::size).orElse(0);
    all.add(MetricSample.of(Metric.PARTITIONS_WITHOUT_VOTE, withoutVote));
    all.add(MetricSample.of(Metric.FULL_REPAIRS_PENDING, now.pendingRepairs().size()));
    TombstonesView tombstones = view.reports().tombstones();
    double age = tombstones.count() == 0 ? 0 : secondsSince(tombstones.oldestMillis());
    all.add(MetricSample.of(Metric.TOMBSTONES, tombstones.count()));
    all.add(MetricSample.of(Metric.TOMBSTONE_OLDEST_SECONDS, age));
    all.add(MetricSample.of(Metric.REAP_ROUNDS_BLOCKED, tombstones.blockedRounds()));
    return all;
  }

  /** The age of a pair that was not equal since the start of the node is the uptime. */
  private void addPairs(List<MetricSample> all, List<PairView> pairs) {
    long agreed = pairs.stream().filter(pair -> pair.lastEqualMillis() >= 0).count();
    double[] ages =
        pairs.stream()
            .mapToDouble(pair ->
                pair.lastEqualMillis() >= 0
                    ? secondsSince(pair.lastEqualMillis())
                    : uptime.toMillis() / MILLIS)
            .sorted()
            .toArray();
    double median = ages.length == 0 ? 0 : ages[ages.length / 2];
    double oldest = ages.length == 0 ? 0 : ages[ages.length - 1];
    all.add(new MetricSample(Metric.ANTI_ENTROPY_PAIRS, "agreed", agreed));
    all.add(new MetricSample(Metric.ANTI_ENTROPY_PAIRS, "not_yet", pairs.size() - agreed));
    all.add(new MetricSample(Metric.ANTI_ENTROPY_AGREEMENT_AGE_SECONDS, "median", median));
    all.add(new MetricSample(Metric.ANTI_ENTROPY_AGREEMENT_AGE_SECONDS, "oldest", oldest));
  }

  /** The metrics of transfers. */
  List<MetricSample> transfers() {
    TransfersView now = view.reports().transfers();
    List<MetricSample> all = new ArrayList<>();
    for (Phase phase : Phase.values()) {
      long count = now.incoming().stream().filter(each -> each.phase() == phase).count();
      all.add(MetricSample.of(Metric.TRANSFERS, phase, count));
    }
    long failing = now.incoming().stream().filter(each -> !each.lastError().isEmpty()).count();
    long eta = now.incoming().stream().mapToLong(Incoming::etaSeconds).max().orElse(0);
    all.add(MetricSample.of(Metric.TRANSFERS_FAILING, failing));
    all.add(MetricSample.of(Metric.TRANSFERS_PAUSED, now.isPaused() ? 1 : 0));
    all.add(MetricSample.of(Metric.TRANSFER_BYTES_PER_SECOND, now.bytesPerSecond()));
    all.add(MetricSample.of(Metric.TRANSFER_ETA_SECONDS, Math.max(0, eta)));
    all.add(
        MetricSample.of(
            Metric.TRANSFERS_OUTGOING,
            now.outgoing().partitionsNotChecked() + now.outgoing().partitionsUnfinished()));
    all.add(MetricSample.of(Metric.RECORDS_CLEANED_UP, now.outgoing().recordsCleanedUp()));
    return all;
  }

  /** The metrics of admission control; none before its first report. */
  List<MetricSample> admission() {
    List<MetricSample> all = new ArrayList<>();
    view.reports().admission().ifPresent(now -> addAdmission(all, now));
    return all;
  }

  private static void addAdmission(List<MetricSample> all, AdmissionView now) {
    now.queues()
        .forEach((work, queue) -> {
          all.add(MetricSample.of(Metric.BACKGROUND_WAITING, work, queue.waiting()));
          all.add(MetricSample.of(Metric.BACKGROUND_GRANTED, work, queue.granted()));
          all.add(MetricSample.of(Metric.BACKGROUND_REFUSED, work, queue.refused()));
        });
    all.add(MetricSample.of(Metric.BACKGROUND_SLICES_PER_SECOND, now.rate()));
    all.add(
        MetricSample.of(
            Metric.BACKGROUND_THROTTLED_SECONDS, now.throttledFor().toMillis() / MILLIS));
  }

  private double secondsSince(long millis) {
    return Math.max(0, nowMillis - millis) / MILLIS;
  }
}
