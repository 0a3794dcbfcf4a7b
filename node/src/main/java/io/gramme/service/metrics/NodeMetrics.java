package io.gramme.service.metrics;

import io.gramme.cluster.tls.Certificates;
import io.gramme.core.causality.SteadyClock;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.RequestFailure;
import io.gramme.documents.overview.LastBackup;
import io.gramme.platform.stats.Backlogs;
import io.gramme.platform.stats.ConsensusOutcome;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.service.NodeView;
import io.gramme.service.QuorumReach;
import io.gramme.service.overview.FailingPartitions;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.commit.WriterStats;
import io.gramme.storage.records.Compactions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Measures a node. It reads published views and counters, and sends no messages. */
public final class NodeMetrics implements MetricSource {

  /** The reason for acknowledged writes of buffered buckets whose batch failed. */
  static final String LOST_BUFFERED = "buffered_writes_lost";

  private static final double MICROS = 1e6;
  private static final double MILLIS = 1e3;

  private final DataDirectory records;
  private final DataDirectory hints;
  private final NodeView view;
  private final NodeStats stats;
  private final DiskUse disk;
  private final FailingPartitions failing;
  private final long startedNanos = System.nanoTime();

  /**
   * @param root the folder of both data directories
   * @param records the data directory of the node's replicas
   * @param hints the data directory of hints
   * @param blocking the executor for disk access
   */
  public NodeMetrics(
      Path root,
      DataDirectory records,
      DataDirectory hints,
      NodeView view,
      NodeStats stats,
      Executor blocking) {
    this.records = records;
    this.hints = hints;
    this.view = view;
    this.stats = stats;
    this.disk = new DiskUse(root, records.changeLogs(), blocking);
    this.failing =
        new FailingPartitions(records.nodeId(), view, () -> records.writes().fault().isPresent());
  }

  @Override
  public CompletionStage<List<MetricSample>> onDisk() {
    return disk.measure();
  }

  @Override
  public List<MetricSample> now() {
    long nanos = System.nanoTime();
    Duration uptime = Duration.ofNanos(nanos - startedNanos);
    BackgroundMetrics background = new BackgroundMetrics(view, view.nowMillis(), uptime);
    WriterStats recordsWriter = records.writer().stats();
    WriterStats hintsWriter = hints.writer().stats();
    List<MetricSample> all = new ArrayList<>(counters());
    long lost = recordsWriter.totals().lostBuffered() + hintsWriter.totals().lostBuffered();
    all.add(new MetricSample(Metric.DATA_DISCARDED, LOST_BUFFERED, lost));
    all.add(new MetricSample(Metric.REQUESTS_IN_FLIGHT, "read", stats.reads().inFlight()));
    all.add(new MetricSample(Metric.REQUESTS_IN_FLIGHT, "write", stats.writes().inFlight()));
    all.addAll(writer("records", recordsWriter));
    all.addAll(writer("hints", hintsWriter));
    all.addAll(compactions("records", records.compactions()));
    all.addAll(compactions("hints", hints.compactions()));
    all.add(MetricSample.of(Metric.CHANGE_LOG_ENTRIES, records.changeLogs().entriesWritten()));
    all.add(
        MetricSample.of(Metric.CHANGE_LOG_ENTRIES_TRIMMED, records.changeLogs().entriesTrimmed()));
    all.addAll(background.admission());
    all.addAll(backlogs());
    all.addAll(background.hints(stats.lastMinute(Metric.HINTS_DELIVERED, nanos)));
    all.addAll(background.antiEntropy());
    all.add(
        MetricSample.of(
            Metric.INDEX_PARTITIONS_INCOMPLETE, records.partitionsWithIncompleteIndexes()));
    all.add(MetricSample.of(Metric.INDEX_FIELD_MISSES, records.declaredIndexes().misses()));
    all.addAll(background.transfers());
    all.addAll(ring());
    all.addAll(failingPartitions());
    all.addAll(lateMembers());
    all.addAll(clock(view.time()));
    view.tls().ifPresent(tls -> all.add(expiry(tls.certificates())));
    all.add(MetricSample.of(Metric.OPEN, view.isOpen() ? 1 : 0));
    newestBackup().ifPresent(begin -> all.add(backupAge(begin)));
    all.addAll(ProcessMetrics.OWN.now());
    all.add(new MetricSample(Metric.BUILD, BuildVersion.OURS.number(), 1));
    all.add(MetricSample.of(Metric.UPTIME_SECONDS, uptime.toSeconds()));
    return all;
  }

  private List<MetricSample> counters() {
    List<MetricSample> all = new ArrayList<>();
    stats
        .totals()
        .forEach((metric, total) ->
            all.add(
                metric.kind() == Metric.Kind.DISCARD
                    ? MetricSample.of(Metric.DATA_DISCARDED, metric, total)
                    : MetricSample.of(metric, total)));
    for (ConsensusOutcome outcome : ConsensusOutcome.values()) {
      String label = outcome.name().toLowerCase(Locale.ROOT);
      all.add(new MetricSample(Metric.CONSENSUS_ROUNDS, label, stats.total(outcome)));
    }
    return all;
  }

