package io.gramme.node;

import io.gramme.cluster.access.AccessKeeper;
import io.gramme.cluster.access.LevelFile;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.liveness.Bootstrap;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.OwnDisk;
import io.gramme.cluster.liveness.PeerMonitor;
import io.gramme.cluster.liveness.PeerProbe;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.PortCheck;
import io.gramme.cluster.liveness.RepeatingProbe;
import io.gramme.cluster.liveness.RunningClock;
import io.gramme.cluster.ringstate.RingGossip;
import io.gramme.cluster.ringstate.RingKeeper;
import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.cluster.ringstate.StorageReport;
import io.gramme.config.HeapFraction;
import io.gramme.config.NodeSettings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.Key;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.SlicePlan;
import io.gramme.platform.admission.Written;
import io.gramme.platform.stats.Backlogs;
import io.gramme.platform.stats.Metric;
import io.gramme.repair.Host;
import io.gramme.repair.WorkerActor;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.antientropy.FilledReplicasFile;
import io.gramme.repair.antientropy.LateRecords;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.repair.reaping.ReapSchedule;
import io.gramme.repair.reaping.RunningReaps;
import io.gramme.repair.scanning.Compactor;
import io.gramme.repair.scanning.ExpiryPlan;
import io.gramme.repair.scanning.FieldBuildPlan;
import io.gramme.repair.scanning.IndexBuildPlan;
import io.gramme.repair.scanning.ScanRunner;
import io.gramme.repair.scanning.ScrubPlan;
import io.gramme.repair.transfer.Checkpoints;
import io.gramme.repair.transfer.Transfers;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintRules;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.StateLimits;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.Vnode;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.Voters;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.consensus.ConsensusInbox;
import io.gramme.request.consensus.ConsensusLimits;
import io.gramme.request.consensus.ConsensusRequests;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.NodeReports;
import io.gramme.service.query.QueryCoordinator;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.UnusedMark;
import io.gramme.storage.journal.JournalCopy;
import io.gramme.storage.journal.JournalRoom;
import io.gramme.storage.records.Compactions;
import io.gramme.storage.records.IndexState;
import java.time.Duration;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.slf4j.LoggerFactory;

/** Creates the actors of a node with their dependencies. The {@link NodeGuardian} starts them. */
final class ActorFactory {

  private static final Duration COMPACTION_PAUSE = Duration.ofSeconds(5);
  private static final Duration SCRUB_TIMEOUT = Duration.ofMinutes(1);

  private final NodeGuardian.Dependencies dependencies;
  private final NetworkFaults faults;
  private final ThisNode node;
  private final NodeReports reports;
  private final Executor blocking;
  private final ActorRef<NodeGuardian.Command> guardian;
  private final RecordRules rules;
  private final VerifiedReplicas verified;
  private final VotingGate votingGate;
  private final Voters voters;
  private final LateRecords lateRecords;
  private final JournalRoom journalRoom;

  /**
   * @param blocking runs tasks that read or write files
   * @param guardian receives all changes that concern several actors
   */
  ActorFactory(
      NodeGuardian.Dependencies dependencies,
      NetworkFaults faults,
      Executor blocking,
      ActorRef<NodeGuardian.Command> guardian) {
    this.dependencies = dependencies;
    this.faults = faults;
    this.blocking = blocking;
    this.guardian = guardian;
    this.reports = dependencies.view().reports();
    NodeSettings settings = dependencies.settings();
    node =
        new ThisNode(
            dependencies.directory().nodeId(),
            dependencies.view().clock(),
            dependencies.view().time(),
            settings.requests().clockTolerance().toMillis(),
            dependencies.randomness(),
            dependencies.stats());
    rules =
        new RecordRules(
            settings.limits().vectorEntries(),
            settings.limits().siblings(),
            settings.limits().objectBytes(),
            new StateLimits(settings.limits().stateBytes(), settings.limits().pendingRemoves()));
    verified =
        dependencies.directory().repairs().pending().isEmpty()
            ? VerifiedReplicas.allVerified()
            : VerifiedReplicas.noneVerified();
    votingGate = new VotingGate(dependencies.view(), System::nanoTime);
    voters =
        new Voters(node.id(), dependencies.directory().permit(), Voters.Limits.DEFAULT, votingGate);
    lateRecords = new LateRecords(dependencies.view()::catalog);
    journalRoom = JournalRoom.of(settings.dataDirectory().resolve(JournalCopy.JOURNAL));
  }

