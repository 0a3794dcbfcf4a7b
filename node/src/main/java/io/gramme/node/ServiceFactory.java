package io.gramme.node;

import io.gramme.cluster.access.OperatorSecret;
import io.gramme.cluster.access.Secret;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.config.BackupSettings;
import io.gramme.config.NodeSettings;
import io.gramme.documents.overview.Installation;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.service.NodeView;
import io.gramme.service.backup.BackupService;
import io.gramme.service.backup.Backups;
import io.gramme.service.backup.ConditionalWrites;
import io.gramme.service.backup.RecordImport;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.bulk.CoordinatedBulk;
import io.gramme.service.data.AwaitedRequests;
import io.gramme.service.data.Buckets;
import io.gramme.service.data.CoordinatedKeyValue;
import io.gramme.service.data.GossipedBuckets;
import io.gramme.service.data.KeyValue;
import io.gramme.service.feed.CoordinatedFeeds;
import io.gramme.service.feed.Feeds;
import io.gramme.service.listing.CoveringListing;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.QuorumListing;
import io.gramme.service.metrics.MetricSource;
import io.gramme.service.metrics.NodeMetrics;
import io.gramme.service.overview.ClientReport;
import io.gramme.service.overview.NodeReport;
import io.gramme.service.overview.OverviewService;
import io.gramme.service.query.CoordinatedQueries;
import io.gramme.service.query.IndexBuilds;
import io.gramme.service.query.Queries;
import io.gramme.service.query.SearchedBuilds;
import io.gramme.service.ring.Rejoin;
import io.gramme.service.ring.RingAdmin;
import io.gramme.service.ring.RingAdminService;
import io.gramme.service.ring.TransferService;
import io.gramme.service.security.Access;
import io.gramme.service.security.AccessService;
import io.gramme.service.security.FounderFlag;
import io.gramme.service.security.NodeLevels;
import io.gramme.service.security.ProtectionUpkeep;
import io.gramme.service.security.SteppedNodeLevels;
import io.gramme.service.status.Admin;
import io.gramme.service.status.NodeAdmin;
import io.gramme.service.status.ReplicaView;
import io.gramme.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the services of a node with their dependencies, for {@link NodeServices}. */
final class ServiceFactory {

  private static final Logger LOG = LoggerFactory.getLogger(ServiceFactory.class);

  private final NodeGuardian.Dependencies node;
  private final NodeGuardian.ServiceRefs actors;
  private final ActorSystem<NodeGuardian.Command> system;
  private final NodeView view;
  private final NodeSettings settings;
  private final DataDirectory directory;
  private final Node.PeerClients peerClients;
  private final Scheduler scheduler;
  private final AwaitedRequests awaited;
  private final Executor blocking;
  private final NodeRefs<VnodeProtocol.Command> vnodes;
  private final Installation installation = Launcher.installation();

  /**
   * @param blocking runs tasks that read or write files
   */
  ServiceFactory(
      NodeGuardian.Dependencies node,
      NodeGuardian.ServiceRefs actors,
      ActorSystem<NodeGuardian.Command> system,
      Executor blocking) {
    this.node = node;
    this.actors = actors;
    this.system = system;
    this.blocking = blocking;
    view = node.view();
    settings = node.settings();
    directory = node.directory();
    peerClients = node.peerClients();
    scheduler = system.scheduler();
    awaited = new AwaitedRequests(system);
    vnodes = NodeRefs.of(Vnodes.PATH, system, directory.nodeId(), actors.vnodes());
  }

  KeyValue keyValue() {
    return new CoordinatedKeyValue(
        view,
        actors.coordinators(),
        actors.consensus(),
        awaited,
        node.stats(),
        peerClients.clock());
  }

  Buckets buckets() {
    return new GossipedBuckets(view, actors.buckets(), scheduler);
  }

  Listing listing(Queries queries) {
    return new QuorumListing(
        new CoveringListing(view, vnodes, actors.admission(), system, node.stats().failed()),
        queries,
        view);
  }

  Queries queries() {
    return new CoordinatedQueries(
        directory.nodeId(),
        view,
        actors.queries(),
        actors.admission(),
        scheduler,
        node.stats().failed());
  }