  private List<MetricSample> backlogs() {
    Map<Backlogs.Work, Long> seconds = stats.backlogs().seconds();
    return Arrays.stream(Backlogs.Work.values())
        .map(work -> MetricSample.of(Metric.BACKLOG_SECONDS, work, seconds.getOrDefault(work, 0L)))
        .toList();
  }

  private static List<MetricSample> compactions(String store, Compactions now) {
    return List.of(
        new MetricSample(Metric.STORAGE_DEAD_BYTES, store, now.deadBytes()),
        new MetricSample(Metric.STORAGE_COMPACTION_STEPS, store, now.steps()));
  }

  private static List<MetricSample> writer(String store, WriterStats now) {
    double wait = now.longestWaitMicros() / MICROS;
    WriterStats.Totals totals = now.totals();
    return List.of(
        new MetricSample(Metric.WRITE_QUEUE_OBJECTS, store, now.queuedObjects()),
        new MetricSample(Metric.WRITE_QUEUE_BYTES, store, now.queuedBytes()),
        new MetricSample(Metric.WRITE_QUEUE_SECONDS, store, wait),
        new MetricSample(Metric.WRITE_QUEUE_REFUSED, store, totals.refusedObjects()),
        new MetricSample(Metric.WRITE_BATCHES, store, totals.batches()),
        new MetricSample(Metric.WRITE_BATCHES_SYNCED, store, totals.syncedBatches()),
        new MetricSample(Metric.WRITE_BATCHES_FAILED, store, totals.failedBatches()),
        new MetricSample(Metric.WRITTEN_OBJECTS, store, totals.writtenObjects()));
  }

  private static MetricSample expiry(Certificates certificates) {
    long seconds = Duration.between(Instant.now(), certificates.expiry()).toSeconds();
    return MetricSample.of(Metric.CERTIFICATE_EXPIRES_SECONDS, seconds);
  }

  /** On a network, the lack of any backup counts after a grace period, also without a folder. */
  private Optional<Instant> newestBackup() {
    Optional<Instant> newest = view.reports().newestBackup();
    if (!view.exposure().isExposed() || newest.filter(Instant.MIN::isBefore).isPresent())
      return newest;
    Instant limit = Instant.ofEpochMilli(view.nowMillis()).minus(LastBackup.MAX_AGE);
    return view.reports().backupDuty().filter(limit::isAfter).map(any -> Instant.MIN);
  }

  private MetricSample backupAge(Instant begin) {
    boolean isNone = begin.equals(Instant.MIN);
    double seconds = (view.nowMillis() - (isNone ? 0 : begin.toEpochMilli())) / MILLIS;
    return MetricSample.of(
        Metric.BACKUP_AGE_SECONDS, isNone ? Double.POSITIVE_INFINITY : Math.max(0, seconds));
  }

  private static List<MetricSample> clock(SteadyClock time) {
    return List.of(
        MetricSample.of(Metric.CLOCK_JUMP_SECONDS, time.jumpMillis() / MILLIS),
        MetricSample.of(Metric.CLOCK_IN_DOUBT, time.isUncertain() ? 1 : 0));
  }

  private List<MetricSample> failingPartitions() {
    Map<RequestFailure, Integer> now = failing.now();
    Map<String, Integer> worst = new TreeMap<>();
    for (RequestFailure kind : RequestFailure.values())
      worst.merge(operation(kind), now.getOrDefault(kind, 0), Math::max);
    return worst.entrySet().stream()
        .map(each -> new MetricSample(Metric.PARTITIONS_FAILING, each.getKey(), each.getValue()))
        .toList();
  }

  /** Only this node and the late ones have a sample, because a ring can have many members. */
  private List<MetricSample> lateMembers() {
    Map<NodeId, Integer> members = new TreeMap<>(Map.of(records.nodeId(), 0));
    for (NodeId late : view.lateness().lasting().keySet()) members.put(late, 1);
    return members.entrySet().stream()
        .map(it -> new MetricSample(Metric.MEMBER_LATE, it.getKey().value(), it.getValue()))
        .toList();
  }

  private static String operation(RequestFailure kind) {
    if (kind.isOfReads()) return "read";
    return kind == RequestFailure.WRITES ? "write" : "list";
  }

  private List<MetricSample> ring() {
    NodeId self = records.nodeId();
    long epoch = view.ring().map(ring -> ring.version().epoch()).orElse(0L);
    // An alert subtracts these two, so both count the same nodes: those that the status calls
    // members.
    List<NodeId> members =
        view.ring().map(ring -> List.copyOf(ring.participants())).orElse(List.of());
    long reachable = members.stream().filter(view.peers().reachable()::contains).count();
    int owned = view.ring().map(ring -> ring.partitionsOf(self).size()).orElse(0);
    int withoutQuorum = QuorumReach.of(view, self).map(QuorumReach::partitionsWithout).orElse(0);
    long ignored = view.clock().ignoredReadings();
    return List.of(
        MetricSample.of(Metric.RING_EPOCH, epoch),
        MetricSample.of(Metric.RING_MEMBERS, members.size()),
        MetricSample.of(Metric.PARTITIONS_OWNED, owned),
        MetricSample.of(Metric.PEERS_REACHABLE, reachable),
        MetricSample.of(Metric.PARTITIONS_WITHOUT_QUORUM, withoutQuorum),
        MetricSample.of(Metric.CLOCK_READINGS_IGNORED, ignored));
  }
}
