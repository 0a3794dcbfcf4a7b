package io.gramme.service.overview;

import io.gramme.cluster.ringstate.RingState;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.config.NodeSettings.MemberSettings;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.documents.overview.DiskSpace;
import io.gramme.documents.overview.FailingKey;
import io.gramme.documents.overview.IncomingMoves;
import io.gramme.documents.overview.IndexBuild;
import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberFigures;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.MissingVotes;
import io.gramme.documents.overview.Move;
import io.gramme.documents.overview.RejectedProcess;
import io.gramme.documents.overview.StoredHints;
import io.gramme.documents.overview.UnusedSetting;
import io.gramme.documents.overview.UnverifiedPartitions;
import io.gramme.documents.overview.WriteFault;
import io.gramme.platform.stats.FailingKeys;
import io.gramme.platform.stats.Latency;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.transfer.TransfersView;
import io.gramme.repair.transfer.TransfersView.Incoming;
import io.gramme.replica.hints.HintsView;
import io.gramme.service.NodeView;
import io.gramme.service.ProtobufPort;
import io.gramme.service.backup.Backups;
import io.gramme.service.status.Admin;
import io.gramme.service.status.RingReport;
import io.gramme.storage.DataDirectory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The report of this node about itself. {@link #sample} and {@link #disk} update the parts that no
 * other component holds in memory. Thread-safe.
 */
public final class NodeReport {

  private static final long MINUTE_SECONDS = 60;
  private static final String NOT_READY = "not ready";
  private static final String DAMAGED_TABLE = "damaged_table";
  private static final String UNVERIFIED = "unverified";
  private static final String WITHOUT_VOTE = "without vote";
  private static final String WRITE_FAULT = "write_fault";
  private static final String HINT_FAULT = "hint_write_fault";
  private static final String FAILING = "failing ";
  private static final String UNREACHABLE = "unreachable ";
  private static final String REACHABLE = "reachable ";

  /** The metrics that count damaged or lost data. */
  private static final List<Metric> DAMAGE = List.of(Metric.SCRUB_DAMAGED, Metric.HINTS_DROPPED);

  private final Sources sources;
  private final long startedNanos = System.nanoTime();
  private final long startedMillis;
  private final DiskReport disk;
  private final ProcessUse process = new ProcessUse();
  private volatile ConditionTimes conditions = ConditionTimes.NONE;
  private volatile Optional<MemberReport> last = Optional.empty();
  private volatile long damageMillis;
  private long damageCount;

  /**
   * The components that the report describes.
   *
   * @param hints the directory of the hint store
   * @param installation how an operator starts this node
   */
  public record Sources(
      Admin admin,
      NodeView view,
      NodeStats stats,
      ClientReport clients,
      DataDirectory directory,
      DataDirectory hints,
      Backups backups,
      Installation installation,
      MemberSettings member) {}

  /** The directory ends its repair a moment before the view shows its partitions as verified. */
  private volatile boolean isFirstComparison;

  public NodeReport(Sources sources) {
    this.sources = sources;
    this.startedMillis = sources.view().nowMillis();
    this.disk = new DiskReport(sources.view(), sources.directory(), sources.backups());
    isFirstComparison = sources.directory().repairs().isEmptied();
    if (sources.directory().damageSetAside() || sources.hints().damageSetAside())
      damageMillis = startedMillis;
  }

  public DiskReport disk() {
    return disk;
  }

  /** Updates the times at which conditions began. Call it about once a second. */
  public synchronized void sample() {
    long now = sources.view().nowMillis();
    Set<String> current = new HashSet<>();
    if (!sources.admin().readiness().isReady()) current.add(NOT_READY);
    if (!sources.view().antiEntropy().unverified().isEmpty()) current.add(UNVERIFIED);
    else isFirstComparison = sources.directory().repairs().isEmptied();
    if (!sources.view().reports().withoutVote().orElse(Set.of()).isEmpty())
      current.add(WITHOUT_VOTE);
    for (Incoming each : sources.view().reports().transfers().incoming())
      if (!each.lastError().isEmpty()) current.add(FAILING + each.partition());
    for (String peer : unreachable()) current.add(UNREACHABLE + peer);
    for (NodeId peer : sources.view().peers().reachable()) current.add(REACHABLE + peer);
    current.add(REACHABLE + sources.directory().nodeId());
    if (sources.directory().tables().hasFoundDamage() || sources.hints().tables().hasFoundDamage())
      current.add(DAMAGED_TABLE);
    if (sources.directory().writes().fault().isPresent()) current.add(WRITE_FAULT);
    if (sources.hints().writes().fault().isPresent()) current.add(HINT_FAULT);
    conditions = conditions.next(current, now);
    process.sample();
    long damage = DAMAGE.stream().mapToLong(sources.stats()::total).sum();
    damage += sources.directory().writer().stats().totals().lostBuffered();
    if (damage > damageCount) damageMillis = now;
    damageCount = damage;
    last = Optional.empty();
  }

  /** The time since which this node does not reach a peer; 0 if it does. */
  long unreachableSinceMillis(NodeId peer) {
    return conditions.since(UNREACHABLE + peer);
  }

  /** The report. All members receive the same one until the next sample. */
  MemberReport report() {
    MemberReport report = last.orElseGet(this::newReport);
    last = Optional.of(report);
    return report;
  }

  private MemberReport newReport() {
    NodeView view = sources.view();
    long nanos = System.nanoTime();
    return new MemberReport(
        sources.admin().readiness().isReady(),
        conditions.since(NOT_READY),
        view.reports().waitingFor(),
        !view.isStateRead(),
        unreachable(),
        view.lateness().lasting().entrySet().stream()
            .collect(Collectors.toMap(it -> it.getKey().value(), it -> name(it.getValue()))),
        backlogSeconds(),
        sources.stats().refusedCommands().lastHour(nanos),
        view.reports().rejected().stream()
            .map(it -> new RejectedProcess(it.id().value(), it.http()))
            .toList(),
        sources.stats().failingKeys().repeated().stream().map(NodeReport::failingKey).toList(),
        unusedSettings(),
        figures(nanos),
        disk.space(),
        hints(view.hints()),
        transfers(view.reports().transfers()),
        disk.movingBytes(),
        disk.backup(),
        sources.backups().currentImport(),
        unverified(),
        view.reports().withoutVote().map(this::missingVotes),
        BucketQuorums.raisedBuckets(view.antiEntropy().raised()),
        damageMillis,
        disk.lostDataMillis(),
        disk.hadEmptyDisk(),
        disk.refilledMillis(),
        disk.keptOutdatedMillis(),
        conditions.since(DAMAGED_TABLE),
        view.tls().flatMap(NodeTls::fault).orElse(""),
        view.isOpen(),
        sources.installation(),
        sources.clients().history(),
        sources.clients().latency(nanos),
        sources.clients().failures(nanos),
        writeFault(sources.directory(), WRITE_FAULT),
        writeFault(sources.hints(), HINT_FAULT),
        0);
  }

  private List<UnusedSetting> unusedSettings() {
    return sources.view().ring().stream()
        .flatMap(ring -> ring.version().members().stream())
        .filter(member -> member.id().equals(sources.directory().nodeId()))
        .flatMap(member -> unusedSettings(sources.member(), member).stream())
        .toList();
  }

  /** Without a setting, the value that a command has given to the ring is no difference. */
  static List<UnusedSetting> unusedSettings(MemberSettings own, Member inRing) {
    List<UnusedSetting> unused = new ArrayList<>();
    if (!own.zone().isEmpty() && !own.zone().equals(inRing.zone()))
      unused.add(new UnusedSetting(UnusedSetting.ZONE, own.zone(), inRing.zone()));
    if (own.hasOwnCapacity() && own.capacity() != inRing.capacity())
      unused.add(
          new UnusedSetting(
              UnusedSetting.CAPACITY,
              String.valueOf(own.capacity()),
              String.valueOf(inRing.capacity())));
    return unused;
  }

  private Map<String, Long> backlogSeconds() {
    return sources.stats().backlogs().seconds().entrySet().stream()
        .filter(it -> it.getValue() >= MINUTE_SECONDS)
        .collect(Collectors.toMap(it -> name(it.getKey()), Map.Entry::getValue));
  }

  private static FailingKey failingKey(FailingKeys.Series series) {
    Key key = series.failure().key();
    return new FailingKey(
        key.bucket().type(),
        PercentCode.encode(key.bucket().name()) + "/" + PercentCode.encode(key.name()),
        name(series.work()),
        series.failure().node().value(),
        series.failure().isDamaged(),
        series.sinceMillis());
  }

  private List<String> unreachable() {
    return sources.view().peers().byId().values().stream()
        .filter(peer -> !peer.isReachable())
        .map(peer -> peer.id().value())
        .sorted()
        .toList();
  }

  /** After a lost disk, the state can still have the address of the earlier start. */
  private boolean isEmptyFounder() {
    RingState state = sources.view().state();
    DataDirectory own = sources.directory();
    return isFirstComparison
        && state.isAsCreated()
        && state
            .addresses()
            .of(own.nodeId())
            .filter(it -> it.startCount() == own.startCount())
            .isPresent();
  }

  private UnverifiedPartitions unverified() {
    List<Integer> numbers = List.copyOf(sources.view().antiEntropy().unverified());
    boolean isOfNewRing = !numbers.isEmpty() && isEmptyFounder();
    return new UnverifiedPartitions(
        numbers.size(), numbers, conditions.since(UNVERIFIED), isOfNewRing);
  }

  private MissingVotes missingVotes(Set<Integer> partitions) {
    return new MissingVotes(partitions.stream().sorted().toList(), conditions.since(WITHOUT_VOTE));
  }

  private Optional<WriteFault> writeFault(DataDirectory directory, String condition) {
    long since = conditions.since(condition);
    return directory.writes().fault().map(it -> new WriteFault(name(it.kind()), it.error(), since));
  }

  private MemberFigures figures(long nanos) {
    long uptime = TimeUnit.NANOSECONDS.toSeconds(nanos - startedNanos);
    double period = Math.max(1, Math.min(MINUTE_SECONDS, uptime));
    Latency.Summary reads = sources.stats().reads().lastMinute(nanos);
    Latency.Summary writes = sources.stats().writes().lastMinute(nanos);
    ProtobufPort protobuf = sources.view().reports().protobufPort();
    Runtime runtime = Runtime.getRuntime();
    return new MemberFigures(
        Optional.of(uptime),
        Optional.of(disk.usedBytes()),
        Optional.of(disk.space().map(DiskSpace::freeBytes).orElse(0L)),
        Optional.of(RingReport.rounded(reads.count() / period)),
        Optional.of(RingReport.rounded(writes.count() / period)),
        Optional.of(reads.p99()),
        Optional.of(writes.p99()),
        Optional.of(sources.view().time().skewMillis()),
        Optional.of(sources.view().time().jumpMillis()),
        Optional.of(runtime.totalMemory() - runtime.freeMemory()),
        Optional.of(runtime.maxMemory()),
        Optional.of(runtime.availableProcessors()),
        process.cpuPercent(),
        Optional.of(BuildVersion.OURS.commit()),
        Optional.of(sources.view().reports().newestBackup().isPresent()),
        disk.newestBackupMillis(),
        Optional.of(protobuf.number()),
        Optional.of(protobuf.connections().getAsInt()),
        sources.view().reports().redisPort(),
        indexBuild());
  }

  private Optional<IndexBuild> indexBuild() {
    int left = sources.directory().partitionsWithIncompleteIndexes();
    if (left == 0) return Optional.empty();
    return sources.view().ring().map(ring -> new IndexBuild(ring.partitions(), left));
  }

  private StoredHints hints(HintsView now) {
    Map<String, StoredHints.Target> targets = new HashMap<>();
    now.targets()
        .forEach((node, it) ->
            targets.put(
                node.value(),
                new StoredHints.Target(
                    it.hints(), it.bytes(), isTransient(node, it.oldestSinceMillis()))));
    List<String> repairTargets =
        now.pendingRepairs().entrySet().stream()
            .filter(it -> !it.getValue().isEmpty())
            .map(it -> it.getKey().value())
            .toList();
    return new StoredHints(
        now.bytes(),
        now.bytesLimit(),
        targets,
        now.pendingRanges(),
        repairTargets,
        now.isCounting());
  }

  private boolean isTransient(NodeId target, long oldestHintMillis) {
    long reachableSince = conditions.since(REACHABLE + target);
    long minuteAgo = sources.view().nowMillis() - TimeUnit.MINUTES.toMillis(1);
    return reachableSince > 0 && oldestHintMillis > Math.max(reachableSince, minuteAgo);
  }

  private IncomingMoves transfers(TransfersView now) {
    return new IncomingMoves(now.isPaused(), now.incoming().stream().map(this::move).toList());
  }

  private Move move(Incoming each) {
    return new Move(
        each.partition(),
        each.from().stream().map(NodeId::value).toList(),
        each.to().value(),
        name(each.phase()),
        each.bytes(),
        each.bytesPerSecond(),
        each.lastError(),
        conditions.since(FAILING + each.partition()));
  }

  private static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