  IndexBuilds indexBuilds() {
    return new SearchedBuilds(directory.nodeId(), view, vnodes, scheduler);
  }

  Feeds feeds(KeyValue keyValue) {
    return new CoordinatedFeeds(
        directory.nodeId(), view, actors.feeds(), keyValue::get, scheduler, node.stats());
  }

  Access access() {
    return new AccessService(
        view, actors.access(), scheduler, blocking, operatorSecret(settings.dataDirectory()));
  }

  /**
   * Stores the secret of this process. Without a file, only the command line on this host lacks it.
   */
  private Secret operatorSecret(Path dataDirectory) {
    String secret = peerClients.protection().operatorSecret();
    try {
      OperatorSecret.in(dataDirectory).write(secret);
    } catch (IOException e) {
      LOG.warn("Cannot write the secret for the command line on this host: {}", e.toString());
    }
    return Secret.of(secret);
  }

  NodeLevels nodeLevels() {
    var executor = system.executionContext();
    return view.tls()
        .<NodeLevels>map(tls -> new SteppedNodeLevels(directory.nodeId(), view, tls, executor))
        .orElse(NodeLevels.WITHOUT_CERTIFICATE);
  }

  ProtectionUpkeep upkeep(Access access, NodeLevels nodes, Admin admin) {
    FounderFlag founder = FounderFlag.in(settings.dataDirectory());
    return new ProtectionUpkeep(view, access, nodes, founder, admin::hints);
  }

  RingAdmin ringAdmin(Admin admin, OverviewService overview, ProtectionUpkeep upkeep) {
    return new RingAdminService(
        new RingAdminService.Dependencies(
            node.self(),
            settings.ring(),
            view,
            actors.ring(),
            peerClients.client(),
            peerClients.seeds(),
            new TransferService(view, actors.transfers(), scheduler),
            () ->
                CompletableFuture.runAsync(upkeep::onRingCreated, blocking)
                    .thenRun(() -> system.tell(new NodeGuardian.RingCreated()))
                    .thenCompose(told -> actors.catalogs().whenComplete()),
            overview::withoutVote,
            new Rejoin(admin::hints, this::restartAsNewNode),
            scheduler));
  }

  private CompletionStage<?> restartAsNewNode() {
    return CompletableFuture.runAsync(directory::requestNewMembership, blocking)
        .thenRun(node.restart());
  }

  BackupService backups(BackupSettings backup) {
    return new BackupService(
        new BackupService.Settings(
            BackupService.under(backup.folder(), settings.dataDirectory(), directory, node.hints()),
            backup.bytesPerSecond(),
            settings.repair().tombstones().grace()),
        view,
        new RecordImport(
                view,
                actors.coordinators(),
                awaited,
                actors.hints(),
                actors.admission(),
                new ConditionalWrites(keyValue())::write,
                node.stats().history()::countImported,
                system)
            ::take);
  }

  BulkRecords bulk(Backups imports) {
    return new CoordinatedBulk(
        directory.nodeId(),
        view,
        actors.coordinators(),
        awaited,
        imports,
        keyValue(),
        node.stats());
  }

  Admin admin() {
    ReplicaView replicas = new ReplicaView(view, actors.vnodes(), scheduler);
    return new NodeAdmin(
        directory,
        view,
        node.stats(),
        new PeerRequests(system, replicas, settings.faults()),
        node.self(),
        settings.ring().replicas());
  }

  ClientReport clients() {
    return new ClientReport(node.stats(), settings.admission().latencyTarget());
  }

  NodeReport report(Admin admin, ClientReport clients, Backups backups) {
    return new NodeReport(
        new NodeReport.Sources(
            admin,
            view,
            node.stats(),
            clients,
            directory,
            node.hints(),
            backups,
            installation,
            settings.member()));
  }

  OverviewService overview(Admin admin, NodeReport report) {
    return new OverviewService(
        directory.nodeId(),
        admin,
        view,
        report,
        peerClients.members(),
        Launcher.commandLine(directory.nodeId(), node.self().http()));
  }

  MetricSource metrics() {
    return new NodeMetrics(
        settings.dataDirectory(), directory, node.hints(), view, node.stats(), blocking);
  }
}