  Behavior<VnodeProtocol.Command> vnodes(Fences fences) {
    return Vnodes.create(
        dependencies.directory()::store,
        new Vnode.Dependencies(
            node,
            rules,
            dependencies.directory()::incarnation,
            verified,
            fences,
            voters,
            this::onRecordChanged));
  }

  private void onRecordChanged(int partition, Key key, int replicas) {
    lateRecords.changed(partition, key, replicas);
    dependencies.view().watchedKeys().stored(key);
  }

  Behavior<QueryCoordinator.Command> queries(
      ActorSystem<?> system,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<Coordinators.Command> coordinators) {
    return QueryCoordinator.create(
        new QueryCoordinator.Dependencies(
            dependencies.view(),
            NodeRefs.of(Vnodes.PATH, system, node.id(), vnodes),
            coordinators,
            dependencies.settings().requests().timeout(),
            new HeapFraction(8).ofThisProcess(),
            Runtime.getRuntime().availableProcessors(),
            dependencies.stats()::keyRequestsInFlight));
  }

  FeedActors feeds() {
    return new FeedActors(dependencies, node);
  }

  Behavior<Admission.Command> admission() {
    NodeSettings.Admission settings = dependencies.settings().admission();
    return Admission.create(
        new Admission.Dependencies(
            bounds(settings),
            settings.queueLimit(),
            keysPerSlice(),
            node.stats(),
            this::written,
            this::writerWaitMicros,
            System::nanoTime,
            reports::publishAdmission));
  }

  /** A slice has up to 32 hints, and they must leave much faster than they have come. */
  private int keysPerSlice() {
    NodeSettings.Repair repair = dependencies.settings().repair();
    int hints = Math.max(1, Math.min(32, dependencies.settings().hints().window()) / 2);
    return Math.min(
        hints, Math.min(repair.expiry().sliceLimit(), repair.tombstones().sliceLimit()));
  }

  private Written written() {
    return new Written(
        node.stats().total(Metric.VNODE_WRITES) + node.stats().total(Metric.HINTS_KEPT),
        dependencies.directory().writer().stats().totals().writtenBytes()
            + dependencies.hints().writer().stats().totals().writtenBytes());
  }

  Behavior<Compactor.Command> compactor(
      DataDirectory directory, ActorRef<Admission.Command> admission) {
    Compactions compactions = directory.compactions();
    return Compactor.create(
        new Compactor.Dependencies(
            compactions::prepare,
            compactions::perform,
            admission,
            COMPACTION_PAUSE,
            it -> node.stats().backlogs().report(Backlogs.Work.COMPACTION, compactions, it)));
  }

  private boolean isJournalFull() {
    return !journalRoom.allowsWrite();
  }

  private long writerWaitMicros() {
    return Math.max(
        dependencies.directory().writer().stats().longestWaitMicros(),
        dependencies.hints().writer().stats().longestWaitMicros());
  }

  /** The bounds of the rate of background work. */
  static SlicePlan.Bounds bounds(NodeSettings.Admission settings) {
    return new SlicePlan.Bounds(
        settings.latencyTarget().toNanos() / 1_000,
        settings.maxWriteQueueDelay().toNanos() / 1_000,
        settings.minSlicesPerSecond(),
        settings.maxSlicesPerSecond());
  }

  Behavior<Object> hintBuffers(
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<Admission.Command> admission,
      Fences fences) {
    return HintBuffers.create(
        new HintBuffers.Dependencies(
            node,
            dependencies.hints().hints(),
            dependencies.hints()::incarnation,
            vnodes,
            admission,
            new HintRules(
                dependencies.settings().hints(),
                rules,
                dependencies.settings().repair().tombstones().grace(),
                this::replicasOf),
            fences,
            dependencies.view()::publishHints));
  }

  private int replicasOf(Bucket bucket) {
    return dependencies.view().catalog().map(catalog -> catalog.replicasOf(bucket)).orElse(1);
  }

  Behavior<Coordinators.Command> coordinators(
      ActorRef<VnodeProtocol.Command> vnodes, ActorRef<HintProtocol.Command> hints) {
    return Coordinators.create(
        new Coordinators.Dependencies(
            node,
            vnodes,
            hints,
            rules,
            dependencies.settings().requests(),
            dependencies.settings().repair().tombstones().grace(),
            dependencies.directory().writes()::isFailing,
            dependencies.view().lateness()));
  }

