package io.gramme.simulation;

import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.config.NodeSettings.AntiEntropySettings;
import io.gramme.core.model.Bucket;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.antientropy.LateRecordsTick;
import io.gramme.repair.antientropy.ReplicaPair;
import io.gramme.repair.antientropy.RunningSessions;
import io.gramme.repair.antientropy.SessionOutcome;
import io.gramme.repair.antientropy.SessionRound;
import io.gramme.repair.antientropy.SessionRunner;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.ToIntFunction;
import org.apache.pekko.actor.typed.ActorRef;

/** The real anti-entropy sessions of a process. */
final class Repair implements RunningSessions.Ports<SessionRunner> {

  private static final Duration TIMEOUT = Duration.ofMillis(500);

  final RunningSessions<SessionRunner> sessions;

  /** Receives the requests of reaping, transfers and enrolments. */
  final ActorRef<AntiEntropy.Command> ref = new ReplyTo<>(this::onCommand);

  private final NodeProcess process;
  private final Machine machine;
  private final ActorRef<Reply> replies;

  Repair(NodeProcess process) {
    this.process = process;
    this.machine = process.machine;
    this.replies = process.replyTo(this::onReply);
    Duration every = Duration.ofMillis(process.world.scenario.repairEveryMillis);
    this.sessions =
        new RunningSessions<>(
            new RunningSessions.Dependencies(
                process.id(),
                new AntiEntropySettings(every, 4, 2, 1 << 18, TIMEOUT),
                process.replica.verified,
                machine.directory.records.repairLog(),
                machine::wallMillis,
                process.world.random.random()),
            this);
  }

  void onCatalog() {
    sessions.onCatalog(machine.catalog(), () -> machine.directory.filledReplicas);
    machine.directory.filledReplicas = sessions.filled();
  }

  void onTick() {
    RaisedReplicas before = sessions.raised();
    LateRecordsTick.pass(process.lateRecords, sessions);
    sessions.onTick(process.hints.view(), process.replica.hintsReceived);
    if (!sessions.raised().equals(before)) machine.directory.filledReplicas = sessions.filled();
  }

  @Override
  public SessionRunner start(long number, ReplicaPair pair, SessionRound.Bounds bounds) {
    var request =
        new SessionRunner.Request(
            number,
            pair,
            bounds,
            replies,
            TIMEOUT,
            new Semaphore(1),
            sessions::senderStamp,
            it -> onEnded(number, it));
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
    return machine.catalog()::replicasOf;
  }

  private void onCommand(AntiEntropy.Command command) {
    process.enqueue(() -> sessions.onCompare((AntiEntropy.Compare) command));
  }

  private void onReply(Reply reply) {
    sessions.sessionOf(reply).ifPresent(session -> session.onReply(reply));
  }

  private void onEnded(long number, SessionOutcome outcome) {
    process.world.count(Event.REPAIRED_RECORDS, outcome.keysSent() + outcome.keysReceived());
    process.enqueue(() -> sessions.onEnded(number, outcome));
  }
}
