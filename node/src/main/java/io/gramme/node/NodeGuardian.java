package io.gramme.node;

import io.gramme.cluster.access.AccessKeeper;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.PeerMonitor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.PekkoCluster;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingGossip;
import io.gramme.cluster.ringstate.RingKeeper;
import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.config.FrameSize;
import io.gramme.config.NodeSettings;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.stats.NodeStats;
import io.gramme.platform.wire.PartLimits;
import io.gramme.platform.wire.PartReceiver;
import io.gramme.platform.wire.PartSender;
import io.gramme.repair.Host;
import io.gramme.repair.RingRecipient;
import io.gramme.repair.Worker;
import io.gramme.repair.WorkerActor;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.repair.reaping.ReapMarks;
import io.gramme.repair.reaping.RunningReaps;
import io.gramme.repair.scanning.ExpiryPlan;
import io.gramme.repair.scanning.ScanRunner;
import io.gramme.repair.transfer.Transfers;
import io.gramme.replica.changes.LogServer;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.consensus.ChangeKinds;
import io.gramme.request.consensus.ConsensusInbox;
import io.gramme.request.consensus.ConsensusRequests;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.NodeView;
import io.gramme.service.feed.FeedCoordinator;
import io.gramme.service.query.QueryCoordinator;
import io.gramme.storage.DamageRestarts;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.journal.PartialJournal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The parent of a node's actors. It starts them and forwards ring, peer and bucket changes to them.
 */
public final class NodeGuardian extends AbstractBehavior<NodeGuardian.Command> {

  /** The dispatcher of actors and tasks that read or write files. */
  private static final String BLOCKING_NAME = "gramme.vnode-dispatcher";

  private static final DispatcherSelector BLOCKING = DispatcherSelector.fromConfig(BLOCKING_NAME);

  public sealed interface Command {}

  /** The ring was read from disk or has changed. */
  record RingPublished(Ring ring) implements Command {}

  record PeersPublished(Peers peers, Set<NodeId> withheld) implements Command {}

  record RingStatePublished(RingState state) implements Command {}

  record RingDeltaPublished(RingDelta delta) implements Command {}

  record BucketsPublished(BucketCatalog catalog) implements Command {}

  record EndpointsPublished(PeerEndpoints endpoints) implements Command {}

  /** An operator has created the ring of this node. */
  record RingCreated() implements Command {}

  /** A test simulates a network partition. */
  record InjectPartition(Set<NodeId> peers) implements Command {}

  /** A peer has probed this node. */
  record ProbeReceived(NodeId asker) implements Command {}

  /**
   * The dependencies of the guardian.
   *
   * @param self this node's description of itself
   * @param peerClients the connections to the HTTP servers of other nodes
   * @param hints the directory of the hint store
   * @param isJournalWhole whether the journal is not new, damaged or restored
   * @param randomness returns 64 secure random bits per call
   * @param started receives the refs of the actors
   * @param restart restarts the actor system
   * @param failed runs when the node cannot continue
   */
  record Dependencies(
      NodeSettings settings,
      NodeDescriptor self,
      Node.PeerClients peerClients,
      ChangeKinds changeKinds,
      DataDirectory directory,
      DataDirectory hints,
      boolean isJournalWhole,
      NodeView view,
      NodeStats stats,
      LongSupplier randomness,
      CompletableFuture<ServiceRefs> started,
      Runnable restart,
      Runnable failed) {}

  /** The actors that the services use. */
  record ServiceRefs(
      ActorRef<Coordinators.Command> coordinators,
      ConsensusRequests consensus,
      ActorRef<QueryCoordinator.Command> queries,
      ActorRef<FeedCoordinator.Command> feeds,
      ActorRef<BucketKeeper.Command> buckets,
      ActorRef<AccessKeeper.Change> access,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<HintProtocol.Command> hints,
      ActorRef<Admission.Command> admission,
      ActorRef<RingProtocol.Command> ring,
      ActorRef<Transfers.Command> transfers,
      CatalogProgress catalogs) {}