  ConsensusRequests consensus(ActorSystem<?> system, ActorRef<Coordinators.Command> coordinators) {
    var host =
        new NodeConsensusHost(
            dependencies.view(),
            coordinators,
            NodeRefs.ofPeers(ConsensusInbox.PATH, system),
            voters,
            dependencies.changeKinds(),
            node.randomness().getAsLong());
    return new ConsensusRequests(node.id(), ConsensusLimits.DEFAULT, host, node.stats());
  }

  Behavior<CatalogKeeper.Command> bucketKeeper(CatalogProgress progress, Fences fences) {
    return BucketKeeper.create(
        new BucketKeeper.Dependencies(
            node.id(),
            node.clock(),
            this::isJournalFull,
            dependencies.isJournalWhole(),
            new BucketKeeperListener(
                dependencies.view(), guardian, dependencies.directory(), progress, fences)));
  }

  Behavior<CatalogKeeper.Command> accessKeeper(CatalogProgress progress) {
    return AccessKeeper.create(
        new AccessKeeper.Dependencies(
            node.id(),
            node.clock(),
            node.randomness(),
            this::isJournalFull,
            dependencies.isJournalWhole(),
            new AccessPublisher(
                dependencies.view(),
                LevelFile.in(dependencies.settings().dataDirectory()),
                progress::onPublished,
                blocking)));
  }

  Behavior<RingProtocol.Command> ringKeeper() {
    return RingKeeper.create(
        new RingKeeper.Dependencies(
            dependencies.self(),
            probe(),
            this::report,
            this::maxReplicas,
            node.wallMillis(),
            this::isJournalFull,
            dependencies.directory().syncMarks()::of,
            new RingKeeperListener(
                reports, guardian, new UnusedMark(dependencies.settings().dataDirectory()))));
  }

  private int maxReplicas() {
    return dependencies.view().catalog().map(BucketCatalog::maxReplicas).orElse(1);
  }

  Behavior<RingGossip.Command> ringGossip(ActorRef<RingProtocol.Command> ring, ComparedDisk disk) {
    SplittableRandom random = new SplittableRandom(node.randomness().getAsLong());
    return RingGossip.create(
        new RingGossip.Dependencies(
            dependencies.self(),
            dependencies.settings().member().seeds().stream().map(Endpoint::value).toList(),
            dependencies.peerClients().seeds(),
            this::report,
            random::nextInt,
            ring,
            new RingGossipListener(dependencies.view(), guardian, disk, votingGate)));
  }

  Behavior<SyncMarkWriter.Command> syncMarkWriter() {
    return SyncMarkWriter.create(
        new SyncMarkWriter.Dependencies(
            dependencies.directory(),
            dependencies.hints(),
            dependencies.view(),
            votingGate::isChecked));
  }

  /** The stored bytes and the free space of this node. Reads them from disk on another thread. */
  private CompletionStage<StorageReport> report() {
    return CompletableFuture.supplyAsync(
        () -> {
          int partitions = dependencies.view().ring().map(Ring::partitions).orElse(0);
          SortedMap<Integer, Long> stored = new TreeMap<>();
          for (int partition = 0; partition < partitions; partition++) {
            long bytes = dependencies.directory().store(partition).bytes();
            if (bytes > 0) stored.put(partition, bytes);
          }
          long free = dependencies.settings().dataDirectory().toFile().getUsableSpace();
          return new StorageReport(
              stored,
              Math.max(0, free - dependencies.directory().minFreeBytes()),
              reports.transfers().bytesPerSecond());
        },
        blocking);
  }

  private PeerProbe probe() {
    return new RepeatingProbe(
        faults.over(dependencies.peerClients().probe()), RunningClock.OF_PROCESS);
  }

  Behavior<PeerMonitor.Command> peerMonitor(OwnDisk disk, ActorRef<RingGossip.Command> gossip) {
    NodeSettings settings = dependencies.settings();
    return PeerMonitor.create(
        new PeerMonitor.Dependencies(
            new Bootstrap.Self(
                node.id(),
                settings.bootstrap().majorityTimeout(),
                settings.bootstrap().joinTimeout(),
                UUID.randomUUID().toString()),
            dependencies.self(),
            probe(),
            PortCheck::isRefused,
            disk,
            dependencies.directory().syncMarks()::own,
            settings.bootstrap().probeEvery(),
            RunningClock.OF_PROCESS,
            dependencies.view()::isNewRing,
            new PeerMonitorListener(
                dependencies.view(), guardian, gossip, dependencies.restart())));
  }

