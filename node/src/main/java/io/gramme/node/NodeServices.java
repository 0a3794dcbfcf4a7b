package io.gramme.node;

import io.gramme.access.OperatorSecret;
import io.gramme.access.Secret;
import io.gramme.config.BackupSettings;
import io.gramme.config.NodeSettings;
import io.gramme.liveness.NodeRefs;
import io.gramme.metrics.MetricSample;
import io.gramme.metrics.MetricSource;
import io.gramme.metrics.NodeMetrics;
import io.gramme.metrics.PauseMonitor;
import io.gramme.overview.Installation;
import io.gramme.service.NodeView;
import io.gramme.service.backup.BackupService;
import io.gramme.service.backup.Backups;
import io.gramme.service.backup.RecordImport;
import io.gramme.service.data.Buckets;
import io.gramme.service.data.CoordinatedKeyValue;
import io.gramme.service.data.GossipedBuckets;
import io.gramme.service.data.KeyValue;
import io.gramme.service.listing.CoveringListing;
import io.gramme.service.listing.Listing;
import io.gramme.service.overview.ClientReport;
import io.gramme.service.overview.NodeReport;
import io.gramme.service.overview.Overview;
import io.gramme.service.overview.OverviewService;
import io.gramme.service.ring.RingAdmin;
import io.gramme.service.ring.RingAdminService;
import io.gramme.service.ring.TransferService;
import io.gramme.service.security.Access;
import io.gramme.service.security.AccessService;
import io.gramme.service.security.NodeLevels;
import io.gramme.service.security.SteppedNodeLevels;
import io.gramme.service.status.Admin;
import io.gramme.service.status.NodeAdmin;
import io.gramme.service.status.ReplicaView;
import io.gramme.stats.Metric;
import io.gramme.storage.DataDirectory;
import io.gramme.vnode.Vnodes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The services of a running node, for its HTTP server. */
public final class NodeServices {

  private static final Logger LOG = LoggerFactory.getLogger(NodeServices.class);

  /** The interval at which counters are recorded, for statistics of the last minute. */
  private static final Duration SAMPLES = Duration.ofSeconds(1);

  /** The interval at which the sizes on disk are read for {@link #overview}. */
  private static final Duration DISK_SAMPLES = Duration.ofSeconds(10);

  private final KeyValue keyValue;
  private final Listing listing;
  private final Buckets buckets;
  private final Access access;
  private final Admin admin;
  private final RingAdmin ringAdmin;
  private final MetricSource metrics;
  private final PauseMonitor pauses;
  private final BackupService backups;
  private final ClientReport clients;
  private final OverviewService overview;
  private final NodeLevels nodeLevels;

  /**
   * @param node the dependencies of the node's actors
   * @param actors the actors that perform the requests
   */
  NodeServices(
      NodeGuardian.Dependencies node,
      NodeGuardian.ServiceRefs actors,
      ActorSystem<NodeGuardian.Command> system,
      BackupSettings backup) {
    NodeView view = node.view();
    NodeSettings settings = node.settings();
    DataDirectory directory = node.directory();
    Node.PeerClients peerClients = node.peerClients();
    Scheduler scheduler = system.scheduler();
    var blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    var vnodes = NodeRefs.of(Vnodes.PATH, system, directory.nodeId(), actors.vnodes());
    keyValue =
        new CoordinatedKeyValue(
            view, actors.coordinators(), system, node.stats(), peerClients.clock());
    listing = new CoveringListing(view, vnodes, actors.admission(), system, node.stats().failed());
    buckets = new GossipedBuckets(view, actors.buckets(), scheduler);
    access =
        new AccessService(
            view, actors.access(), scheduler, blocking, operatorSecret(settings.dataDirectory()));
    ringAdmin =
        new RingAdminService(
            new RingAdminService.Dependencies(
                node.self(),
                settings.ring().partitions(),
                settings.ring().replicas(),
                view,
                actors.ring(),
                peerClients.client(),
                peerClients.seeds(),
                new TransferService(view, actors.transfers(), scheduler),
                () -> {
                  system.tell(new NodeGuardian.RingCreated());
                  return actors.catalogs().whenComplete();
                },
                scheduler));
    backups =
        new BackupService(
            new BackupService.Settings(
                BackupService.under(
                    backup.folder(), settings.dataDirectory(), directory, node.hints()),
                backup.bytesPerSecond(),
                settings.repair().tombstones().grace()),
            view,
            new RecordImport(view, vnodes, actors.hints(), actors.admission(), system)::take);
    ReplicaView replicas = new ReplicaView(view, actors.vnodes(), scheduler);
    admin =
        new NodeAdmin(
            directory,
            view,
            node.stats(),
            new PeerRequests(system, replicas, settings.faults()),
            node.self());
    Installation installation = Launcher.installation();
    clients = new ClientReport(node.stats(), settings.admission().latencyTarget());
    NodeReport report =
        new NodeReport(
            new NodeReport.Sources(
                admin,
                view,
                node.stats(),
                clients,
                directory,
                node.hints(),
                backups,
                installation));
    overview =
        new OverviewService(
            directory.nodeId(),
            admin,
            view,
            report,
            peerClients.members(),
            installation.commandLine(node.self().http()));
    var executor = system.executionContext();
    nodeLevels =
        peerClients
            .tls()
            .<NodeLevels>map(tls -> new SteppedNodeLevels(directory.nodeId(), view, tls, executor))
            .orElse(NodeLevels.WITHOUT_CERTIFICATE);
    pauses = PauseMonitor.start(node.stats().slow().delays());
    metrics =
        new NodeMetrics(
            settings.dataDirectory(), directory, node.hints(), view, node.stats(), blocking);
    scheduler.scheduleWithFixedDelay(
        SAMPLES, SAMPLES, () -> node.stats().sample(System.nanoTime()), executor);
    scheduler.scheduleWithFixedDelay(SAMPLES, SAMPLES, overview::sample, executor);
    scheduler.scheduleWithFixedDelay(SAMPLES, DISK_SAMPLES, () -> readDisk(report), blocking);
    for (DataDirectory each : List.of(directory, node.hints()))
      scheduler.scheduleWithFixedDelay(Duration.ZERO, SAMPLES, each.writes()::check, blocking);
    File disk = settings.dataDirectory().toFile();
    scheduler.scheduleWithFixedDelay(
        Duration.ZERO, SAMPLES, () -> report.readFreeSpace(disk.getUsableSpace()), blocking);
    scheduler.scheduleWithFixedDelay(
        Duration.ZERO, SAMPLES, () -> peerClients.clock().check().ifPresent(LOG::warn), executor);
  }

  /**
   * Creates the secret of this start. Without a file, only the command line on this host lacks it.
   */
  private static Secret operatorSecret(Path dataDirectory) {
    String secret = Secret.create(new SecureRandom());
    try {
      OperatorSecret.in(dataDirectory).write(secret);
    } catch (IOException e) {
      LOG.warn("Cannot write the secret for the command line on this host: {}", e.toString());
    }
    return Secret.of(secret);
  }

  private void readDisk(NodeReport report) {
    metrics.onDisk().thenAccept(samples -> report.readDisk(sum(samples, Metric.STORAGE_BYTES)));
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

  public MetricSource metrics() {
    return metrics;
  }

  public Backups backups() {
    return backups;
  }

  void changeBackupRate(long bytesPerSecond) {
    backups.changeRate(bytesPerSecond);
  }

  void changeLatencyTarget(Duration target) {
    clients.changeTarget(target);
  }

  /** Stops the threads of the services. */
  void close() {
    pauses.close();
    backups.stop();
  }
}
