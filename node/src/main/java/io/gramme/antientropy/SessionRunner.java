package io.gramme.antientropy;

import io.gramme.machine.Step;
import io.gramme.vnode.VnodeProtocol.Reply;
import java.time.Duration;

/** Runs one {@link SessionRound}, and decides on its timers and deadlines. Not thread-safe. */
public final class SessionRunner {

  /** The timers of a session. */
  public enum Timer {
    /** The timeout for a reply has passed once more. */
    TICK,
    /** Admission control has refused a slice, and is asked again. */
    SLICE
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
  private SessionRound round;

  /**
   * @param timeout time after which a question is repeated
   */
  public SessionRunner(Host host, Duration timeout) {
    this.host = host;
    this.timeout = timeout;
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
    } else {
      host.startTimer(Timer.TICK, timeout);
      apply(round.onTick());
    }
  }

  boolean isFinished() {
    return round instanceof SessionRound.Finished;
  }

  private void apply(Step<SessionRound, SessionEffect> step) {
    round = step.next();
    for (SessionEffect effect : step.effects()) effect.performOn(effects);
  }

  private final class Effects implements SessionEffect.Shell {

    /** A question is repeated after at most two ticks. */
    @Override
    public void ask(long number, Side side, Question question) {
      host.ask(number, side, question, timeout.multipliedBy(2));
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