  Behavior<Object> antiEntropy(
      ActorRef<VnodeProtocol.Command> vnodes, ActorRef<Admission.Command> admission) {
    DataDirectory directory = dependencies.directory();
    return AntiEntropy.create(
        new AntiEntropy.Dependencies(
            node,
            vnodes,
            admission,
            verified,
            new AntiEntropy.RepairLog(directory.repairs()::pending, directory.repairs()::complete),
            new FilledReplicasFile(dependencies.settings().dataDirectory()),
            lateRecords,
            dependencies.settings().repair().antiEntropy(),
            dependencies.view()::hints,
            dependencies.view()::publishAntiEntropy));
  }

  WorkerActor.Dependencies workers(
      ActorRef<VnodeProtocol.Command> vnodes, ActorRef<Admission.Command> admission) {
    return new WorkerActor.Dependencies(node, vnodes, admission);
  }

  Function<Host, Enrolments> enroller(ActorRef<AntiEntropy.Command> antiEntropy) {
    var enrolments =
        new Enrolments.Dependencies(
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            voters::standing,
            voters::losses,
            antiEntropy,
            reports::publishWithoutVote);
    return host -> new Enrolments(host, enrolments, node.randomness().getAsLong() >>> 2);
  }

  Function<Host, RunningReaps> reaper(
      ActorRef<AntiEntropy.Command> antiEntropy, Function<Peers, RunningReaps.Members> members) {
    NodeSettings.Repair settings = dependencies.settings().repair();
    var log = LoggerFactory.getLogger(RunningReaps.class);
    var reaps =
        new RunningReaps.Dependencies(
            antiEntropy,
            members,
            settings.tombstones(),
            ReapSchedule.Capacity.of(
                Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory()),
            settings.antiEntropy().timeout(),
            e -> log.error("A reaping round failed; a later scan repeats it", e),
            reports::publishTombstones);
    return host -> new RunningReaps(host, reaps);
  }

  Function<Host, ScanRunner> scrubber() {
    SplittableRandom random = new SplittableRandom(node.randomness().getAsLong());
    var plan = new ScrubPlan(dependencies.settings().repair().scrub(), verified, random);
    return host -> new ScanRunner(host, plan, SCRUB_TIMEOUT);
  }

  Function<Host, ScanRunner> indexBuilder() {
    DataDirectory directory = dependencies.directory();
    var plan =
        new IndexBuildPlan(
            dependencies.settings().repair().scrub().sliceEntries(),
            partition -> directory.store(partition).indexState() == IndexState.COMPLETE);
    return host -> new ScanRunner(host, plan, SCRUB_TIMEOUT);
  }

  Function<Host, ScanRunner> fieldBuilder() {
    var plan =
        new FieldBuildPlan(
            dependencies.settings().repair().scrub().sliceEntries(),
            dependencies.directory().declaredIndexes()::nextPartition);
    return host -> new ScanRunner(host, plan, SCRUB_TIMEOUT);
  }

  Function<Host, ScanRunner> expirer(ExpiryPlan.Lane lane) {
    NodeSettings.Repair settings = dependencies.settings().repair();
    var plan =
        new ExpiryPlan(
            settings.expiry(), lane, dependencies.view().time()::removal, node.stats().backlogs());
    return host -> new ScanRunner(host, plan, settings.antiEntropy().timeout());
  }

  Behavior<Transfers.Command> transfers(
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<AntiEntropy.Command> antiEntropy,
      WorkerActor.Ref<Enrolments> enroller,
      ActorRef<RingProtocol.Command> ring,
      ActorRef<Admission.Command> admission) {
    return Transfers.create(
        new Transfers.Dependencies(
            node,
            vnodes,
            antiEntropy,
            request -> enroller.tell(it -> it.onEnrolGained(request)),
            admission,
            new Checkpoints(dependencies.settings().dataDirectory().resolve("transfers")),
            dependencies.settings().transfers(),
            () ->
                dependencies.view().catalog().filter(BucketCatalog::hasConsistentTypes).isPresent(),
            this::maxReplicas,
            (of, partition, mark) -> ring.tell(new RingProtocol.PublishMark(of, partition, mark)),
            reports::publishTransfers));
  }
}
