package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.config.NodeSettings.AntiEntropySettings;
import io.gramme.core.model.Bucket;
import io.gramme.repair.antientropy.LateRecordsTick;
import io.gramme.repair.antientropy.Question;
import io.gramme.repair.antientropy.ReplicaPair;
import io.gramme.repair.antientropy.RunningSessions;
import io.gramme.repair.antientropy.SessionCommands;
import io.gramme.repair.antientropy.SessionOutcome;
import io.gramme.repair.antientropy.SessionRound;
import io.gramme.repair.antientropy.SessionRunner;
import io.gramme.repair.antientropy.Side;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.ToIntFunction;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages and timers of the real anti-entropy sessions of a process. */
final class Comparisons implements RunningSessions.Host<SessionRunner> {

  private static final Duration TIMEOUT = Duration.ofMillis(500);

  final RunningSessions<SessionRunner> sessions;

  private final NodeProcess process;

  Comparisons(NodeProcess process) {
    this.process = process;
    Duration every = Duration.ofMillis(process.world.scenario.repairEveryMillis);
    this.sessions =
        new RunningSessions<>(
            new RunningSessions.Dependencies(
                process.id(),
                new AntiEntropySettings(every, 4, 2, 1 << 18, TIMEOUT),
                process.replica.verified,
                process.machine.repairLog(),
                process.machine::wallMillis,
                process.world.random.random()),
            this);
  }

  void onCatalog() {
    sessions.onCatalog(process.machine.catalog(), process.machine::filledReplicas);
    process.machine.store(sessions.filled());
  }

  void onTick() {
    RaisedReplicas before = sessions.raised();
    LateRecordsTick.pass(process.lateRecords, sessions);
    sessions.onTick(!process.machine.hints().isEmpty());
    if (!sessions.raised().equals(before)) process.machine.store(sessions.filled());
  }

  @Override
  public SessionRunner start(long number, ReplicaPair pair, SessionRound.Bounds bounds) {
    SessionRunner runner = new Session(number, pair).runner;
    runner.begin(bounds);
    return runner;
  }

  @Override
  public void tellPeerLost(SessionRunner session) {
    process.enqueue(session::onPeerLost);
  }

  @Override
  public ToIntFunction<Bucket> bucketReplicas() {
    return process.machine.catalog()::replicasOf;
  }

  private final class Session implements SessionRunner.Host {

    private final long number;
    private final ReplicaPair pair;
    private final SessionRunner runner = new SessionRunner(this, TIMEOUT, new Semaphore(1));
    private final ActorRef<Reply> replies =
        process.replyTo(reply -> runner.onReply(reply.request(), reply));

    Session(long number, ReplicaPair pair) {
      this.number = number;
      this.pair = pair;
    }

    @Override
    public void ask(long call, Side side, Question question, Duration validFor) {
      process.send(
          side == Side.HERE ? process.id() : pair.peer(),
          SessionCommands.of(
              question, call, pair.partition(), process.deadline(validFor), replies));
    }

    @Override
    public void askForSlice() {
      process.enqueue(() -> runner.onSliceAnswered(true));
    }

    @Override
    public void startTimer(SessionRunner.Timer timer, Duration delay) {
      process.startTimer(delay, () -> runner.onTimer(timer));
    }

    @Override
    public void report(SessionOutcome outcome) {
      process.world.count(Event.REPAIRED_RECORDS, outcome.keysSent() + outcome.keysReceived());
      process.enqueue(() -> sessions.onEnded(number, outcome));
    }
  }
}
