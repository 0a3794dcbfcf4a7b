package io.gramme.service.overview;

import io.gramme.hints.HintsView;
import io.gramme.model.BuildVersion;
import io.gramme.model.NodeId;
import io.gramme.overview.Installation;
import io.gramme.overview.Report;
import io.gramme.ring.Ring;
import io.gramme.service.NodeView;
import io.gramme.service.backup.Backups;
import io.gramme.service.status.Admin;
import io.gramme.service.status.RingReport;
import io.gramme.stats.Latency;
import io.gramme.stats.Metric;
import io.gramme.stats.NodeStats;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.commit.WriteWatch;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.tls.NodeTls;
import io.gramme.transfer.TransfersView.Incoming;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The report of this node about itself. {@link #sample} and {@link #readDisk} update the parts that
 * no other component holds in memory. Thread-safe.
 */
public final class NodeReport {

  private static final long MINUTE_SECONDS = 60;
  private static final String NOT_READY = "not ready";
  private static final String DAMAGED_TABLE = "damaged_table";
  private static final String UNVERIFIED = "unverified";
  private static final String WRITE_FAULT = "write_fault";
  private static final String HINT_FAULT = "hint_write_fault";
  private static final String FAILING = "failing ";
  private static final String UNREACHABLE = "unreachable ";

  private static final Set<String> BACKUP_FIELDS = Set.of("state", "error", "bytes", "bytes_total");
  private static final double MILLIS = 1e3;

  /** The metrics that count damaged or lost data. */
  private static final List<Metric> DAMAGE = List.of(Metric.SCRUB_DAMAGED, Metric.HINTS_DROPPED);

  private final Sources sources;
  private final long startedNanos = System.nanoTime();
  private final long startedMillis;
  private final ProcessUse process = new ProcessUse();
  private volatile ConditionTimes conditions = ConditionTimes.NONE;
  private volatile Disk disk = Disk.UNKNOWN;
  private volatile Optional<Space> space = Optional.empty();
  private volatile Optional<SortedMap<String, Object>> lastTree = Optional.empty();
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
      Installation installation) {}

  /** The data from disk. */
  private record Disk(
      long usedBytes, SortedMap<String, Object> partitionBytes, SortedMap<String, Object> backup) {

    static final Disk UNKNOWN = new Disk(0, new TreeMap<>(), new TreeMap<>());
  }

  /** The free disk space, and the limit below which the node rejects writes. */
  private record Space(long freeBytes, long minFreeBytes) {}

  public NodeReport(Sources sources) {
    this.sources = sources;
    this.startedMillis = sources.view().nowMillis();
    if (sources.directory().damageSetAside() || sources.hints().damageSetAside())
      damageMillis = startedMillis;
  }

  /** Updates the times at which conditions began. Call it about once a second. */
  public synchronized void sample() {
    long now = sources.view().nowMillis();
    Set<String> current = new HashSet<>();
    if (!sources.admin().readiness().isReady()) current.add(NOT_READY);
    if (!sources.view().antiEntropy().unverified().isEmpty()) current.add(UNVERIFIED);
    for (Incoming each : sources.view().transfers().incoming())
      if (!each.lastError().isEmpty()) current.add(FAILING + each.partition());
    for (String peer : unreachable()) current.add(UNREACHABLE + peer);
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
    lastTree = Optional.empty();
  }

  /**
   * Reads the sizes of moving partitions and the list of backups. Blocks while it reads the disk.
   *
   * @param usedBytes the size of the data directory
   */
  public void readDisk(long usedBytes) {
    SortedMap<String, Object> partitionBytes = new TreeMap<>();
    sources
        .view()
        .ring()
        .filter(ring -> !ring.isSettled())
        .ifPresent(ring -> addPartitionBytes(partitionBytes, ring));
    disk = new Disk(usedBytes, partitionBytes, backupsOnDisk());
  }

  /**
   * Updates the free space of the disk. Unlike the sizes of files, it needs no time, so that a full
   * disk appears soon. It can wait for the engine.
   */
  public void readFreeSpace(long bytes) {
    space = Optional.of(new Space(bytes, sources.directory().minFreeBytes()));
  }

  private void addPartitionBytes(SortedMap<String, Object> partitionBytes, Ring ring) {
    for (int partition = 0; partition < ring.partitions(); partition++)
      if (!ring.receivers(partition).isEmpty())
        partitionBytes.put(String.valueOf(partition), sources.directory().store(partition).bytes());
  }

  private SortedMap<String, Object> backupsOnDisk() {
    try {
      SortedMap<String, Object> tree = sources.backups().tree();
      boolean isConfigured = !"".equals(tree.get("folder"));
      return isConfigured
          ? new TreeMap<>(Map.of("last_millis", lastBackupMillis()))
          : new TreeMap<>();
    } catch (StorageFailedException unreadable) {
      return tree("state", "failed", "error", unreadable.getMessage());
    }
  }

  /** The time of the newest backup. Without one, the age counts from the start of the node. */
  private long lastBackupMillis() {
    return newestBackupMillis().orElse(startedMillis);
  }

  private Optional<Long> newestBackupMillis() {
    return sources
        .view()
        .newestBackup()
        .filter(it -> !it.equals(Instant.MIN))
        .map(Instant::toEpochMilli);
  }

  /** The time since which this node does not reach a peer; 0 if it does. */
  long unreachableSinceMillis(NodeId peer) {
    return conditions.since(UNREACHABLE + peer);
  }

  /** The JSON tree of the report. All members receive the same one until the next sample. */
  SortedMap<String, Object> tree() {
    SortedMap<String, Object> tree = lastTree.orElseGet(this::newTree);
    lastTree = Optional.of(tree);
    return tree;
  }

  private SortedMap<String, Object> newTree() {
    Admin.Readiness readiness = sources.admin().readiness();
    Disk now = disk;
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("ready", readiness.isReady());
    tree.put("waiting_for", sources.view().waitingFor());
    tree.put("reading_ring", !sources.view().isStateRead());
    tree.put("unreachable", unreachable());
    tree.put("not_ready_since_millis", conditions.since(NOT_READY));
    tree.put("figures", figures(now));
    space.ifPresent(
        free ->
            tree.put(
                "disk",
                tree("free_bytes", free.freeBytes(), "min_free_bytes", free.minFreeBytes())));
    tree.put("hints", hints());
    tree.put("transfers", transfers());
    tree.put("partition_bytes", now.partitionBytes());
    tree.put("backup", backup(now));
    tree.put("import", sources.backups().currentImport());
    tree.put(UNVERIFIED, unverified());
    List<RaisedBucket> raised = RaisedBucket.of(sources.view().antiEntropy().raised());
    tree.put(RaisedBucket.FIELD, raised.stream().map(RaisedBucket::tree).toList());
    tree.put("damage_millis", damageMillis);
    tree.put("damaged_table_since_millis", conditions.since(DAMAGED_TABLE));
    tree.put("certificate_fault", sources.view().tls().flatMap(NodeTls::fault).orElse(""));
    tree.put("installation", sources.installation().tree());
    tree.putAll(sources.clients().tree(System.nanoTime()));
    addWriteFault(tree, WRITE_FAULT, sources.directory());
    addWriteFault(tree, HINT_FAULT, sources.hints());
    return Collections.unmodifiableSortedMap(tree);
  }

  private List<String> unreachable() {
    return sources.view().peers().byId().values().stream()
        .filter(peer -> !peer.isReachable())
        .map(peer -> peer.id().value())
        .sorted()
        .toList();
  }

  private SortedMap<String, Object> unverified() {
    List<Integer> numbers = List.copyOf(sources.view().antiEntropy().unverified());
    SortedMap<String, Object> tree = tree("partitions", numbers.size(), "numbers", numbers);
    tree.put("since_millis", conditions.since(UNVERIFIED));
    return tree;
  }

  private void addWriteFault(SortedMap<String, Object> tree, String name, DataDirectory directory) {
    Optional<WriteWatch.Fault> fault = directory.writes().fault();
    if (fault.isEmpty()) return;
    String kind = fault.get().kind().name().toLowerCase(Locale.ROOT);
    SortedMap<String, Object> part = tree("kind", kind, "error", fault.get().error());
    part.put("since_millis", conditions.since(name));
    tree.put(name, part);
  }

  /** The numbers that the overview shows for each member. */
  private SortedMap<String, Object> figures(Disk now) {
    long nanos = System.nanoTime();
    long uptime = TimeUnit.NANOSECONDS.toSeconds(nanos - startedNanos);
    long period = Math.max(1, Math.min(MINUTE_SECONDS, uptime));
    Latency.Summary reads = sources.stats().reads().lastMinute(nanos);
    Latency.Summary writes = sources.stats().writes().lastMinute(nanos);
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("uptime_seconds", uptime);
    tree.put("disk_used_bytes", now.usedBytes());
    tree.put("disk_free_bytes", space.map(Space::freeBytes).orElse(0L));
    tree.put("reads_per_second", RingReport.rounded((double) reads.count() / period));
    tree.put("writes_per_second", RingReport.rounded((double) writes.count() / period));
    tree.put("read_p99_micros", reads.p99());
    tree.put("write_p99_micros", writes.p99());
    tree.put("clock_skew_millis", sources.view().time().skewMillis());
    tree.put("clock_jump_millis", sources.view().time().jumpMillis());
    tree.putAll(process.tree());
    tree.put("commit", BuildVersion.OURS.commit());
    tree.put("has_backup_folder", sources.view().newestBackup().isPresent());
    newestBackupMillis().ifPresent(millis -> tree.put("last_backup_millis", millis));
    return tree;
  }

  private SortedMap<String, Object> hints() {
    HintsView now = sources.view().hints();
    SortedMap<String, Object> targets = new TreeMap<>();
    now.targets()
        .forEach(
            (node, target) ->
                targets.put(node.value(), tree("hints", target.hints(), "bytes", target.bytes())));
    SortedMap<String, Object> tree = tree("bytes", now.bytes(), "bytes_limit", now.bytesLimit());
    tree.put("targets", targets);
    tree.put("pending_ranges", now.pendingRanges());
    return tree;
  }

  private SortedMap<String, Object> transfers() {
    return tree(
        "paused",
        sources.view().transfers().isPaused(),
        "moves",
        sources.view().transfers().incoming().stream().map(this::move).toList());
  }

  /** The last backup. The remaining time of a running one follows from its average rate. */
  private SortedMap<String, Object> backup(Disk now) {
    Report current = new Report(sources.backups().current());
    SortedMap<String, Object> tree = new TreeMap<>(current.fields());
    tree.keySet().retainAll(BACKUP_FIELDS);
    long done = current.number("bytes");
    if (done > 0 && current.text("state").equals("running")) {
      double passed = (sources.view().nowMillis() - current.number("begin_millis")) / MILLIS;
      tree.put("eta_seconds", Math.round(passed * (current.number("bytes_total") - done) / done));
    }
    tree.putAll(now.backup());
    return tree;
  }

  private SortedMap<String, Object> move(Incoming each) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("partition", each.partition());
    tree.put("from", each.from().stream().map(NodeId::value).toList());
    tree.put("to", each.to().value());
    tree.put("stage", each.phase().name().toLowerCase(Locale.ROOT));
    tree.put("bytes", each.bytes());
    tree.put("bytes_per_second", each.bytesPerSecond());
    tree.put("last_error", each.lastError());
    tree.put("failing_since_millis", conditions.since(FAILING + each.partition()));
    return tree;
  }

  private static SortedMap<String, Object> tree(
      String name, Object value, String otherName, Object otherValue) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put(name, value);
    tree.put(otherName, otherValue);
    return tree;
  }
}
