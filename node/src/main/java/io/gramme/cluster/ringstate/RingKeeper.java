package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.PeerProbe;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.RingProtocol.Adopt;
import io.gramme.cluster.ringstate.RingProtocol.ChangesStaged;
import io.gramme.cluster.ringstate.RingProtocol.Clear;
import io.gramme.cluster.ringstate.RingProtocol.Commit;
import io.gramme.cluster.ringstate.RingProtocol.CreateRing;
import io.gramme.cluster.ringstate.RingProtocol.GetPlan;
import io.gramme.cluster.ringstate.RingProtocol.GetRingSnapshot;
import io.gramme.cluster.ringstate.RingProtocol.Introduce;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.cluster.ringstate.RingProtocol.MeetMember;
import io.gramme.cluster.ringstate.RingProtocol.NotStored;
import io.gramme.cluster.ringstate.RingProtocol.Order;
import io.gramme.cluster.ringstate.RingProtocol.Outcome;
import io.gramme.cluster.ringstate.RingProtocol.Planned;
import io.gramme.cluster.ringstate.RingProtocol.ProposeVersion;
import io.gramme.cluster.ringstate.RingProtocol.PublishMark;
import io.gramme.cluster.ringstate.RingProtocol.Refused;
import io.gramme.cluster.ringstate.RingProtocol.RingAdopted;
import io.gramme.cluster.ringstate.RingProtocol.SnapshotRead;
import io.gramme.cluster.ringstate.RingProtocol.Stage;
import io.gramme.cluster.ringstate.RingProtocol.StageNewcomer;
import io.gramme.cluster.ringstate.RingProtocol.Unconfirmed;
import io.gramme.cluster.ringstate.RingProtocol.VersionDecided;
import io.gramme.cluster.ringstate.RingRules.Decision;
import io.gramme.cluster.ringstate.RingRules.Refuse;
import io.gramme.core.model.JournalError;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.plan.MembershipPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.apache.pekko.persistence.typed.JournalPersistFailed;
import org.apache.pekko.persistence.typed.JournalPersistRejected;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Stores the ring state of this node (Dynamo §4.8: each node persists the history of membership
 * changes). It performs the commands of operators, and merges what {@link RingGossip} receives.
 */
