package io.gramme.node;

import io.gramme.config.BackupSettings;
import io.gramme.documents.MemberStatus;
import io.gramme.platform.stats.Metric;
import io.gramme.service.NodeView;
import io.gramme.service.ProtobufPort;
import io.gramme.service.backup.BackupDuty;
import io.gramme.service.backup.BackupService;
import io.gramme.service.backup.Backups;
import io.gramme.service.backup.nightly.NightlyBackups;
import io.gramme.service.backup.run.NodeLink;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.Buckets;
import io.gramme.service.data.KeyValue;
import io.gramme.service.feed.Feeds;
import io.gramme.service.listing.Listing;
import io.gramme.service.log.StateLog;
import io.gramme.service.metrics.MetricSample;
import io.gramme.service.metrics.MetricSource;
import io.gramme.service.metrics.PauseMonitor;
import io.gramme.service.overview.ClientReport;
import io.gramme.service.overview.NodeReport;
import io.gramme.service.overview.Overview;
import io.gramme.service.overview.OverviewService;
import io.gramme.service.query.IndexBuilds;
import io.gramme.service.query.Queries;
import io.gramme.service.ring.RingAdmin;
import io.gramme.service.security.Access;
import io.gramme.service.security.KeyClient;
import io.gramme.service.security.NodeLevels;
import io.gramme.service.security.ProtectionUpkeep;
import io.gramme.service.security.RingKeyAdmin;
import io.gramme.service.security.RingKeyService;
import io.gramme.service.status.Admin;
import io.gramme.storage.DataDirectory;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/** The services of a running node, for its HTTP server. */
public final class NodeServices {

  private static final Logger LOG = LoggerFactory.getLogger(NodeServices.class);

  /** The interval at which counters are recorded, for statistics of the last minute. */
  private static final Duration SAMPLES = Duration.ofSeconds(1);

  /** The interval at which the sizes on disk are read for {@link #overview}. */
  private static final Duration DISK_SAMPLES = Duration.ofSeconds(10);

  private final NodeView view;
  private final KeyValue keyValue;
  private final Listing listing;
  private final Queries queries;
  private final IndexBuilds indexBuilds;
  private final Feeds feeds;
  private final Buckets buckets;
  private final Access access;
  private final Admin admin;
  private final RingAdmin ringAdmin;
  private final MetricSource metrics;
  private final PauseMonitor pauses;
  private final BackupService backups;
  private final NightlyBackups nightly;
  private final BulkRecords bulk;
  private final ClientReport clients;
  private final OverviewService overview;
  private final NodeLevels nodeLevels;
  private final Executor blocking;

  /**
   * @param node the dependencies of the node's actors
   * @param actors the actors that perform the requests
   */
  NodeServices(
      NodeGuardian.Dependencies node,
      NodeGuardian.ServiceRefs actors,
      ActorSystem<NodeGuardian.Command> system,
      BackupSettings backup) {
    var blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    ServiceFactory services = new ServiceFactory(node, actors, system, blocking);
    this.blocking = blocking;
    view = node.view();
    keyValue = services.keyValue();
    buckets = services.buckets();
    queries = services.queries();
    listing = services.listing(queries);
    indexBuilds = services.indexBuilds();
    feeds = services.feeds(keyValue);
    access = services.access();
    nodeLevels = services.nodeLevels();
    backups = services.backups(backup);
    bulk = services.bulk(backups);
    admin = services.admin();
    clients = services.clients();
    NodeReport report = services.report(admin, clients, backups);
    overview = services.overview(admin, report);
    ProtectionUpkeep upkeep = services.upkeep(access, nodeLevels, admin);
    system.scheduler().scheduleWithFixedDelay(SAMPLES, SAMPLES, upkeep::check, blocking);
    nightly =
        new NightlyBackups(
            new NightlyBackups.Sources(node.self().id(), view, admin, overview, backups), backup);
    ringAdmin = services.ringAdmin(admin, overview, upkeep);
    metrics = services.metrics();
    pauses = PauseMonitor.start(node.stats());
    startSampling(node, report, system, blocking);
    startLog(new StateLog(node.self().id(), view, admin::readiness), system);
  }

