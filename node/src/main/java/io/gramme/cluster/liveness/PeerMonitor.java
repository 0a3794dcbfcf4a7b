package io.gramme.cluster.liveness;

import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines which peers are reachable, and their addresses. It probes the other members of the
 * ring over HTTP, and watches the Pekko cluster. The answers also drive its {@link ClusterJoin}.
 */
public final class PeerMonitor extends AbstractBehavior<PeerMonitor.Command> {

  public sealed interface Command {}

  private record ProbesDue() implements Command {}

  private record ProbesAnswered(Set<NodeId> asked, List<Probed> answers) implements Command {}

  /** A node has probed this one. That proves no identity, so the actor probes it in return. */
  public record ProbeReceived(NodeId asker) implements Command {}

  private record AskerProbed(NodeId asker, Optional<Probed> answer) implements Command {}

  private record PublishDue() implements Command {}

  private record SuspectChecked(NodeId suspect, boolean isRefused) implements Command {}

  /** The ring or the addresses of its nodes have changed. */
  public record EndpointsChanged(PeerEndpoints endpoints) implements Command {}

  private record SystemQuarantined(String address, long uid) implements Command {}

  private record MemberChanged(ClusterEvent.MemberEvent event) implements Command {}

  /** Receives what the actor reports, in its turns. */
  public interface Listener {
    /**
     * A peer has appeared, disappeared or moved.
     *
     * @param withheld those that may get the ring, but with which no records may be exchanged
     */
    void peersChanged(Peers peers, Set<NodeId> withheld);

    void ownAnswerChanged(ProbeAnswer answer);

    /** The last answer of some peer has changed. These are the answers of all. */
    void answersChanged(SortedMap<NodeId, ProbeAnswer> answers);

    /** Called once, when the peers had time to detect this node; see {@link ClusterWait}. */
    void nodeIsReady();

    void restartActorSystem();
  }

  /**
   * The dependencies of the actor.
   *
   * @param bootstrapSelf this node and its timeouts, for {@link Bootstrap}
   * @param descriptor this node's description of itself
   * @param probe sends probes to peers
   * @param refuses checks whether no process listens at the HTTP address of a node; may block for a
   *     second
   * @param disk of this node
   * @param syncMark that of its disk
   * @param probeEvery the shortest interval of probes; see {@link ProbePace}
   * @param clock measures the silence of peers; this actor gives it its ticks
   * @param isNewRing whether the ring was created since this node started
   */
  public record Dependencies(
      Bootstrap.Self bootstrapSelf,
      NodeDescriptor descriptor,
      PeerProbe probe,
      Predicate<String> refuses,
      OwnDisk disk,
      LongSupplier syncMark,
      Duration probeEvery,
      RunningClock clock,
      BooleanSupplier isNewRing,
      BooleanSupplier writesFormat6,
      Listener listener) {}

  private static final Logger LOG = LoggerFactory.getLogger(PeerMonitor.class);

  private final Dependencies dependencies;
  private final PekkoCluster cluster;
  private final NodeRefs<Command> monitors;
  private final DiskCheck disk;
  private final ProbePace pace;
  private final Prober prober;
  private final ClusterJoin join;
  private final Readiness readiness = new Readiness(this::awaited);
  private PeerTable peerTable = PeerTable.NONE;
  private final Suspicions suspicions = new Suspicions();
  private final Quarantines quarantines = new Quarantines();
  private Peers published = Peers.NONE;
  private Set<NodeId> withheld = Set.of();
  private ProbeAnswer publishedAnswer;

  /** The nodes that this one probes because they sent a probe. */
  private final Set<NodeId> probedAskers = new HashSet<>();

  /** The suspected peers whose port is being checked. */
  private final Set<NodeId> checkedSuspects = new HashSet<>();

  /** Whether a message of this actor to itself will publish the peers. */
  private boolean isPublishing;

