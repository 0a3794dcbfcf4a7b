package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.config.NodeSettings.AntiEntropySettings;
import io.gramme.core.model.Bucket;
import io.gramme.repair.antientropy.LateRecordsTick;
import io.gramme.repair.antientropy.ReplicaPair;
import io.gramme.repair.antientropy.RunningSessions;
import io.gramme.repair.antientropy.SessionOutcome;
import io.gramme.repair.antientropy.SessionRound;
import io.gramme.repair.antientropy.SessionRunner;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.ToIntFunction;
import org.apache.pekko.actor.typed.ActorRef;

/** The real anti-entropy sessions of a process. */
final class Comparisons implements RunningSessions.Ports<SessionRunner> {

  private static final Duration TIMEOUT = Duration.ofMillis(500);

  final RunningSessions<SessionRunner> sessions;

  private final NodeProcess process;
  private final ActorRef<Reply> replies;

  Comparisons(NodeProcess process) {
    this.process = process;
    this.replies = process.replyTo(this::onReply);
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
    var request =
        new SessionRunner.Request(
            number, pair, bounds, replies, TIMEOUT, new Semaphore(1), it -> onEnded(number, it));
    SessionRunner runner = new SessionRunner(new ProcessHost(process), request);
    runner.begin();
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

  private void onReply(Reply reply) {
    sessions.sessionOf(reply).ifPresent(session -> session.onReply(reply));
  }

  private void onEnded(long number, SessionOutcome outcome) {
    process.world.count(Event.REPAIRED_RECORDS, outcome.keysSent() + outcome.keysReceived());
    process.enqueue(() -> sessions.onEnded(number, outcome));
  }
}