  private static void startLog(StateLog log, ActorSystem<?> system) {
    system
        .scheduler()
        .scheduleWithFixedDelay(SAMPLES, SAMPLES, log::sample, system.executionContext());
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "log-stop",
        () -> {
          log.onStopping(
              shutdown
                  .getShutdownReason()
                  .filter(CoordinatedShutdown.clusterDowningReason()::equals)
                  .isPresent());
          return CompletableFuture.completedStage(Done.getInstance());
        });
  }

  /** Repeats the measurements and checks that no request triggers, until the actors stop. */
  private void startSampling(
      NodeGuardian.Dependencies node,
      NodeReport report,
      ActorSystem<?> system,
      ExecutionContextExecutor blocking) {
    Scheduler scheduler = system.scheduler();
    var executor = system.executionContext();
    scheduler.scheduleWithFixedDelay(
        SAMPLES, SAMPLES, () -> node.stats().sample(System.nanoTime()), executor);
    scheduler.scheduleWithFixedDelay(SAMPLES, SAMPLES, overview::sample, executor);
    scheduler.scheduleWithFixedDelay(SAMPLES, DISK_SAMPLES, () -> readDisk(report), blocking);
    for (DataDirectory each : List.of(node.directory(), node.hints()))
      scheduler.scheduleWithFixedDelay(Duration.ZERO, SAMPLES, each.writes()::check, blocking);
    BackupDuty duty = new BackupDuty(node.settings().dataDirectory(), node.directory(), view);
    scheduler.scheduleWithFixedDelay(SAMPLES, SAMPLES, duty::check, blocking);
    File disk = node.settings().dataDirectory().toFile();
    scheduler.scheduleWithFixedDelay(
        Duration.ZERO, SAMPLES, () -> report.disk().readFreeSpace(disk.getUsableSpace()), blocking);
    scheduler.scheduleWithFixedDelay(
        Duration.ZERO, SAMPLES, () -> node.view().time().check().ifPresent(LOG::warn), executor);
  }

  private void readDisk(NodeReport report) {
    metrics
        .onDisk()
        .thenAccept(samples -> report.disk().readFiles(sum(samples, Metric.STORAGE_BYTES)));
  }

  private static long sum(List<MetricSample> samples, Metric metric) {
    return (long)
        samples.stream()
            .filter(sample -> sample.metric() == metric)
            .mapToDouble(MetricSample::value)
            .sum();
  }

  public KeyValue keyValue() {
    return keyValue;
  }

  public Listing listing() {
    return listing;
  }

  public Queries queries() {
    return queries;
  }

  public IndexBuilds indexBuilds() {
    return indexBuilds;
  }

  public Feeds feeds() {
    return feeds;
  }

  public Buckets buckets() {
    return buckets;
  }

  public Access access() {
    return access;
  }

  public Admin admin() {
    return admin;
  }

  public RingAdmin ringAdmin() {
    return ringAdmin;
  }

  /** The state of all members. */
  public Overview overview() {
    return overview;
  }

  /** The steps of the level of connections between nodes. */
  public NodeLevels nodeLevels() {
    return nodeLevels;
  }

  /** Creates the service for tokens and rotations, which has state. Call it once. */
  public RingKeyAdmin ringKeys(KeyClient client) {
    return RingKeyService.of(view, admin, ringAdmin, client, blocking);
  }

  public MetricSource metrics() {
    return metrics;
  }

  public BulkRecords bulk() {
    return bulk;
  }

  public Backups backups() {
    return backups;
  }

  /** Sets the port that the probe response and the report of this node name. */
  public void publish(ProtobufPort port) {
    view.reports().publishProtobufPort(port);
  }

  /** Lets the overview name the port for Redis clients. */
  public void publishRedisPort(int port) {
    view.reports().publishRedisPort(port);
  }

  /** Begins the nightly backups. The links reach the HTTP ports of members, also of this node. */
  public void startNightlyBackups(Function<MemberStatus, NodeLink> links) {
    nightly.start(links);
  }

  void changeBackups(BackupSettings backup) {
    backups.changeRate(backup.bytesPerSecond());
    nightly.change(backup);
  }

  void changeLatencyTarget(Duration target) {
    clients.changeTarget(target);
  }

  /** Stops the threads of the services. */
  void close() {
    pauses.close();
    nightly.stop();
    backups.stop();
  }
}
