package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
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
import io.gramme.cluster.ringstate.RingProtocol.Order;
import io.gramme.cluster.ringstate.RingProtocol.Outcome;
import io.gramme.cluster.ringstate.RingProtocol.ProposeVersion;
import io.gramme.cluster.ringstate.RingProtocol.PublishProgress;
import io.gramme.cluster.ringstate.RingProtocol.Refused;
import io.gramme.cluster.ringstate.RingProtocol.RingAdopted;
import io.gramme.cluster.ringstate.RingProtocol.SnapshotRead;
import io.gramme.cluster.ringstate.RingProtocol.Stage;
import io.gramme.cluster.ringstate.RingProtocol.StageNewcomer;
import io.gramme.cluster.ringstate.RingRules.Decision;
import io.gramme.cluster.ringstate.RingRules.Refuse;
import io.gramme.core.model.JournalError;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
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
      permits PeersChanged, MergeDelta, Commits.CommitStep, IdentityChecks.ProbeStep {}

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /**
   * Merges the data of a peer or a seed.
   *
   * @param whenMerged receives the state after the merge; must not block
   */
  record MergeDelta(RingDelta delta, Consumer<RingState> whenMerged) implements Command {}

  /** Receives what the actor reports, in its turns. */
  public interface Listener {
    /**
     * The reason why the data of a node without a ring must not enter this one; empty if it may.
     */
    Optional<String> objectionTo(RingIdentity first);

    /**
     * The node is about to store its first ring.
     *
     * @throws io.gramme.storage.files.StorageFailedException to prevent that
     */
    void beforeFirstRing();

    /** The ring state was read from disk or has changed. */
    void stateChanged(RingState state);

    /** The current ring or its transfer progress has changed. It follows {@link #stateChanged}. */
    void ringChanged(Ring ring);

    /** This node has made a change that all peers need. It follows {@link #stateChanged}. */
    void changeMade(RingDelta delta);

    /** These are the running processes that this node has rejected for their id. */
    void rejectedChanged(List<NodeDescriptor> processes);
  }

  /**
   * The dependencies of the actor.
   *
   * @param self this node's description of itself
   * @param probe checks whether a node still answers at its earlier address
   * @param report returns the stored bytes and free space of this node
   * @param maxReplicas returns the highest {@code n_val} of any bucket
   * @param wallMillis milliseconds since 1970
   * @param isDiskFull whether too little space is left for the journal
   * @param mayHaveHints whether this node stores hints, or has not counted them yet
   * @param syncMarks returns the highest known sync mark of a data directory
   */
  public record Dependencies(
      NodeDescriptor self,
      PeerProbe probe,
      Supplier<CompletionStage<StorageReport>> report,
      IntSupplier maxReplicas,
      LongSupplier wallMillis,
      BooleanSupplier isDiskFull,
      BooleanSupplier mayHaveHints,
      ToLongFunction<String> syncMarks,
      Listener listener) {}

  private static final int SNAPSHOT_EVERY = 100;

  private final Dependencies dependencies;
  private final RingRules rules;
  private final RingJournal journal;
  private final Commits commits;
  private final IdentityChecks identities;

  public static Behavior<RingProtocol.Command> create(Dependencies dependencies) {
    return Behaviors.setup(context ->
        Behaviors.supervise(new RingKeeper(context, dependencies))
            .onFailure(EventRejectedException.class, SupervisorStrategy.restart()));
  }

  private RingKeeper(ActorContext<RingProtocol.Command> context, Dependencies dependencies) {
    super(
        PersistenceId.ofUniqueId("ring"),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(500), Duration.ofSeconds(30), 0.2));
    this.dependencies = dependencies;
    this.rules = new RingRules(dependencies.self());
    this.journal = new RingJournal(context, Effect(), dependencies);
    this.commits = new Commits(context, Effect(), dependencies, rules, journal);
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
        .onCommand(GetPlan.class, commits::onGetPlan)
        .onCommand(Commit.class, commits::onCommit)
        .onCommand(Commits.CommitStep.class, this::onCommitStep)
        .onCommand(ProposeVersion.class, commits::onProposeVersion)
        .onCommand(PublishProgress.class, this::onPublishProgress)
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
            (state, signal) -> journal.onNotStored(JournalError.NOT_ENCODABLE))
        .onSignal(
            JournalPersistFailed.class,
            (state, signal) -> journal.onNotStored(JournalError.WRITE_FAILED))
        .build();
  }

  private void onRecovered(RingState state) {
    journal.publish(state);
    identities.onRecovered();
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
    // A ring of one that has lost its journal is created again, and has no other data.
    if (create.descriptors().size() > 1) decision = unlessForeign(state, decision);
    return journal.perform(state, decision, create.replyTo(), RingKeeper::adopted);
  }

  private Effect<EncodedRingDelta, RingState> onAdopt(RingState state, Adopt adopt) {
    return journal.perform(
        state,
        unlessForeign(state, rules.adopt(state, adopt.snapshot())),
        adopt.replyTo(),
        RingKeeper::adopted);
  }

  private Decision unlessForeign(RingState state, Decision decision) {
    return decision instanceof RingRules.Accept accept
        ? objection(state, accept.delta()).<Decision>map(Refuse::because).orElse(decision)
        : decision;
  }

  private Optional<String> objection(RingState state, RingDelta delta) {
    return state.isBlank() && !delta.versions().isEmpty()
        ? dependencies.listener().objectionTo(delta.identity())
        : Optional.empty();
  }

  private Effect<EncodedRingDelta, RingState> onMeetMember(RingState state, MeetMember meet) {
    Decision decision = rules.meet(state, meet.member(), meet.snapshot());
    if (decision instanceof Refuse)
      return journal.perform(state, decision, meet.replyTo(), RingKeeper::adopted);
    return identities.check(
        state,
        meet.member(),
        now -> journal.perform(now, decision, meet.replyTo(), RingKeeper::adopted),
        message -> meet.replyTo().tell(Refused.because(message)));
  }

  static Outcome adopted(RingState state) {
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
    return journal.perform(state, decision, stage.replyTo(), RingKeeper::staged);
  }

  private Effect<EncodedRingDelta, RingState> onStageNewcomer(
      RingState state, StageNewcomer stage) {
    return identities.check(
        state,
        stage.newcomer(),
        now ->
            journal.perform(
                now,
                rules.stageNewcomer(
                    now,
                    stage.change(),
                    stage.newcomer(),
                    stage.support(),
                    dependencies.wallMillis().getAsLong()),
                stage.replyTo(),
                RingKeeper::staged),
        message -> stage.replyTo().tell(Refused.because(message)));
  }

  private Effect<EncodedRingDelta, RingState> onClear(RingState state, Clear clear) {
    Decision decision = rules.clear(state, dependencies.wallMillis().getAsLong());
    return journal.perform(state, decision, clear.replyTo(), RingKeeper::staged);
  }

  private static Outcome staged(RingState state) {
    return new ChangesStaged(state.staged());
  }

  private Effect<EncodedRingDelta, RingState> onPublishProgress(
      RingState state, PublishProgress message) {
    RingDelta delta =
        rules.publish(state, message.of(), message.partition(), message.reached()).delta();
    return journal.merge(state, delta, now -> dependencies.listener().changeMade(delta));
  }

  private Effect<EncodedRingDelta, RingState> onIntroduce(RingState state, Introduce introduce) {
    ActorRef<IntroductionReply> replyTo = introduce.replyTo();
    NodeId self = dependencies.self().id();
    NodeDescriptor newcomer = introduce.candidate();
    return identities.check(
        state,
        newcomer,
        now ->
            journal.merge(
                now,
                rules.withAddress(now, newcomer).delta(),
                done ->
                    replyTo.tell(
                        new IntroductionReply(
                            self,
                            "",
                            journal.earlierStart(newcomer.id()),
                            dependencies.syncMarks().applyAsLong(newcomer.directoryId())))),
        message -> replyTo.tell(new IntroductionReply(self, message)));
  }

  private Effect<EncodedRingDelta, RingState> onProbeStep(
      RingState state, IdentityChecks.ProbeStep step) {
    return identities.onStep(state, step);
  }

  private Effect<EncodedRingDelta, RingState> onMergeDelta(RingState state, MergeDelta delta) {
    if (rules.mayMerge(state, delta.delta()) && objection(state, delta.delta()).isEmpty())
      return journal.merge(state, delta.delta(), delta.whenMerged());
    delta.whenMerged().accept(state);
    return Effect().none();
  }

  private Effect<EncodedRingDelta, RingState> onCommitStep(
      RingState state, Commits.CommitStep step) {
    return commits.onStep(state, step);
  }

  private Effect<EncodedRingDelta, RingState> onPeersChanged(
      RingState state, PeersChanged changed) {
    commits.onPeers(changed.peers());
    return Effect().none();
  }
}
