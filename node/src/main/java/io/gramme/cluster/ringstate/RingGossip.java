package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.RingProtocol.Introduce;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.plan.PlanInputs;
import io.gramme.platform.wire.ControlMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/**
 * Synchronizes the ring state with all other nodes, also outside the Pekko cluster (Dynamo §4.8: a
 * gossip-based protocol propagates membership changes). It sends each local change to all reachable
 * peers at once. Every second it compares states with one peer. It also determines the nodes to
 * probe and the membership status of this node.
 */
public final class RingGossip extends AbstractBehavior<RingGossip.Command>
    implements GossipSender.Transport {

  /** The actor name under which peers reach it. */
  public static final String PATH = "ring-gossip";

  public sealed interface Command {}

  /** The serialized form of a {@link GossipMessage}. */
  record Gossip(
      NodeId from, RingDigest digest, EncodedRingDelta page, int turn, ActorRef<Command> replyTo)
      implements Command, ControlMessage {}

  /** A node builds a plan and requests the inputs of this node. */
  record GetPlanInputs(ActorRef<PlanInputsReply> replyTo) implements Command, ControlMessage {}

  /**
   * The reply to {@link GetPlanInputs}.
   *
   * @param digest of the node's ring state
   * @param page has the transfer progress that the node has received
   */
  record PlanInputsReply(
      NodeId from, RingDigest digest, EncodedRingDelta page, StorageReport holdings)
      implements ControlMessage {

    /** The reply of a node after its storage report. If the report fails, the sizes are unknown. */
    static CompletionStage<PlanInputsReply> of(
        NodeId node, RingState state, CompletionStage<StorageReport> report) {
      EncodedRingDelta progress = EncodedRingDelta.of(state.progress());
      return report
          .exceptionally(failure -> StorageReport.NONE)
          .thenApply(stored -> new PlanInputsReply(node, state.digest(), progress, stored));
    }

    /** This reply as the input of a plan. */
    PlanInputs.Report report() {
      RingProgress progress = page.decoded().progress();
      return new PlanInputs.Report(
          digest.version(),
          digest.epoch(),
          progress.isEmpty() ? RingProgress.none(digest.version()) : progress,
          holdings.partitionBytes(),
          holdings.freeBytes());
    }
  }

  /** The ring state was read from disk or has changed. */
  public record RingStateChanged(RingState state) implements Command {}

  /** This node has made a change that all others need. */
  public record Broadcast(RingDelta delta) implements Command {}

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /** The last answer of some peer to a probe has changed. These are the answers of all. */
  public record PeersAnswered(Collection<ProbeAnswer> answers) implements Command {}

  /** A seed has returned the participants of the ring that this node wants to join. */
  record RingHostsFound(AddressBook hosts) implements Command {}

  /** The result of the last request to a seed, for operators. */
  record SeedStatusChanged(String message) implements Command {}

  /** The reason if a seed of this member belongs to another ring; empty if none does. */
  record SeedRingChanged(String reason) implements Command {}

  private record Introduced(IntroductionReply reply) implements Command {}

  private record Merged(GossipMessage message, RingState state, ActorRef<Command> replyTo)
      implements Command {}

  private record GossipDue() implements Command {}

  /** Receives what the actor reports, in its turns. */
  public interface Listener {
    /** The nodes to probe have changed. */
    void endpointsChanged(PeerEndpoints endpoints);

    void statusChanged(MembershipStatus status);

    /** A peer has accepted this node. */
    void accepted(IntroductionReply reply);

    /** This node must restart with a start count above a known one. Called repeatedly. */
    void exceedStart(long knownStart);
  }

  /**
   * The dependencies of the actor.
   *
   * @param self this node's description of itself
   * @param seeds nodes that may belong to a ring, {@code host:port}; may be empty
   * @param client sends requests to seeds
   * @param report returns the stored bytes and free space of this node
   * @param random returns a random number from 0, below its argument
   * @param keeper stores the ring state of this node
   */
  public record Dependencies(
      NodeDescriptor self,
      List<String> seeds,
      SeedClient client,
      Supplier<CompletionStage<StorageReport>> report,
      IntUnaryOperator random,
      ActorRef<RingProtocol.Command> keeper,
      Listener listener) {

    public Dependencies {
      seeds = List.copyOf(seeds);
    }
  }

  private static final Duration GOSSIP_EVERY = Duration.ofSeconds(1);

  private static final int MAX_LOGGED = 256;

  /** A node without a ring has one status for each seed in turn, and logs each once. */
  private final Set<MembershipStatus> logged = new HashSet<>();

  private final Dependencies dependencies;
  private final RingRules rules;
  private final NodeRefs<Command> gossips;
  private final NodeRefs<RingProtocol.Command> refsOfPeers;
  private final GossipSender gossipSender;
  private final ActorRef<IntroductionReply> introductionReplies;
  private final SeedTasks seedTasks;
  private RingState state = RingState.BLANK;
  private AddressBook hosts = AddressBook.EMPTY;
  private boolean isStateRead;
  private boolean isRestoredInPlace;

  /** A start that another has replaced must not take its place back while that one restarts. */
  private boolean wasAccepted;

  private long turns;
  private String waiting;
  private String otherRing = "";
  private PeerEndpoints endpoints = PeerEndpoints.NONE;
  private MembershipStatus membershipStatus = MembershipStatus.UNKNOWN;
  private Peers peers = Peers.NONE;
  private Collection<ProbeAnswer> answers = List.of();

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new RingGossip(context, timers, dependencies)));
  }

  private RingGossip(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    super(context);
    context.setLoggerName(RingGossip.class);
    this.dependencies = dependencies;
    // A member that has lost its disk must wait for its seeds, and must not create a second ring.
    this.waiting =
        dependencies.seeds().isEmpty()
            ? "there is no ring: create one with this node, or let it join one"
            : "there is no ring on this disk: this node asks its seeds for theirs";
    this.rules = new RingRules(dependencies.self());
    this.seedTasks = new SeedTasks(context, dependencies);
    this.gossips = NodeRefs.ofPeers(PATH, context.getSystem());
    this.refsOfPeers = NodeRefs.ofPeers(RingKeeper.PATH, context.getSystem());
    this.gossipSender = new GossipSender(this, dependencies.random(), PeerAcceptance.NONE);
    this.introductionReplies = context.messageAdapter(IntroductionReply.class, Introduced::new);
    timers.startTimerWithFixedDelay(new GossipDue(), GOSSIP_EVERY);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Gossip.class, this::onGossip)
        .onMessage(GetPlanInputs.class, this::onGetPlanInputs)
        .onMessage(RingStateChanged.class, this::onRingStateChanged)
        .onMessage(Broadcast.class, this::onBroadcast)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(PeersAnswered.class, this::onPeersAnswered)
        .onMessage(RingHostsFound.class, this::onRingHostsFound)
        .onMessage(SeedStatusChanged.class, this::onSeedStatusChanged)
        .onMessage(SeedRingChanged.class, this::onSeedRingChanged)
        .onMessage(Introduced.class, this::onIntroduced)
        .onMessage(Merged.class, this::onMerged)
        .onMessage(GossipDue.class, this::onGossipDue)
        .build();
  }

  private Behavior<Command> onGossip(Gossip gossip) {
    try {
      GossipMessage message =
          new GossipMessage(gossip.digest(), gossip.page().decoded(), gossip.turn());
      if (!message.isSameRing(state)) {
        getContext()
            .getLog()
            .warn(
                "Ignoring gossip of node {}: it belongs to another ring, {}",
                gossip.from(),
                gossip.digest().identity());
      } else if (rules.mayMerge(state, message.delta())) {
        merge(message.delta(), now -> new Merged(message, now, gossip.replyTo()));
      } else {
        onRingHostsFound(new RingHostsFound(message.delta().addresses()));
      }
    } catch (MalformedBytesException e) {
      getContext().getLog().warn("Ignoring gossip of node {}: {}", gossip.from(), e.getMessage());
    }
    return this;
  }

  private void merge(RingDelta delta, Function<RingState, Command> then) {
    ActorRef<Command> self = getContext().getSelf();
    dependencies.keeper().tell(new RingKeeper.MergeDelta(delta, now -> self.tell(then.apply(now))));
  }

  private Behavior<Command> onMerged(Merged merged) {
    gossipSender.reply(
        merged.message(), merged.state(), reply -> merged.replyTo().tell(gossip(reply)));
    return this;
  }

  private Behavior<Command> onGetPlanInputs(GetPlanInputs request) {
    PlanInputsReply.of(dependencies.self().id(), state, dependencies.report().get())
        .thenAccept(request.replyTo()::tell);
    return this;
  }

  private Behavior<Command> onRingStateChanged(RingStateChanged message) {
    state = message.state();
    isStateRead = true;
    isRestoredInPlace |= rules.isRestoredInPlace(state);
    wasAccepted |= rules.hasOwnAddress(state);
    return update();
  }

  private Behavior<Command> onBroadcast(Broadcast message) {
    gossipSender.broadcast(state, message.delta());
    return this;
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    gossipSender.changePeers(peers, state);
    return update();
  }

  private Behavior<Command> onPeersAnswered(PeersAnswered message) {
    answers = message.answers();
    storeSupport();
    return this;
  }

  /** Gossip spreads it with the next comparisons, because most peers probe the same nodes. */
  private void storeSupport() {
    rules
        .newSupport(state, answers)
        .ifPresent(
            delta -> dependencies.keeper().tell(new RingKeeper.MergeDelta(delta, now -> {})));
  }

  private Behavior<Command> onRingHostsFound(RingHostsFound message) {
    hosts = hosts.merge(message.hosts());
    return update();
  }

  private Behavior<Command> onSeedStatusChanged(SeedStatusChanged message) {
    waiting = message.message();
    return update();
  }

  private Behavior<Command> onSeedRingChanged(SeedRingChanged message) {
    otherRing = message.reason();
    return update();
  }

  private Behavior<Command> onIntroduced(Introduced message) {
    boolean isAccepted = message.reply().objection().isEmpty();
    if (isAccepted) dependencies.listener().accepted(message.reply());
    gossipSender.onIntroductionReply(message.reply(), state);
    return update();
  }

  private Behavior<Command> onGossipDue(GossipDue message) {
    gossipSender.sendPeriodic(state);
    if (!wasAccepted)
      rules
          .startToExceed(state, gossipSender.acceptance(), hosts)
          .ifPresent(dependencies.listener()::exceedStart);
    storeSupport();
    new IdentityProposal(dependencies.self(), endpoints, ++turns)
        .after(answers)
        .ifPresent(delta -> merge(delta, now -> new Broadcast(delta)));
    return update();
  }

  @Override
  public void introduce(NodeId peer) {
    refsOfPeers
        .forGossip(peer, peers)
        .tell(new Introduce(dependencies.self(), introductionReplies));
  }

  @Override
  public void send(Collection<NodeId> receivers, GossipMessage message) {
    Gossip gossip = gossip(message);
    for (NodeId peer : receivers) gossips.forGossip(peer, peers).tell(gossip);
  }

  private Gossip gossip(GossipMessage message) {
    return new Gossip(
        dependencies.self().id(),
        message.digest(),
        EncodedRingDelta.of(message.delta()),
        message.turn(),
        getContext().getSelf());
  }

  /**
   * Publishes the consequences of a change. An accepted node also stores and sends its own address.
   */
  private Behavior<Command> update() {
    publish();
    if (rules.needsOwnAddress(state, gossipSender.acceptance())) {
      RingDelta delta = rules.withAddress(state, dependencies.self()).delta();
      merge(delta, now -> new Broadcast(delta));
    }
    return this;
  }

  private void publish() {
    MembershipStatus status =
        isStateRead
            ? rules.membershipStatus(state, gossipSender.acceptance(), waiting)
            : MembershipStatus.UNKNOWN;
    // A node that reaches a member has found its own ring, whatever its seeds are.
    if (!peers.reachable().isEmpty()) otherRing = "";
    if (status.mayServe()) status = new MembershipStatus(status.kind(), otherRing);
    if (!status.equals(membershipStatus)) {
      if (status.kind() != membershipStatus.kind() || logged.size() == MAX_LOGGED) logged.clear();
      if (logged.add(status)) log(status);
      dependencies.listener().statusChanged(status);
    }
    membershipStatus = status;
    gossipSender.pause(status.kind() == MembershipStatus.Kind.REFUSED);
    PeerEndpoints current = rules.endpoints(trustedState(), gossipSender.acceptance(), hosts);
    if (!current.equals(endpoints)) dependencies.listener().endpointsChanged(current);
    endpoints = current;
    // Until its journal is read, a node that has left looks like a new one, and would ask to join.
    if (isStateRead) seedTasks.update(trustedState(), peers, answers, gossipSender.acceptance());
  }

  private void log(MembershipStatus status) {
    Logger log = getContext().getLog();
    if (status.isRejected()) log.warn("This node is rejected: {}", status.message());
    else if (!status.mayServe()) log.info("This node is not ready: {}", status.message());
    else if (!status.message().isEmpty())
      log.warn("This node reaches no other member: {}", status.message());
  }

  /**
   * A restored node with seeds and a new address ignores the addresses of its backup. Another
   * restore of the same backups can run there, and two open identities accept each other.
   */
  private RingState trustedState() {
    return dependencies.seeds().isEmpty() || isRestoredInPlace
        ? state
        : state.withoutInheritedAddresses();
  }
}
