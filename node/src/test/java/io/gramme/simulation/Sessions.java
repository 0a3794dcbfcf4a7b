package io.gramme.simulation;

import io.gramme.config.NodeSettings.AntiEntropySettings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.antientropy.ReplicaPair;
import io.gramme.repair.antientropy.RunningSessions;
import io.gramme.repair.antientropy.SessionOutcome;
import io.gramme.repair.antientropy.SessionRound;
import io.gramme.repair.antientropy.SessionRunner;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.ToIntFunction;

/** The real {@link RunningSessions} of a process, with simulated mailboxes and timers. */
final class Sessions implements RunningSessions.Ports<SessionRunner> {

  private static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final int SESSIONS_LIMIT = 4;
  private static final int WINDOW_KEYS = 2;
  private static final long WINDOW_BYTES = 1 << 18;

  private final NodeProcess process;
  private final RunningSessions<SessionRunner> running;

  Sessions(NodeProcess process) {
    this.process = process;
    Duration every = process.cluster().scenario().antiEntropyEvery();
    this.running =
        new RunningSessions<>(
            new RunningSessions.Dependencies(
                process.id(),
                new AntiEntropySettings(every, SESSIONS_LIMIT, WINDOW_KEYS, WINDOW_BYTES, TIMEOUT),
                process.machine().verified(),
                new AntiEntropy.RepairLog(List::of, start -> {}),
                process.machine()::wallMillis,
                process.random().random()),
            this);
  }

  RunningSessions<SessionRunner> running() {
    return running;
  }

  void begin() {
    running.onRing(process.cluster().scenario().ring());
    tick();
  }

  private void tick() {
    running.onTick(false);
    process.after(RunningSessions.TICK.toMillis(), this::tick);
  }

  void onReachable() {
    Set<NodeId> peers = process.reachable();
    peers.remove(process.id());
    running.onPeers(peers);
  }

  @Override
  public SessionRunner start(long number, ReplicaPair pair, SessionRound.Bounds bounds) {
    var request =
        new SessionRunner.Request(
            number,
            pair,
            bounds,
            new ReplyTo<>(this::onReply),
            TIMEOUT,
            new Semaphore(1),
            outcome -> ended(number, pair, outcome));
    SessionRunner session = new SessionRunner(new ProcessHost(process, this::send), request);
    session.begin();
    return session;
  }

  @Override
  public void tellPeerLost(SessionRunner session) {
    process.after(0, session::onPeerLost);
  }

  @Override
  public ToIntFunction<Bucket> bucketReplicas() {
    return process.properties().replicas();
  }

  private void send(NodeId to, VnodeProtocol.Command command) {
    process.send(
        to,
        there ->
            there
                .trees()
                .answer(
                    command, reply -> there.answer(process, () -> command.replyTo().tell(reply))));
  }

  private void onReply(Reply reply) {
    running.sessionOf(reply).ifPresent(session -> session.onReply(reply));
  }

  private void ended(long number, ReplicaPair pair, SessionOutcome outcome) {
    if (!outcome.equalAtStart())
      process.noteEverywhere("has compared with", pair.peer(), outcome.ending().name());
    process.after(0, () -> running.onEnded(number, outcome));
  }
}