  private final Dependencies dependencies;
  private final NetworkFaults faults;
  private final CatalogProgress catalogs;
  private final FormatSwitch format;
  private final Fences fences = Fences.rejectingRecords();
  private final ActorRef<Coordinators.Command> coordinators;
  private final ActorRef<CatalogKeeper.Command> buckets;
  private final ActorRef<CatalogKeeper.Command> access;
  private final ActorRef<Object> hintBuffers;
  private final ActorRef<Object> antiEntropy;
  private final WorkerActor.Dependencies workers;
  private final WorkerActor.Ref<Enrolments> enroller;
  private final WorkerActor.Ref<RunningReaps> reaper;
  private final List<WorkerActor.Ref<ScanRunner>> scanners;
  private final ActorRef<Transfers.Command> transfers;
  private final ActorRef<RingProtocol.Command> ring;
  private final ActorRef<RingGossip.Command> ringGossip;
  private final ActorRef<PeerMonitor.Command> membership;
  private boolean isPartitioned;

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(context -> {
      try {
        return new NodeGuardian(context, dependencies);
      } catch (RuntimeException e) {
        dependencies.started().completeExceptionally(e);
        throw e;
      }
    });
  }

  private NodeGuardian(ActorContext<Command> context, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    NodeSettings settings = dependencies.settings();
    faults = new NetworkFaults(dependencies.view());
    NodeId self = dependencies.directory().nodeId();
    Executor blocking = context.getSystem().dispatchers().lookup(BLOCKING);
    catalogs =
        new CatalogProgress(
            dependencies.view(), new PartialJournal(settings.dataDirectory()), blocking);
    SharedParts shared = SharedParts.of(dependencies);
    format = shared.format();
    var data = new DataActors(dependencies, shared);
    var background = new AdmissionActors(dependencies, shared.node());
    var cluster = new ClusterActors(dependencies, shared, faults, blocking, context.getSelf());
    var repair = new RepairActors(dependencies, shared);
    // It sets the fences, so it precedes the vnodes.
    ComparedDisk disk =
        new ComparedDisk(
            dependencies.directory(),
            dependencies.hints(),
            dependencies.view(),
            fences,
            dependencies.settings().repair().tombstones().grace(),
            blocking,
            dependencies.restart());
    var vnodes = start(data.vnodes(fences), Vnodes.PATH);
    var admission = start(background.admission(), Admission.PATH);
    start(background.compactor(dependencies.directory(), admission), "records-compactor");
    start(background.compactor(dependencies.hints(), admission), "hints-compactor");
    hintBuffers = startBlocking(data.hintBuffers(vnodes, admission, fences), HintBuffers.PATH);
    ActorRef<HintProtocol.Command> hints = hintBuffers.unsafeUpcast();
    coordinators = start(data.coordinators(vnodes, hints), Coordinators.PATH);
    ConsensusRequests consensus = data.consensus(context.getSystem(), coordinators);
    start(ConsensusInbox.create(consensus), ConsensusInbox.PATH);
    RequestDrain.register(context.getSystem(), coordinators, consensus);
    var queries =
        start(data.queries(context.getSystem(), vnodes, coordinators), QueryCoordinator.PATH);
    var feeds = startFeeds(new FeedActors(dependencies, shared.node()), admission);
    startParts();
    buckets = start(cluster.bucketKeeper(catalogs, fences), BucketKeeper.PATH);
    access = start(cluster.accessKeeper(catalogs), AccessKeeper.PATH);
    ring = start(cluster.ringKeeper(), RingKeeper.PATH);
    ringGossip = start(cluster.ringGossip(ring, disk), RingGossip.PATH);
    membership = start(cluster.peerMonitor(disk, ringGossip), "membership");
    antiEntropy = startBlocking(repair.antiEntropy(vnodes, admission), AntiEntropy.PATH);
    ActorRef<AntiEntropy.Command> comparisons = antiEntropy.unsafeUpcast();
    workers = repair.workers(vnodes, admission);
    enroller = startWorker(repair.enroller(comparisons), "enroller");
    var reapMarks = startBlocking(ReapMarks.create(self, disk), ReapMarks.PATH);
    var members = RunningReaps.Members.in(context.getSystem(), self, vnodes, hints, reapMarks);
    reaper = startWorker(repair.reaper(comparisons, members), "reaper");
    scanners = new ArrayList<>();
    scanners.add(startWorker(repair.scrubber(), "scrubber"));
    scanners.add(startWorker(repair.indexBuilder(), "index-builder"));
    scanners.add(startWorker(repair.fieldBuilder(), "field-builder"));
    for (ExpiryPlan.Lane lane : ExpiryPlan.LANES)
      scanners.add(startWorker(repair.expirer(lane), "expirer-" + lane.number()));
    transfers =
        startBlocking(
            repair.transfers(vnodes, comparisons, enroller, ring, admission), Transfers.PATH);
    startBlocking(DamageWatch.create(damageWatch(dependencies)), "damage-watch");
    startBlocking(cluster.syncMarkWriter(), "sync-marks");
    startBlocking(format.checks(), "format-switch");
    dependencies
        .started()
        .complete(
            new ServiceRefs(
                coordinators,
                consensus,
                queries,
                feeds,
                buckets.narrow(),
                access.narrow(),
                vnodes,
                hints,
                admission,
                ring,
                transfers,
                catalogs));
  }

  private ActorRef<FeedCoordinator.Command> startFeeds(
      FeedActors actors, ActorRef<Admission.Command> admission) {
    Props boundedAndBlocking = LogServer.MAILBOX.withDispatcherFromConfig(BLOCKING_NAME);
    var logs = start(actors.logServer(), LogServer.PATH, boundedAndBlocking);
    start(actors.logUpkeep(admission), "log-upkeep");
    return start(actors.coordinator(getContext().getSystem(), logs), FeedCoordinator.PATH);
  }

  /** Both actors copy many megabytes in one turn, so they stay off the threads of requests. */
  private void startParts() {
    long frameBytes = getContext().getSystem().settings().config().getBytes(FrameSize.SETTING);
    PartLimits limits = PartLimits.of(frameBytes, Runtime.getRuntime().maxMemory());
    startBlocking(PartSender.create(limits, dependencies.stats()), "part-sender");
    startBlocking(PartReceiver.create(limits), PartReceiver.PATH);
  }

  private static DamageWatch.Dependencies damageWatch(Dependencies node) {
    return new DamageWatch.Dependencies(
        node.directory().nodeId(),
        List.of(node.directory().tables(), node.hints().tables()),
        new DamageRestarts(node.settings().dataDirectory()),
        node.view(),
        node.restart());
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RingPublished.class, this::onRingPublished)
        .onMessage(PeersPublished.class, this::onPeersPublished)
        .onMessage(RingStatePublished.class, this::onRingStatePublished)
        .onMessage(RingDeltaPublished.class, this::onRingDeltaPublished)
        .onMessage(BucketsPublished.class, this::onBucketsPublished)
        .onMessage(EndpointsPublished.class, this::onEndpointsPublished)
        .onMessage(RingCreated.class, this::onRingCreated)
        .onMessage(ProbeReceived.class, this::onProbeReceived)
        .onMessage(InjectPartition.class, this::onInjectPartition)
        .onSignal(ChildFailed.class, this::onChildFailed)
        .build();
  }

  /** The node cannot work without this actor. The process ends, and its supervisor restarts it. */
  private Behavior<Command> onChildFailed(ChildFailed signal) {
    getContext()
        .getLog()
        .error("{} failed; the node stops", signal.getRef().path().name(), signal.cause());
    dependencies.failed().run();
    return Behaviors.stopped();
  }

  private <T> ActorRef<T> start(Behavior<T> behavior, String name) {
    return start(behavior, name, Props.empty());
  }

  private <W extends Worker> WorkerActor.Ref<W> startWorker(Function<Host, W> worker, String name) {
    return new WorkerActor.Ref<>(start(WorkerActor.create(workers, worker), name));
  }

  /** Starts an actor that reads or writes files. */
  private <T> ActorRef<T> startBlocking(Behavior<T> behavior, String name) {
    return start(behavior, name, BLOCKING);
  }

  private <T> ActorRef<T> start(Behavior<T> behavior, String name, Props props) {
    ActorRef<T> child = getContext().spawn(behavior, name, props);
    getContext().watch(child);
    return child;
  }

  private Behavior<Command> onRingPublished(RingPublished message) {
    fences.adopt(message.ring());
    Set<NodeId> others = new HashSet<>(message.ring().participants());
    others.remove(dependencies.self().id());
    dependencies.view().time().onOtherMembers(others);
    dependencies.view().publishRing(message.ring());
    format.check();
    if (message.ring().isSettled()) dependencies.stats().failingKeys().onRingSettled();
    tellCatalogs(new CatalogKeeper.RingKnown(Set.copyOf(others)));
    for (RingRecipient each : RingRecipient.values()) inputOf(each).accept(message.ring());
    return this;
  }

  private Consumer<Ring> inputOf(RingRecipient recipient) {
    return switch (recipient) {
      case HINTS -> now -> hintBuffers.tell(new HintBuffers.RingChanged(now));
      case ENROLMENTS -> enroller::tellRing;
      case ANTI_ENTROPY -> now -> antiEntropy.tell(new AntiEntropy.RingChanged(now));
      case REAPING -> reaper::tellRing;
      case TRANSFERS -> now -> transfers.tell(new Transfers.RingChanged(now));
      case SCANS -> now -> scanners.forEach(scanner -> scanner.tellRing(now));
    };
  }

  private Behavior<Command> onPeersPublished(PeersPublished message) {
    Peers forData = message.peers().withUnreachable(message.withheld());
    dependencies.view().publishPeers(forData);
    faults.follow(message.peers(), getContext().getSystem());
    coordinators.tell(new Coordinators.PeersChanged(forData));
    hintBuffers.tell(new HintBuffers.PeersChanged(forData));
    antiEntropy.tell(new AntiEntropy.PeersChanged(forData));
    enroller.tellPeers(forData);
    reaper.tellPeers(forData);
    transfers.tell(new Transfers.PeersChanged(forData));
    scanners.forEach(scanner -> scanner.tellPeers(forData));
    tellCatalogs(new CatalogKeeper.PeersChanged(message.peers()));
    ring.tell(new RingKeeper.PeersChanged(message.peers()));
    ringGossip.tell(new RingGossip.PeersChanged(message.peers()));
    return this;
  }

  private Behavior<Command> onRingStatePublished(RingStatePublished message) {
    // Peers use these paths as soon as the answers to their probes name the ring.
    int startId = new PekkoCluster(getContext().getSystem()).startId();
    NodeRefs.openPaths(message.state().identity(), startId, getContext());
    dependencies.view().publishState(message.state());
    if (message.state().isBlank()) {
      catalogs.onNoRing();
      tellCatalogs(new CatalogKeeper.RingMissing());
    }
    ringGossip.tell(new RingGossip.RingStateChanged(message.state()));
    return this;
  }

  private Behavior<Command> onRingDeltaPublished(RingDeltaPublished message) {
    ringGossip.tell(new RingGossip.Broadcast(message.delta()));
    return this;
  }

  private Behavior<Command> onBucketsPublished(BucketsPublished message) {
    antiEntropy.tell(new AntiEntropy.BucketsChanged(message.catalog()));
    return this;
  }

  private Behavior<Command> onEndpointsPublished(EndpointsPublished message) {
    membership.tell(new PeerMonitor.EndpointsChanged(message.endpoints()));
    return this;
  }

  private Behavior<Command> onRingCreated(RingCreated message) {
    dependencies.view().publishNewRing();
    tellCatalogs(new CatalogKeeper.RingCreated());
    return this;
  }

  private void tellCatalogs(CatalogKeeper.Command message) {
    buckets.tell(message);
    access.tell(message);
  }

  private Behavior<Command> onInjectPartition(InjectPartition message) {
    if (!message.peers().isEmpty())
      getContext()
          .getLog()
          .warn(
              "Simulating a network partition from {}",
              message.peers().stream()
                  .map(NodeId::value)
                  .sorted()
                  .collect(Collectors.joining(", ")));
    else if (isPartitioned) getContext().getLog().info("The simulated network partition has ended");
    isPartitioned = !message.peers().isEmpty();
    faults.change(message.peers(), dependencies.view().peers(), getContext().getSystem());
    return this;
  }

  private Behavior<Command> onProbeReceived(ProbeReceived message) {
    membership.tell(new PeerMonitor.ProbeReceived(message.asker()));
    return this;
  }
}
