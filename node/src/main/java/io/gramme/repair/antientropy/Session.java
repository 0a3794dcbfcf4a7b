package io.gramme.repair.antientropy;

import io.gramme.core.model.Durability;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailingKeys.Work;
import io.gramme.repair.antientropy.Question.OfBranches;
import io.gramme.repair.antientropy.Question.OfLeaves;
import io.gramme.repair.antientropy.Question.OfMerge;
import io.gramme.repair.antientropy.Question.OfRecord;
import io.gramme.replica.vnode.KeyAttempts;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.TreeProtocol;
import io.gramme.replica.vnode.VnodeProtocol;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The actor of one anti-entropy session. It hosts a {@link SessionRunner}. */
final class Session extends AbstractBehavior<Session.Command> implements SessionRunner.Host {

  sealed interface Command {}

  /** A replica replied to the question with this number. */
  record Replied(long number, VnodeProtocol.Reply reply) implements Command {}

  /** The peer became unreachable. */
  record PeerLost() implements Command {}

  private record SliceAnswered(Admission.Answer answer) implements Command {}

  private record TimerFired(SessionRunner.Timer timer) implements Command {}

  /**
   * The parameters of a session.
   *
   * @param firstRequest offset between question numbers and the request numbers of messages
   * @param here ref of this node's vnodes
   * @param there ref of the peer's vnodes
   * @param replies ref to which both reply
   * @param timeout time after which a question is repeated
   * @param turns limits the sessions of this node that hold large records
   * @param ended receives the outcome
   */
  record Request(
      long firstRequest,
      ReplicaPair pair,
      SessionRound.Bounds bounds,
      ActorRef<VnodeProtocol.Command> here,
      ActorRef<VnodeProtocol.Command> there,
      ActorRef<VnodeProtocol.Reply> replies,
      ActorRef<Admission.Command> admission,
      Duration timeout,
      Semaphore turns,
      ThisNode node,
      Consumer<SessionOutcome> ended) {}

  private final Request request;
  private final TimerScheduler<Command> timers;
  private final ActorRef<Admission.Answer> admissionResponses;
  private final SessionRunner runner;
  private final KeyAttempts attempts = new KeyAttempts();

  static Behavior<Command> create(Request request) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Session(context, request, timers).start()));
  }

  private Session(ActorContext<Command> context, Request request, TimerScheduler<Command> timers) {
    super(context);
    this.request = request;
    this.timers = timers;
    this.admissionResponses = context.messageAdapter(Admission.Answer.class, SliceAnswered::new);
    this.runner = new SessionRunner(this, request.timeout(), request.turns());
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Replied.class, this::onReplied)
        .onMessage(PeerLost.class, this::onPeerLost)
        .onMessage(SliceAnswered.class, this::onSliceAnswered)
        .onMessage(TimerFired.class, this::onTimerFired)
        .onSignal(PostStop.class, this::onPostStop)
        .build();
  }

  private Behavior<Command> start() {
    runner.begin(request.bounds());
    return next();
  }

  private Behavior<Command> onReplied(Replied message) {
    attempts.onReply(message.reply());
    runner.onReply(message.number(), message.reply());
    return next();
  }

  private Behavior<Command> onPeerLost(PeerLost message) {
    runner.onPeerLost();
    return next();
  }

  private Behavior<Command> onSliceAnswered(SliceAnswered message) {
    runner.onSliceAnswered(message.answer() instanceof Admission.Granted);
    return next();
  }

  private Behavior<Command> onTimerFired(TimerFired message) {
    runner.onTimer(message.timer());
    return next();
  }

  private Behavior<Command> onPostStop(PostStop signal) {
    runner.endTurn();
    return this;
  }

  private Behavior<Command> next() {
    return runner.isFinished() ? Behaviors.stopped() : this;
  }

  @Override
  public void ask(long number, Side side, Question question, Duration validFor) {
    long deadline = request.node().nowMillis() + validFor.toMillis();
    if (question instanceof Question.OfKey about)
      attempts.onSent(
          request.firstRequest() + number,
          about.key(),
          side == Side.HERE ? request.node().id() : request.pair().peer());
    (side == Side.HERE ? request.here() : request.there())
        .tell(
            command(
                question,
                request.firstRequest() + number,
                request.pair().partition(),
                deadline,
                request.replies()));
  }

  /** The message that asks a vnode a question. */
  static VnodeProtocol.Command command(
      Question question,
      long requestNumber,
      int partition,
      long deadline,
      ActorRef<VnodeProtocol.Reply> replies) {
    if (question instanceof OfBranches ask)
      return new TreeProtocol.GetBranches(
          requestNumber, partition, ask.replicas(), ask.nodes(), deadline, replies);
    if (question instanceof OfLeaves ask)
      return new TreeProtocol.GetLeaves(
          requestNumber,
          partition,
          ask.replicas(),
          ask.leaves(),
          ask.part(),
          ask.parts(),
          deadline,
          replies);
    if (question instanceof OfRecord ask)
      return new VnodeProtocol.Get(
          requestNumber,
          partition,
          VnodeProtocol.UNFENCED,
          ask.key(),
          ask.digestAboveBytes(),
          deadline,
          replies);
    if (question instanceof OfMerge ask)
      return new VnodeProtocol.Merge(
          requestNumber,
          partition,
          ask.key(),
          ask.siblings(),
          ask.policy(),
          VnodeProtocol.MergeCause.ANTI_ENTROPY,
          Durability.OS,
          deadline,
          replies);
    return new TreeProtocol.GetRoots(requestNumber, partition, deadline, replies);
  }

  @Override
  public void askForSlice() {
    request.admission().tell(new Admission.Ask(WorkKind.ANTI_ENTROPY, admissionResponses));
  }

  @Override
  public void startTimer(SessionRunner.Timer timer, Duration delay) {
    timers.startSingleTimer(timer, new TimerFired(timer), delay);
  }

  @Override
  public void report(SessionOutcome outcome) {
    ThisNode node = request.node();
    node.stats()
        .failingKeys()
        .onPass(
            Work.REPAIR,
            request.pair(),
            outcome.isComplete() ? List.of() : attempts.end(),
            node.nowMillis());
    request.ended().accept(outcome);
  }
}
