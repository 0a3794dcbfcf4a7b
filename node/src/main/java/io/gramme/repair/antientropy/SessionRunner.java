package io.gramme.repair.antientropy;

import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailingKeys.Work;
import io.gramme.repair.Host;
import io.gramme.repair.antientropy.Question.OfBranches;
import io.gramme.repair.antientropy.Question.OfLeaves;
import io.gramme.repair.antientropy.Question.OfMerge;
import io.gramme.repair.antientropy.Question.OfRecord;
import io.gramme.replica.vnode.KeyAttempts;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.TreeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/** Runs one {@link SessionRound} with its messages, timers and deadlines. Not thread-safe. */
public final class SessionRunner {

  private static final Duration TURN_PAUSE = Duration.ofMillis(50);

  /** The range of request numbers of one session. */
  static final long QUESTIONS_PER_SESSION = 1L << 32;

  /** The timers of a session. */
  private enum Timer {
    /** The timeout for a reply has passed once more. */
    TICK,
    /** Admission control has refused a slice, and is asked again. */
    SLICE,
    /** The session asks again for a turn with large records. */
    TURN
  }

  /**
   * The parameters of a session.
   *
   * @param number of the session, from which those of its requests follow
   * @param replies ref to which both replicas reply; all sessions of a node share it
   * @param timeout time after which a question is repeated
   * @param turns limits the sessions of a node that hold large records
   * @param senderStamp returns the current stamp for the records of this node
   * @param ended receives the outcome
   */
  public record Request(
      long number,
      ReplicaPair pair,
      SessionRound.Bounds bounds,
      ActorRef<Reply> replies,
      Duration timeout,
      Semaphore turns,
      LongSupplier senderStamp,
      Consumer<SessionOutcome> ended) {}

  private final Host host;
  private final Request request;
  private final Effects effects = new Effects();
  private final KeyAttempts attempts = new KeyAttempts();

  /** The questions that wait for a turn. No other question is open meanwhile. */
  private final List<SessionEffect.Ask> postponed = new ArrayList<>();

  private boolean hasTurn;
  private SessionRound round;

  /**
   * @param host serves no other runner
   */
  public SessionRunner(Host host, Request request) {
    this.host = host;
    this.request = request;
  }

  /** Precedes all other inputs. */
  public void begin() {
    startTimer(Timer.TICK, request.timeout());
    apply(SessionRound.begin(request.bounds()));
  }

  /** A replica replied to a request of this session. */
  public void onReply(Reply reply) {
    attempts.onReply(reply);
    apply(round.onReply(reply.request() % QUESTIONS_PER_SESSION, reply));
  }

  public void onPeerLost() {
    apply(round.onPeerLost());
  }

  private void onSliceAnswered(Admission.Answer answer) {
    if (answer instanceof Admission.Granted) apply(round.onSlice());
    else startTimer(Timer.SLICE, request.timeout());
  }

  private void onTimer(Timer timer) {
    if (isFinished()) return;
    if (timer == Timer.SLICE) {
      effects.askForSlice();
    } else if (timer == Timer.TURN) {
      askInTurn();
    } else {
      startTimer(Timer.TICK, request.timeout());
      if (postponed.isEmpty()) apply(round.onTick());
    }
  }

  boolean isFinished() {
    return round instanceof SessionRound.Finished;
  }

  private void apply(Step<SessionRound, SessionEffect> step) {
    round = step.next();
    if (!(round instanceof SessionRound.Exchanging)) endTurn();
    for (SessionEffect effect : step.effects()) effect.performOn(effects);
  }

  private void askInTurn() {
    hasTurn = hasTurn || request.turns().tryAcquire();
    if (!hasTurn) {
      startTimer(Timer.TURN, TURN_PAUSE);
      return;
    }
    for (SessionEffect.Ask ask : postponed) send(ask.number(), ask.side(), ask.question());
    postponed.clear();
  }

  /** An actor that stops before the report must call it. */
  void endTurn() {
    if (hasTurn) request.turns().release();
    hasTurn = false;
  }

  /** A question is repeated after at most two ticks. */
  private void send(long number, Side side, Question question) {
    long requestNumber = request.number() * QUESTIONS_PER_SESSION + number;
    NodeId to = side == Side.HERE ? host.node().id() : request.pair().peer();
    if (question instanceof Question.OfKey about) attempts.onSent(requestNumber, about.key(), to);
    long deadline = host.deadline(request.timeout().multipliedBy(2));
    host.send(
        to,
        command(
            question,
            requestNumber,
            request.pair().partition(),
            request.senderStamp().getAsLong(),
            deadline,
            request.replies()));
  }

  /** The message that asks a vnode a question. */
  static VnodeProtocol.Command command(
      Question question,
      long requestNumber,
      int partition,
      long senderStamp,
      long deadline,
      ActorRef<Reply> replies) {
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
          senderStamp,
          ask.key(),
          ask.siblings(),
          ask.policy(),
          VnodeProtocol.MergeCause.ANTI_ENTROPY,
          Durability.OS,
          deadline,
          replies);
    return new TreeProtocol.GetRoots(requestNumber, partition, deadline, replies);
  }

  private void startTimer(Timer timer, Duration delay) {
    host.startTimer(timer, delay, () -> onTimer(timer));
  }

  private final class Effects implements SessionEffect.Shell {

    @Override
    public void ask(long number, Side side, Question question) {
      if (question instanceof Question.OfRecord ask && ask.digestAboveBytes() == Get.NO_DIGEST) {
        postponed.add(new SessionEffect.Ask(number, side, question));
        if (postponed.size() == 1) askInTurn();
      } else {
        send(number, side, question);
      }
    }

    @Override
    public void askForSlice() {
      host.askForSlice(WorkKind.ANTI_ENTROPY, SessionRunner.this::onSliceAnswered);
    }

    @Override
    public void report(SessionOutcome outcome) {
      ThisNode node = host.node();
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
}