  private int turn;

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new PeerMonitor(context, timers, dependencies)));
  }

  private PeerMonitor(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    // Otherwise all nodes that start together would probe the same peers at once.
    this.turn = dependencies.bootstrapSelf().self().hashCode();
    this.cluster = new PekkoCluster(context.getSystem());
    this.monitors = NodeRefs.ofPeers(context.getSelf().path().name(), context.getSystem());
    this.disk = new DiskCheck(dependencies.bootstrapSelf().self(), dependencies.disk());
    this.pace = new ProbePace(dependencies.probeEvery());
    this.prober = new Prober(dependencies.bootstrapSelf().self(), dependencies.probe());
    this.join =
        new ClusterJoin(
            dependencies.bootstrapSelf(),
            cluster,
            quarantines,
            dependencies.listener()::restartActorSystem);
    ActorRef<ClusterEvent.MemberEvent> events =
        context.messageAdapter(ClusterEvent.MemberEvent.class, MemberChanged::new);
    Cluster.get(context.getSystem())
        .subscriptions()
        .tell(Subscribe.create(events, ClusterEvent.MemberEvent.class));
    ActorRef<QuarantinedEvent> quarantined =
        context.messageAdapter(
            QuarantinedEvent.class,
            event ->
                new SystemQuarantined(
                    event.uniqueAddress().address().toString(), event.uniqueAddress().uid()));
    context
        .getSystem()
        .eventStream()
        .tell(new EventStream.Subscribe<>(QuarantinedEvent.class, quarantined));
    timers.startTimerWithFixedDelay(new PublishDue(), Duration.ZERO, RunningClock.TICK_EVERY);
    context.getSelf().tell(new ProbesDue());
    publishedAnswer = answer();
    dependencies.listener().ownAnswerChanged(publishedAnswer);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(ProbesDue.class, this::onProbesDue)
        .onMessage(ProbesAnswered.class, this::onProbesAnswered)
        .onMessage(ProbeReceived.class, this::onProbeReceived)
        .onMessage(AskerProbed.class, this::onAskerProbed)
        .onMessage(PublishDue.class, this::onPublishDue)
        .onMessage(SuspectChecked.class, this::onSuspectChecked)
        .onMessage(EndpointsChanged.class, this::onEndpointsChanged)
        .onMessage(SystemQuarantined.class, this::onSystemQuarantined)
        .onMessage(MemberChanged.class, this::onMemberChanged)
        .onSignal(PostStop.class, signal -> onStopped())
        .build();
  }

  private Behavior<Command> onProbesDue(ProbesDue message) {
    quarantines.onProbesSent(
        published.byId().values().stream().map(Peers.Peer::address).collect(Collectors.toSet()));
    Function<PeerAddresses.Entry, ClusterReport> reports = cluster.reports();
    Map<NodeId, String> due = peerTable.nodesToProbe(turn++, cluster.isMember(), reports, now());
    Map<NodeId, String> nodes =
        pace.beginsFullRound(now()) ? due : peerTable.withoutWell(due, join.clusterId(), reports);
    getContext()
        .pipeToSelf(
            prober.all(nodes, peerTable.endpoints().identity()),
            (answers, failure) ->
                new ProbesAnswered(nodes.keySet(), failure == null ? answers : List.of()));
    return this;
  }

  private boolean hasCurrentData(Probed probed) {
    return !disk.isOutdated(probed.answer(), peerTable.endpoints());
  }

  private Behavior<Command> onProbesAnswered(ProbesAnswered message) {
    if (!disk.mayUsePeers(peerTable.ofParticipants(message.answers()), peerTable.endpoints())) {
      getContext().scheduleOnce(dependencies.probeEvery(), getContext().getSelf(), new ProbesDue());
      return this;
    }
    List<Probed> counted = message.answers().stream().filter(peerTable::counts).toList();
    List<Probed> answers = counted.stream().filter(this::hasCurrentData).toList();
    for (Probed answer : answers) update(peerTable.answered(answer, now()));
    Set<NodeId> silent = new HashSet<>(message.asked());
    counted.forEach(answer -> silent.remove(answer.node()));
    update(peerTable.missed(message.asked(), silent));
    Bootstrap.ProbeResults results =
        new Bootstrap.ProbeResults(
            peerTable.ofParticipants(answers),
            peerTable.ringSize(),
            cluster.members(),
            cluster.size(),
            cluster.address(),
            now());
    join.onProbes(results);
    publish();
    reachNodesWithoutRing(answers);
    if (readiness.onProbes(results, join.state(), peerTable.endpoints(), published))
      dependencies.listener().nodeIsReady();
    Duration pause = pace.pauseAfter(stateAfter(results), ThreadLocalRandom.current().nextDouble());
    getContext().scheduleOnce(pause, getContext().getSelf(), new ProbesDue());
    return this;
  }

  private ProbePace.State stateAfter(Bootstrap.ProbeResults results) {
    if (!readiness.isReady()) return ProbePace.State.JOINING;
    if (results.isWhole(join.clusterId())) return ProbePace.State.WHOLE;
    return join.state() instanceof Bootstrap.Inside
        ? ProbePace.State.SEARCHING
        : ProbePace.State.JOINING;
  }

  /**
   * A node with an empty disk can get the port of a start that the cluster has removed. Without a
   * ring it knows no peer, so this node has to begin the handshake.
   */
  private void reachNodesWithoutRing(List<Probed> answers) {
    for (Probed probed : answers)
      if (probed.answer().ringEpoch() == 0)
        published.peer(probed.node()).map(Peers.Peer::address).ifPresent(monitors::shakeHands);
  }

  /** A member of a new ring can receive it by gossip, which does not say that it is new. */
  private ClusterWait.Awaited awaited() {
    if (dependencies.isNewRing().getAsBoolean()) return ClusterWait.Awaited.ALL;
    return disk.isEmptied() ? ClusterWait.Awaited.MAJORITY : ClusterWait.Awaited.RESPONDING;
  }

  /**
   * Probes the sender, unless such a probe is in progress. The sender probes this node in return,
   * so without this limit two slow nodes would probe each other forever.
   */
  private Behavior<Command> onProbeReceived(ProbeReceived message) {
    NodeId asker = message.asker();
    Optional<String> endpoint =
        peerTable.endpointToProbeBack(asker, join.clusterId(), cluster.reports(), now());
    if (endpoint.isEmpty() || !probedAskers.add(asker)) return this;
    getContext()
        .pipeToSelf(
            prober.one(asker, endpoint.get(), peerTable.endpoints().identity()),
            (answer, failure) ->
                new AskerProbed(asker, failure == null ? answer : Optional.empty()));
    return this;
  }

  private Behavior<Command> onAskerProbed(AskerProbed message) {
    probedAskers.remove(message.asker());
    List<ProbeAnswer> answers = peerTable.ofParticipants(message.answer().stream().toList());
    if (!disk.mayUsePeers(answers, peerTable.endpoints())) return this;
    message
        .answer()
        .filter(this::hasCurrentData)
        .ifPresent(answer -> update(peerTable.answered(answer, now())));
    publish();
    return this;
  }

  private Behavior<Command> onPublishDue(PublishDue message) {
    dependencies.clock().onTick();
    isPublishing = false;
    cluster.spreadChange(readiness.isReady(), now());
    publish();
    checkSuspects();
    return this;
  }

  private Behavior<Command> onSuspectChecked(SuspectChecked message) {
    checkedSuspects.remove(message.suspect());
    if (message.isRefused()) suspicions.onRefused(message.suspect());
    publish();
    return this;
  }

  private Behavior<Command> onEndpointsChanged(EndpointsChanged message) {
    update(peerTable.withEndpoints(message.endpoints()));
    publish();
    return this;
  }

  private Behavior<Command> onSystemQuarantined(SystemQuarantined message) {
    quarantines.add(message.address(), message.uid());
    return this;
  }

  private Behavior<Command> onMemberChanged(MemberChanged message) {
    Member member = message.event().member();
    NodeStart.of(member.getRoles())
        .filter(reported -> PekkoCluster.isPresent(member.status()))
        .ifPresent(reported -> onReported(reported, member));
    publishSoon();
    return this;
  }

  private Behavior<Command> onStopped() {
    dependencies.clock().onTicksEnded();
    return this;
  }

  private void onReported(NodeStart reported, Member member) {
    // The cluster can still contain a removed node with this id and a higher count.
    boolean isSelf = member.address().toString().equals(cluster.address());
    cluster.removeEarlierStarts(reported, isSelf);

    int startId = PekkoCluster.startIdOf(member);
    update(peerTable.reported(reported, startId, member.address().toString()));
  }

  /** Checks whether the suspected peers still listen. */
  private void checkSuspects() {
    Executor blocking =
        getContext().getSystem().dispatchers().lookup(DispatcherSelector.blocking());
    for (NodeId suspect : published.suspected()) {
      Optional<String> endpoint = peerTable.endpoints().of(suspect);
      if (endpoint.isEmpty() || !checkedSuspects.add(suspect)) continue;
      getContext()
          .pipeToSelf(
              CompletableFuture.supplyAsync(
                  () -> dependencies.refuses().test(endpoint.get()), blocking),
              (isRefused, failure) -> new SuspectChecked(suspect, failure == null && isRefused));
    }
  }

  /**
   * Publishes once after the messages that have already arrived. A new member of a large cluster
   * receives an event for each other member at once.
   */
  private void publishSoon() {
    if (isPublishing) return;
    isPublishing = true;
    getContext().getSelf().tell(new PublishDue());
  }

  /** Publishes the peers and this node's answer if they have changed. */
  private void publish() {
    if (dependencies.writesFormat6().getAsBoolean()) update(peerTable.inFormat6());
    Function<PeerAddresses.Entry, ClusterReport> reports = cluster.reports();
    peerTable = peerTable.after(reports, now());
    Peers now = suspicions.mark(peerTable.peers(reports, now()), now());
    Set<NodeId> withheldNow = disk.withheld(peerTable.endpoints());
    if (!now.equals(published) || !withheldNow.equals(withheld)) {
      if (LOG.isDebugEnabled()) LOG.debug("Peers: {}", now.changesSince(published));
      published = now;
      withheld = withheldNow;
      dependencies.listener().peersChanged(now, withheld);
    }
    ProbeAnswer answer = answer();
    if (!answer.equals(publishedAnswer)) {
      publishedAnswer = answer;
      dependencies.listener().ownAnswerChanged(answer);
    }
  }

  private long now() {
    return dependencies.clock().millis();
  }

  private ProbeAnswer answer() {
    return new ProbeAnswer(
        dependencies.bootstrapSelf().self(),
        dependencies.descriptor().startCount(),
        cluster.address(),
        cluster.isMember() ? join.clusterId() : "",
        cluster.size(),
        dependencies.descriptor().http(),
        dependencies.descriptor().directoryId(),
        peerTable.endpoints().epoch(),
        peerTable.endpoints().identity(),
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        cluster.downAddresses(),
        disk.mark(),
        disk.lacksData(),
        dependencies.syncMark().getAsLong(),
        cluster.startId());
  }

  private void update(PeerTable next) {
    if (next == peerTable) return;
    for (String message : peerTable.newRefusals(next)) LOG.warn("{}", message);
    boolean isChanged = !next.lastAnswers().equals(peerTable.lastAnswers());
    peerTable = next;
    if (isChanged) dependencies.listener().answersChanged(peerTable.lastAnswers());
  }
}
