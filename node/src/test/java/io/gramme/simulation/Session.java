package io.gramme.simulation;

import io.gramme.repair.antientropy.Question;
import io.gramme.repair.antientropy.ReplicaPair;
import io.gramme.repair.antientropy.SessionOutcome;
import io.gramme.repair.antientropy.SessionRunner;
import io.gramme.repair.antientropy.Side;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** The messages and timers of a real {@link SessionRunner} between two simulated replicas. */
final class Session implements SessionRunner.Host {

  private final NodeProcess process;
  private final ReplicaPair pair;
  private final Consumer<SessionOutcome> callback;
  private final SessionRunner runner;

  Session(
      NodeProcess process, ReplicaPair pair, Duration timeout, Consumer<SessionOutcome> callback) {
    this.process = process;
    this.pair = pair;
    this.callback = callback;
    this.runner = new SessionRunner(this, timeout, new Semaphore(1));
  }

  SessionRunner runner() {
    return runner;
  }

  @Override
  public void ask(long call, Side side, Question question, Duration validFor) {
    long deadline = process.machine().wallMillis() + validFor.toMillis();
    process.send(
        side == Side.HERE ? process.id() : pair.peer(),
        there ->
            there
                .trees()
                .answer(
                    pair.partition(), question, deadline, reply -> onReply(there, call, reply)));
  }

  private void onReply(NodeProcess there, long call, Reply reply) {
    there.answer(process, () -> runner.onReply(call, reply));
  }

  @Override
  public void askForSlice() {
    process.askForSlice(runner::onSliceAnswered);
  }

  @Override
  public void startTimer(SessionRunner.Timer timer, Duration delay) {
    process.after(delay.toMillis(), () -> runner.onTimer(timer));
  }

  @Override
  public void report(SessionOutcome outcome) {
    callback.accept(outcome);
  }
}
