package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.repair.antientropy.SessionRunner.Timer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class SessionRunnerTest implements SessionRunner.Host {

  private final MemoryReplica here = new MemoryReplica(new NodeId("ann"), 1, 100);
  private final MemoryReplica there = new MemoryReplica(new NodeId("bob"), 2, 100);
  private final Semaphore turns = new Semaphore(0);
  private final SessionRunner runner = new SessionRunner(this, Duration.ofSeconds(2), turns);
  private final Queue<Runnable> responses = new ArrayDeque<>();
  private SessionOutcome outcome = SessionOutcome.NONE;

  @Test
  void fetchesLargeRecordOnlyInItsTurnAndDoesNotTimeOutBefore() {
    there.write(
        Key.of("carts", "ann"),
        Value.text("v".repeat(2_000)),
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS));
    runner.begin(SessionRound.Bounds.of(2, 8, 1_000));
    for (int i = 0; i < 20; i++) {
      respond();
      runner.onTimer(Timer.TICK);
      runner.onTimer(Timer.TURN);
    }
    assertThat(here.contents()).isEmpty();

    turns.release();
    runner.onTimer(Timer.TURN);
    respond();

    assertThat(outcome.isComplete()).isTrue();
    assertThat(here.contents()).isEqualTo(there.contents());
    assertThat(turns.availablePermits()).isEqualTo(1);
  }

  private void respond() {
    while (!responses.isEmpty()) responses.remove().run();
  }

  @Override
  public void ask(long number, Side side, Question question, Duration validFor) {
    responses.add(
        () -> runner.onReply(number, (side == Side.HERE ? here : there).answer(question)));
  }

  @Override
  public void askForSlice() {
    responses.add(() -> runner.onSliceAnswered(true));
  }

  @Override
  public void startTimer(Timer timer, Duration delay) {}

  @Override
  public void report(SessionOutcome ended) {
    outcome = ended;
  }
}
