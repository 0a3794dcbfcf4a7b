package io.gramme.service.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.config.Exposure;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.HintStatus;
import io.gramme.documents.TransferStatus;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.antientropy.AntiEntropyView;
import io.gramme.repair.reaping.TombstonesView;
import io.gramme.repair.transfer.TransfersView;
import io.gramme.replica.hints.HintsView;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.StorageSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMetricsTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");

  private final NodeView view = TestViews.create();
  private final NodeStats stats = new NodeStats(System.nanoTime());
  private final List<Runnable> diskTasks = new ArrayList<>();

  @TempDir private Path root;
  private DataDirectory records;
  private DataDirectory hints;
  private NodeMetrics metrics;

  @BeforeEach
  void open() {
    SplittableRandom random = new SplittableRandom(7);
    StorageSettings memory = StorageSettings.DEFAULTS.withEngine(EngineChoice.MEMORY);
    records = TestDirectory.at(root, memory).node(ANN).randomness(random::nextLong).open();
    hints =
        TestDirectory.at(root.resolve("hints"), memory)
            .node(ANN)
            .randomness(random::nextLong)
            .open();
    metrics = new NodeMetrics(root, records, hints, view, stats, diskTasks::add);
  }

  @AfterEach
  void close() {
    hints.close();
    records.close();
  }

  private double value(Metric metric, String labelValue) {
    List<Double> values =
        metrics.now().stream()
            .filter(each -> each.metric() == metric && each.labelValue().equals(labelValue))
            .map(MetricSample::value)
            .toList();
    assertThat(values).as("%s of '%s'", metric, labelValue).hasSize(1);
    return values.get(0);
  }

  private double value(Metric metric) {
    return value(metric, "");
  }

  @Test
  void returnsEachCounterOnceUnderItsNameOrAsAReason() {
    for (Metric counter : stats.totals().keySet()) {
      List<MetricSample> before = metrics.now();
      stats.count(counter, 5);
      List<MetricSample> moved =
          metrics.now().stream()
              .filter(each -> each.value() == 5 && !before.contains(each))
              .filter(each -> named(counter).contains(each.metric() + each.labelValue()))
              .toList();
      assertThat(moved).as("%s", counter).hasSize(1);
    }
  }

  private static Set<String> named(Metric counter) {
    return Set.of(counter.name(), Metric.DATA_DISCARDED + counter.name().toLowerCase(Locale.ROOT));
  }

  @Test
  void returnsEachReasonOfDiscardedDataFromTheStart() {
    Set<String> reasons = new TreeSet<>();
    for (MetricSample each : metrics.now())
      if (each.metric() == Metric.DATA_DISCARDED) reasons.add(each.labelValue());
    assertThat(reasons)
        .containsExactly(
            "buffered_writes_lost",
            "hints_dropped",
            "hints_refused",
            "last_write_discards",
            "scrub_damaged",
            "sibling_cap_refusals",
            "tombstones_reaped",
            "vector_prunings",
            "versions_expired");
  }

  /** The alert for an unreachable member subtracts the two. */
  @Test
  void countsLeavingMemberButNoStrangerAsMemberAndAsReachable() {
    NodeId stranger = new NodeId("cat");
    RingVersion both = RingVersion.first(List.of(Member.of(ANN), Member.of(BOB)), 16, 3);
    view.publishRing(Ring.of(both.next(ANN, 1, List.of(Member.of(ANN)), Ring.of(both).progress())));
    view.publishPeers(new Peers(Map.of(stranger, new Peers.Peer(stranger, "", true))));
    assertThat(value(Metric.RING_MEMBERS)).isEqualTo(2);
    assertThat(value(Metric.PEERS_REACHABLE)).isZero();

    view.publishPeers(new Peers(Map.of(BOB, new Peers.Peer(BOB, "", true))));
    assertThat(value(Metric.PEERS_REACHABLE)).isEqualTo(1);
  }

  @Test
  void countsPartitionsThatFailOnlyWithQuorumsOfOneBucket() {
    NodeId cat = new NodeId("cat");
    assertThat(failing()).as("without a ring").containsExactly(0.0, 0.0, 0.0);
    List<Member> members = List.of(Member.of(ANN), Member.of(BOB), Member.of(cat));
    view.publishRing(Ring.of(RingVersion.first(members, 16, 3)));
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    view.publishCatalog(BucketCatalog.EMPTY);
    Peers.Peer bob = new Peers.Peer(BOB, "", true);
    view.publishPeers(new Peers(Map.of(BOB, bob)));
    assertThat(failing()).containsExactly(0.0, 0.0, 0.0);

    view.publishCatalog(withCarts("w", 3));
    assertThat(value(Metric.PARTITIONS_WITHOUT_QUORUM)).isZero();
    assertThat(failing()).containsExactly(0.0, 16.0, 0.0);

    view.publishCatalog(withCarts("n_val", 1));
    double ofCat = view.ring().orElseThrow().partitionsOf(cat).size();
    assertThat(failing()).containsExactly(ofCat, 0.0, ofCat);

    view.publishPeers(new Peers(Map.of(BOB, bob, cat, new Peers.Peer(cat, "", true))));
    assertThat(failing()).containsExactly(0.0, 0.0, 0.0);
  }

  private List<Double> failing() {
    return Stream.of("read", "write", "list")
        .map(operation -> value(Metric.PARTITIONS_FAILING, operation))
        .toList();
  }

  private static BucketCatalog withCarts(String property, int value) {
    BucketCatalog.Scope carts = BucketCatalog.Scope.of(Bucket.of("carts"));
    BucketCatalog empty = BucketCatalog.EMPTY;
    return empty.with(carts, empty.changed(carts, Map.of(property, value), HybridTime.ZERO, "ann"));
  }

  @Test
  void returnsHintsByTargetWithTheirRemainingTime() {
    long now = System.currentTimeMillis();
    assertThat(value(Metric.HINT_ETA_SECONDS)).isZero();
    HintStatus.Target bob = new HintStatus.Target(30, 4_000, now - 90_000, 0, 0, 0, false, "", 0);
    view.publishHints(() ->
        new HintsView(
            true,
            false,
            new TreeMap<>(Map.of(BOB, bob)),
            new TreeMap<>(Map.of(BOB, new TreeSet<>(Set.of(1, 2)))),
            4_000,
            9_000));
    assertThat(value(Metric.HINTS, "bob")).isEqualTo(30);
    assertThat(value(Metric.HINT_BYTES, "bob")).isEqualTo(4_000);
    assertThat(value(Metric.HINT_OLDEST_SECONDS, "bob")).isGreaterThanOrEqualTo(90);
    assertThat(value(Metric.HINT_LIMIT_BYTES)).isEqualTo(9_000);
    assertThat(value(Metric.RANGES_PENDING_REPAIR)).isEqualTo(2);
    assertThat(value(Metric.HINT_ETA_SECONDS)).isInfinite();
    stats.count(Metric.HINTS_DELIVERED, 60);
    assertThat(value(Metric.HINT_ETA_SECONDS)).isEqualTo(30);
  }

  @Test
  void returnsTheUptimeAsTheAgeOfAPairThatWasNeverEqual() {
    long now = System.currentTimeMillis();
    view.publishAntiEntropy(
        new AntiEntropyView(
            List.of(
                new AntiEntropyView.PairView(1, BOB, false, false, now - 50_000, null),
                new AntiEntropyView.PairView(2, BOB, false, false, now - 10_000, null),
                new AntiEntropyView.PairView(3, BOB, false, true, -1, null)),
            1,
            List.of(4),
            new TreeSet<>(Set.of(1, 2, 3)),
            AntiEntropyView.NONE.raised(),
            FilledReplicas.UNKNOWN,
            AntiEntropyView.NONE.totals()));
    view.reports().publishTombstones(new TombstonesView(7, now - 20_000, 2, ""));
    assertThat(value(Metric.ANTI_ENTROPY_PAIRS, "agreed")).isEqualTo(2);
    assertThat(value(Metric.ANTI_ENTROPY_PAIRS, "not_yet")).isEqualTo(1);
    assertThat(value(Metric.ANTI_ENTROPY_AGREEMENT_AGE_SECONDS, "oldest"))
        .isGreaterThanOrEqualTo(50);
    assertThat(value(Metric.PARTITIONS_UNVERIFIED)).isEqualTo(3);
    assertThat(value(Metric.FULL_REPAIRS_PENDING)).isEqualTo(1);
    assertThat(value(Metric.TOMBSTONES)).isEqualTo(7);
    assertThat(value(Metric.TOMBSTONE_OLDEST_SECONDS)).isGreaterThanOrEqualTo(20);
    assertThat(value(Metric.REAP_ROUNDS_BLOCKED)).isEqualTo(2);
  }

  @Test
  void returnsTransfersByPhase() {
    var fetching =
        new TransfersView.Incoming(
            3, List.of(BOB), ANN, TransfersView.Phase.FETCHING, 1, 2, 500, 40, "bob is away");
    view.reports()
        .publishTransfers(
            new TransfersView(true, List.of(fetching), new TransferStatus.Outgoing(1, 2, 9, "")));
    assertThat(value(Metric.TRANSFERS, "fetching")).isEqualTo(1);
    assertThat(value(Metric.TRANSFERS, "complete")).isZero();
    assertThat(value(Metric.TRANSFERS_FAILING)).isEqualTo(1);
    assertThat(value(Metric.TRANSFERS_PAUSED)).isEqualTo(1);
    assertThat(value(Metric.TRANSFER_BYTES_PER_SECOND)).isEqualTo(500);
    assertThat(value(Metric.TRANSFER_ETA_SECONDS)).isEqualTo(40);
    assertThat(value(Metric.TRANSFERS_OUTGOING)).isEqualTo(3);
    assertThat(value(Metric.RECORDS_CLEANED_UP)).isEqualTo(9);
  }

  @Test
  void returnsTheRingAndTheClock() {
    assertThat(value(Metric.RING_EPOCH)).isZero();
    view.publishRing(Ring.of(RingVersion.first(List.of(Member.of(ANN), Member.of(BOB)), 16, 2)));
    assertThat(value(Metric.RING_EPOCH)).isEqualTo(1);
    assertThat(value(Metric.RING_MEMBERS)).isEqualTo(2);
    assertThat(value(Metric.PARTITIONS_OWNED)).isEqualTo(8);
    view.clock().observe(HybridTime.ofMillis(view.nowMillis() + Duration.ofDays(1).toMillis()));
    assertThat(value(Metric.CLOCK_READINGS_IGNORED)).isEqualTo(1);
  }

  @Test
  void measuresTheDiskOnceForConcurrentRequests() throws Exception {
    var first = metrics.onDisk().toCompletableFuture();
    var second = metrics.onDisk().toCompletableFuture();
    assertThat(diskTasks).hasSize(1);
    diskTasks.get(0).run();
    assertThat(second.join()).isEqualTo(first.join());
    Files.write(root.resolve("db").resolve("1.sst"), new byte[1_234]);
    var third = metrics.onDisk().toCompletableFuture();
    assertThat(diskTasks).hasSize(2);
    diskTasks.get(1).run();
    assertThat(recordBytes(third.join())).isEqualTo(recordBytes(first.join()) + 1_234);
  }

  private static double recordBytes(List<MetricSample> found) {
    return found.stream()
        .filter(
            each -> each.metric() == Metric.STORAGE_BYTES && each.labelValue().equals("records"))
        .mapToDouble(MetricSample::value)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void returnsAgeOfTheNewestBackup() {
    view.reports().publishNewestBackup(Instant.MIN);
    assertThat(value(Metric.BACKUP_AGE_SECONDS)).isInfinite();
    view.reports().publishNewestBackup(Instant.now().minusSeconds(60));
    assertThat(value(Metric.BACKUP_AGE_SECONDS)).isBetween(60.0, 3_600.0);
  }

  @Test
  void returnsInfiniteAgeOnNetworkWithoutBackupsAfterGrace() {
    view.publishExposure(new Exposure(List.of(), true, true));
    view.reports().publishBackupDuty(Instant.now().minus(Duration.ofHours(47)));
    assertThat(metrics.now()).noneMatch(it -> it.metric() == Metric.BACKUP_AGE_SECONDS);
    view.reports().publishBackupDuty(Instant.now().minus(Duration.ofHours(49)));
    assertThat(value(Metric.BACKUP_AGE_SECONDS)).isInfinite();
    view.reports().publishNewestBackup(Instant.now().minusSeconds(60));
    assertThat(value(Metric.BACKUP_AGE_SECONDS)).isBetween(60.0, 3_600.0);
  }

  @Test
  void returnsMemoryByArea() throws Exception {
    assertThat(value(Metric.MEMORY_USED_BYTES, "heap")).isPositive();
    assertThat(value(Metric.MEMORY_USED_BYTES, "direct")).isNotNegative();
    Path status = root.resolve("status");
    Files.writeString(status, "VmPeak:\t 9 kB\nVmRSS:\t  2048 kB\n");
    assertThat(new ProcessMetrics(status).resident()).isEqualTo(OptionalLong.of(2048 * 1024));
    assertThat(new ProcessMetrics(root.resolve("none")).resident()).isEmpty();
  }

  @Test
  void returnsEachMetricWhoseSourceExists() {
    Set<Metric> expected = EnumSet.allOf(Metric.class);
    expected.removeIf(metric -> metric.kind() == Metric.Kind.DISCARD);
    // Metrics of the HTTP server and the disk, and those that need a peer, a certificate,
    // a backup directory or a first measurement.
    expected.removeAll(
        EnumSet.of(
            Metric.HTTP_REQUESTS_IN_FLIGHT,
            Metric.HTTP_REQUESTS_WAITING,
            Metric.HTTP_BODIES_IN_FLIGHT_BYTES,
            Metric.HTTP_BODIES_REFUSED,
            Metric.HTTP_INTERNAL_ERRORS,
            Metric.PROTOBUF_CONNECTIONS,
            Metric.REDIS_CONNECTIONS,
            Metric.REDIS_REFUSALS,
            Metric.READY,
            Metric.CERTIFICATE_EXPIRES_SECONDS,
            Metric.CLOCK_SKEW_SECONDS,
            Metric.CLOCK_UNCERTAINTY_SECONDS,
            Metric.CLOCK_JUMP_SECONDS,
            Metric.CLOCK_IN_DOUBT,
            Metric.SCRAPE_OMISSIONS,
            Metric.STORAGE_BYTES,
            Metric.CHANGE_LOG_BYTES,
            Metric.STORAGE_FREE_BYTES,
            Metric.STORAGE_SIZE_BYTES,
            Metric.BACKUP_AGE_SECONDS,
            Metric.HINTS,
            Metric.HINT_BYTES,
            Metric.HINT_OLDEST_SECONDS,
            Metric.BACKGROUND_WAITING,
            Metric.BACKGROUND_GRANTED,
            Metric.BACKGROUND_REFUSED,
            Metric.BACKGROUND_SLICES_PER_SECOND,
            Metric.BACKGROUND_THROTTLED_SECONDS));
    Set<Metric> read = EnumSet.noneOf(Metric.class);
    metrics.now().forEach(each -> read.add(each.metric()));
    assertThat(read).containsAll(expected);
  }
}