public final class RingKeeper
    extends EventSourcedBehavior<RingProtocol.Command, EncodedRingDelta, RingState> {

  /** The actor name under which peers reach it. */
  public static final String PATH = "ring";

  /** Messages that stay inside the node. */
  public sealed interface Command extends RingProtocol.Command
      permits PeersChanged, MergeDelta, PlanBuilt, Arbitrated, IdentityChecks.ProbeStep {}

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /**
   * Merges the data of a peer or a seed.
   *
   * @param whenMerged receives the state after the merge; must not block
   */
  record MergeDelta(RingDelta delta, Consumer<RingState> whenMerged) implements Command {}

  /** The plan for a commit is ready. */
  private record PlanBuilt(MembershipPlan plan, Set<NodeId> answering, Commit commit)
      implements Command {}

  /** The arbiter has replied to the proposal of a delta; the reply is empty after a timeout. */
  private record Arbitrated(
      Arbiter arbiter, RingDelta delta, Optional<VersionDecided> reply, ActorRef<Outcome> client)
      implements Command {}

  /**
   * The dependencies of the actor.
   *
   * @param self this node's description of itself
   * @param probe checks whether a node still answers at its earlier address
   * @param report returns the stored bytes and free space of this node
   * @param wallMillis milliseconds since 1970
   * @param isDiskFull whether too little space is left for the journal
   * @param ring receives the current ring when it or its transfer marks change
   * @param state receives the ring state after recovery and after each change
   * @param delta receives each change that this node made, after {@code state}; all peers need it
   * @param rejected receives the running processes that this node has rejected for their id
   * @param syncMarks returns the highest known sync mark of a data directory
   */
  public record Dependencies(
      NodeDescriptor self,
      PeerProbe probe,
      Supplier<CompletionStage<StorageReport>> report,
      LongSupplier wallMillis,
      BooleanSupplier isDiskFull,
      Consumer<Ring> ring,
      Consumer<RingState> state,
      Consumer<RingDelta> delta,
      Consumer<List<NodeDescriptor>> rejected,
      ToLongFunction<String> syncMarks) {}

  private static final int SNAPSHOT_EVERY = 100;

  /** For changes that peers and transfers send again if they were not stored. */
  private static final Consumer<JournalError> IGNORED = reason -> {};

  private final ActorContext<RingProtocol.Command> context;
  private final Dependencies dependencies;
  private final NodeRefs<RingGossip.Command> gossips;
  private final RingRules rules;
  private final IdentityChecks identities;

  /**
   * Receives the error if the current event is not stored. The journal writes one event at a time.
   */
  private Consumer<JournalError> whenNotStored = IGNORED;

  /** For each node, the last start before the one in the address book. */
  private final Map<NodeId, Long> earlierStarts = new HashMap<>();

  private Peers peers = Peers.NONE;
  private Optional<Ring> published = Optional.empty();

  public static Behavior<RingProtocol.Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            Behaviors.supervise(new RingKeeper(context, dependencies))
                .onFailure(EventRejectedException.class, SupervisorStrategy.restart()));
  }

  private RingKeeper(ActorContext<RingProtocol.Command> context, Dependencies dependencies) {
    super(
        PersistenceId.ofUniqueId("ring"),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(500), Duration.ofSeconds(30), 0.2));
    this.context = context;
    this.dependencies = dependencies;
    this.gossips = NodeRefs.ofPeers(RingGossip.PATH, context.getSystem());
    this.rules = new RingRules(dependencies.self());
    this.identities = new IdentityChecks(context, Effect(), dependencies, rules);
  }

  @Override
  public RingState emptyState() {
    return RingState.BLANK;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 2).withDeleteEventsOnSnapshot();
  }

  /** A snapshot has the format of an event with the whole state. */
  @Override
  public SnapshotAdapter<RingState> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(RingState state) {
        return EncodedRingDelta.of(state.history());
      }

      @Override
      public RingState fromJournal(Object snapshot) {
        return RingState.BLANK.merge(((EncodedRingDelta) snapshot).decoded());
      }
    };
  }

  @Override
  public EventHandler<RingState, EncodedRingDelta> eventHandler() {
    return (state, encoded) -> state.merge(encoded.decoded());
  }

  @Override
  public CommandHandler<RingProtocol.Command, EncodedRingDelta, RingState> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(RingKeeper::isLate, this::onLateOrder)
        .onCommand(CreateRing.class, this::onCreateRing)
        .onCommand(Adopt.class, this::onAdopt)
        .onCommand(MeetMember.class, this::onMeetMember)
        .onCommand(GetRingSnapshot.class, this::onGetRingSnapshot)
        .onCommand(Stage.class, this::onStage)
        .onCommand(StageNewcomer.class, this::onStageNewcomer)
        .onCommand(Clear.class, this::onClear)
        .onCommand(GetPlan.class, this::onGetPlan)
        .onCommand(Commit.class, this::onCommit)
        .onCommand(PlanBuilt.class, this::onPlanBuilt)
        .onCommand(ProposeVersion.class, this::onProposeVersion)
        .onCommand(Arbitrated.class, this::onArbitrated)
        .onCommand(PublishMark.class, this::onPublishMark)
        .onCommand(Introduce.class, this::onIntroduce)
        .onCommand(IdentityChecks.ProbeStep.class, this::onProbeStep)
        .onCommand(MergeDelta.class, this::onMergeDelta)
        .onCommand(PeersChanged.class, this::onPeersChanged)
        .build();
  }

  @Override
  public SignalHandler<RingState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.class, (state, signal) -> onRecovered(state))
        .onSignal(
            JournalPersistRejected.class,
            (state, signal) -> onNotStored(JournalError.NOT_ENCODABLE))
        .onSignal(
            JournalPersistFailed.class, (state, signal) -> onNotStored(JournalError.WRITE_FAILED))
        .build();
  }

  private void onRecovered(RingState state) {
    publish(state);
    identities.onRecovered();
  }

  private void onNotStored(JournalError reason) {
    Consumer<JournalError> handler = whenNotStored;
    whenNotStored = IGNORED;
    handler.accept(reason);
  }

  private static boolean isLate(RingProtocol.Command command) {
    return command instanceof Order order && order.deadline().hasPassed();
  }

  private Effect<EncodedRingDelta, RingState> onLateOrder(
      RingState state, RingProtocol.Command late) {
    ((Order) late)
        .replyTo()
        .tell(Refused.because("the command waited too long and changed nothing"));
    return Effect().none();
  }

  private Effect<EncodedRingDelta, RingState> onCreateRing(RingState state, CreateRing create) {
    Decision decision =
        rules.create(state, create.descriptors(), create.partitions(), create.replicas());
    return perform(state, decision, create.replyTo(), RingKeeper::adopted);
  }

  private Effect<EncodedRingDelta, RingState> onAdopt(RingState state, Adopt adopt) {
    return perform(
        state, rules.adopt(state, adopt.snapshot()), adopt.replyTo(), RingKeeper::adopted);
  }

  private Effect<EncodedRingDelta, RingState> onMeetMember(RingState state, MeetMember meet) {
    Decision decision = rules.meet(state, meet.member(), meet.snapshot());
    if (decision instanceof Refuse)
      return perform(state, decision, meet.replyTo(), RingKeeper::adopted);
    return identities.check(
        state,
        meet.member(),
        now -> perform(now, decision, meet.replyTo(), RingKeeper::adopted),
        message -> meet.replyTo().tell(Refused.because(message)));
  }

  private static Outcome adopted(RingState state) {
    return state
        .ring()
        .<Outcome>map(ring -> new RingAdopted(ring.id(), ring.version().epoch()))
        .orElseGet(() -> Refused.because("there is no ring"));
  }

  private Effect<EncodedRingDelta, RingState> onGetRingSnapshot(
      RingState state, GetRingSnapshot get) {
    get.replyTo()
        .tell(
            state.isBlank()
                ? Refused.because("there is no ring")
                : new SnapshotRead(RingSnapshot.of(state).toBytes()));
    return Effect().none();
  }

  private Effect<EncodedRingDelta, RingState> onStage(RingState state, Stage stage) {
    Decision decision = rules.stage(state, stage.change(), dependencies.wallMillis().getAsLong());
    return perform(state, decision, stage.replyTo(), RingKeeper::staged);
  }

  private Effect<EncodedRingDelta, RingState> onStageNewcomer(
      RingState state, StageNewcomer stage) {
    return identities.check(
        state,
        stage.newcomer(),
        now ->
            perform(
                now,
                rules.stageNewcomer(
                    now, stage.change(), stage.newcomer(), dependencies.wallMillis().getAsLong()),
                stage.replyTo(),
                RingKeeper::staged),
        message -> stage.replyTo().tell(Refused.because(message)));
  }

  private Effect<EncodedRingDelta, RingState> onClear(RingState state, Clear clear) {
    Decision decision = rules.clear(state, dependencies.wallMillis().getAsLong());
    return perform(state, decision, clear.replyTo(), RingKeeper::staged);
  }

  private static Outcome staged(RingState state) {
    return new ChangesStaged(state.staged());
  }

  private Effect<EncodedRingDelta, RingState> onGetPlan(RingState state, GetPlan get) {
    ActorRef<Outcome> client = get.replyTo();
    return plan(state, client, (plan, answering) -> client.tell(new Planned(plan)));
  }

  private Effect<EncodedRingDelta, RingState> onCommit(RingState state, Commit commit) {
    ActorRef<RingProtocol.Command> self = context.getSelf();
    return plan(
        state,
        commit.replyTo(),
        (plan, answering) -> self.tell(new PlanBuilt(plan, answering, commit)));
  }

  private Effect<EncodedRingDelta, RingState> plan(
      RingState state, ActorRef<Outcome> client, BiConsumer<MembershipPlan, Set<NodeId>> then) {
    if (state.isBlank()) {
      client.tell(Refused.because("there is no ring"));
      return Effect().none();
    }
    List<ActorRef<RingGossip.Command>> others = new ArrayList<>();
    for (NodeId peer : state.addresses().entries().keySet()) {
      if (peers.isReachable(peer)) others.add(gossips.on(peer, peers));
    }
    var own =
        RingGossip.PlanInputsReply.of(dependencies.self().id(), state, dependencies.report().get());
    context.spawnAnonymous(
        PlanBuilder.create(new PlanBuilder.Request(state, others, own, then, client)));
    return Effect().none();
  }

  private Effect<EncodedRingDelta, RingState> onPlanBuilt(RingState state, PlanBuilt built) {
    Decision decision =
        rules.commit(
            state,
            built.plan(),
            built.commit().plan(),
            built.commit().force(),
            dependencies.wallMillis().getAsLong());
    Optional<Arbiter> other =
        Arbiter.of(state, built.answering())
            .filter(it -> !built.commit().force() && !it.node().equals(dependencies.self().id()));
    return other.isPresent() && decision instanceof RingRules.Accept accept
        ? propose(other.get(), accept.delta(), built.commit().replyTo())
        : perform(state, decision, built.commit().replyTo(), RingKeeper::adopted);
  }

  private Effect<EncodedRingDelta, RingState> propose(
      Arbiter arbiter, RingDelta delta, ActorRef<Outcome> client) {
    long until = dependencies.wallMillis().getAsLong() + Arbiter.VALID_FOR.toMillis();
    context.ask(
        VersionDecided.class,
        NodeRefs.<ProposeVersion>ofPeers(PATH, context.getSystem()).on(arbiter.node(), peers),
        Arbiter.TIMEOUT,
        replyTo ->
            new ProposeVersion(dependencies.self(), EncodedRingDelta.of(delta), until, replyTo),
        (reply, failure) -> new Arbitrated(arbiter, delta, Optional.ofNullable(reply), client));
    return Effect().none();
  }

  private Effect<EncodedRingDelta, RingState> onProposeVersion(
      RingState state, ProposeVersion proposal) {
    var self = new Arbiter(dependencies.self().id());
    Consumer<String> reply = text -> proposal.replyTo().tell(new VersionDecided(text));
    Optional<String> objection =
        self.objection(state, proposal, dependencies.wallMillis().getAsLong());
    if (objection.isPresent()) {
      reply.accept(objection.get());
      return Effect().none();
    }
    RingDelta delta = proposal.page().decoded();
    return merge(
        state,
        delta,
        now -> {
          dependencies.delta().accept(delta);
          reply.accept("");
        },
        error -> self.objection(error).ifPresent(reply));
  }

  /** A version that the arbiter has stored is in force, also if this node cannot store it. */
  private Effect<EncodedRingDelta, RingState> onArbitrated(RingState state, Arbitrated result) {
    ActorRef<Outcome> client = result.client();
    if (result.reply().filter(it -> it.objection().isEmpty()).isEmpty()) {
      client.tell(
          result
              .reply()
              .<Outcome>map(it -> Refused.because(it.objection()))
              .orElse(new Unconfirmed(result.arbiter().toString())));
      return Effect().none();
    }
    Outcome adopted = adopted(state.merge(result.delta()));
    return merge(state, result.delta(), now -> client.tell(adopted), error -> client.tell(adopted));
  }

  private Effect<EncodedRingDelta, RingState> onPublishMark(RingState state, PublishMark marks) {
    RingDelta delta = rules.mark(state, marks.of(), marks.partition(), marks.mark()).delta();
    return merge(state, delta, now -> dependencies.delta().accept(delta));
  }

  private Effect<EncodedRingDelta, RingState> onIntroduce(RingState state, Introduce introduce) {
    ActorRef<IntroductionReply> replyTo = introduce.replyTo();
    NodeId self = dependencies.self().id();
    NodeDescriptor newcomer = introduce.candidate();
    return identities.check(
        state,
        newcomer,
        now ->
            merge(
                now,
                rules.withAddress(now, newcomer).delta(),
                done ->
                    replyTo.tell(
                        new IntroductionReply(
                            self,
                            "",
                            earlierStarts.getOrDefault(newcomer.id(), 0L),
                            dependencies.syncMarks().applyAsLong(newcomer.directoryId())))),
        message -> replyTo.tell(new IntroductionReply(self, message)));
  }

  private Effect<EncodedRingDelta, RingState> onProbeStep(
      RingState state, IdentityChecks.ProbeStep step) {
    return identities.onStep(state, step);
  }

  private Effect<EncodedRingDelta, RingState> onMergeDelta(RingState state, MergeDelta delta) {
    if (rules.mayMerge(state, delta.delta()))
      return merge(state, delta.delta(), delta.whenMerged());
    delta.whenMerged().accept(state);
    return Effect().none();
  }

  private Effect<EncodedRingDelta, RingState> onPeersChanged(
      RingState state, PeersChanged changed) {
    peers = changed.peers();
    return Effect().none();
  }

  private Effect<EncodedRingDelta, RingState> perform(
      RingState state,
      Decision decision,
      ActorRef<Outcome> replyTo,
      Function<RingState, Outcome> outcome) {
    if (decision instanceof Refuse refuse) {
      replyTo.tell(new Refused(refuse.reasons()));
      return Effect().none();
    }
    RingDelta delta = ((RingRules.Accept) decision).delta();
    return merge(
        state,
        delta,
        now -> {
          dependencies.delta().accept(delta);
          replyTo.tell(outcome.apply(now));
        },
        reason -> replyTo.tell(new NotStored(reason)));
  }

  private Effect<EncodedRingDelta, RingState> merge(
      RingState state, RingDelta delta, Consumer<RingState> then) {
    return merge(state, delta, then, IGNORED);
  }

  private Effect<EncodedRingDelta, RingState> merge(
      RingState state,
      RingDelta delta,
      Consumer<RingState> then,
      Consumer<JournalError> ifNotStored) {
    if (state.merge(delta).equals(state)) {
      then.accept(state);
      return Effect().none();
    }
    if (dependencies.isDiskFull().getAsBoolean()) {
      ifNotStored.accept(JournalError.DISK_FULL);
      return Effect().none();
    }
    whenNotStored = ifNotStored;
    return Effect()
        .persist(EncodedRingDelta.of(delta))
        .thenRun(
            now -> {
              whenNotStored = IGNORED;
              rememberStarts(state.addresses(), delta.addresses());
              // A node that joins again with a new directory has lost nothing.
              now.ring().ifPresent(ring -> earlierStarts.keySet().retainAll(ring.participants()));
              for (var superseded : now.supersededSince(state)) {
                context
                    .getLog()
                    .warn("Ring version superseded: {}. Current version: {}", superseded, now);
              }
              publish(now);
              then.accept(now);
            });
  }

  private void rememberStarts(AddressBook before, AddressBook changed) {
    for (NodeId id : changed.entries().keySet())
      before
          .of(id)
          .filter(known -> known.startCount() < changed.entries().get(id).startCount())
          .ifPresent(known -> earlierStarts.put(id, known.startCount()));
  }

  private void publish(RingState state) {
    dependencies.state().accept(state);
    if (state.ring().equals(published)) return;
    published = state.ring();
    published.ifPresent(dependencies.ring());
  }
}
