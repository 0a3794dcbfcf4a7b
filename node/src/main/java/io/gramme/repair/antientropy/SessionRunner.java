package io.gramme.repair.antientropy;

import io.gramme.core.machine.Step;
import io.gramme.replica.vnode.VnodeProtocol.Get;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Runs one {@link SessionRound}, and decides on its timers and deadlines. Not thread-safe. */
public final class SessionRunner {

  private static final Duration TURN_PAUSE = Duration.ofMillis(50);

  /** The timers of a session. */
  public enum Timer {
    /** The timeout for a reply has passed once more. */
    TICK,
    /** Admission control has refused a slice, and is asked again. */
    SLICE,
    /** The session asks again for a turn with large records. */
    TURN
  }

  /** The messages and timers of a session: an actor, or a simulation. */
  public interface Host {

    /**
     * Sends a question to one side. {@link SessionRunner#onReply} may follow.
     *
     * @param validFor time after which the replica rejects the question
     */
    void ask(long number, Side side, Question question, Duration validFor);

    /** Asks admission control. {@link SessionRunner#onSliceAnswered} follows. */
    void askForSlice();

    /** {@link SessionRunner#onTimer} follows once. */
    void startTimer(Timer timer, Duration delay);

    void report(SessionOutcome outcome);
  }

  private final Host host;
  private final Duration timeout;
  private final Effects effects = new Effects();
  private final Semaphore turns;

  /** The questions that wait for a turn. No other question is open meanwhile. */
  private final List<SessionEffect.Ask> postponed = new ArrayList<>();

  private boolean hasTurn;
  private SessionRound round;

  /**
   * @param timeout time after which a question is repeated
   * @param turns limits the sessions of a node that hold large records
   */
  public SessionRunner(Host host, Duration timeout, Semaphore turns) {
    this.host = host;
    this.timeout = timeout;
    this.turns = turns;
  }

  /** Precedes all other inputs. */
  public void begin(SessionRound.Bounds bounds) {
    host.startTimer(Timer.TICK, timeout);
    apply(SessionRound.begin(bounds));
  }

  public void onReply(long number, Reply reply) {
    apply(round.onReply(number, reply));
  }

  public void onPeerLost() {
    apply(round.onPeerLost());
  }

  public void onSliceAnswered(boolean isGranted) {
    if (isGranted) apply(round.onSlice());
    else host.startTimer(Timer.SLICE, timeout);
  }

  public void onTimer(Timer timer) {
    if (isFinished()) return;
    if (timer == Timer.SLICE) {
      host.askForSlice();
    } else if (timer == Timer.TURN) {
      askInTurn();
    } else {
      host.startTimer(Timer.TICK, timeout);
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
    hasTurn = hasTurn || turns.tryAcquire();
    if (!hasTurn) {
      host.startTimer(Timer.TURN, TURN_PAUSE);
      return;
    }
    for (SessionEffect.Ask ask : postponed) send(ask.number(), ask.side(), ask.question());
    postponed.clear();
  }

  /** A host that stops before the report must call it. */
  void endTurn() {
    if (hasTurn) turns.release();
    hasTurn = false;
  }

  /** A question is repeated after at most two ticks. */
  private void send(long number, Side side, Question question) {
    host.ask(number, side, question, timeout.multipliedBy(2));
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
      host.askForSlice();
    }

    @Override
    public void report(SessionOutcome outcome) {
      host.report(outcome);
    }
  }
}
