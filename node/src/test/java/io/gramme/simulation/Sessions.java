package io.gramme.simulation;

import io.gramme.config.NodeSettings.AntiEntropySettings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.antientropy.ReplicaPair;
import io.gramme.repair.antientropy.RunningSessions;
import io.gramme.repair.antientropy.SessionOutcome;
import io.gramme.repair.antientropy.SessionRound;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/** The real {@link RunningSessions} of a process, with simulated mailboxes and timers. */
final class Sessions implements RunningSessions.Host<Session> {

  private static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final int SESSIONS_LIMIT = 4;
  private static final int WINDOW_KEYS = 2;
  private static final long WINDOW_BYTES = 1 << 18;

  private final NodeProcess process;
  private final RunningSessions<Session> running;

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

  RunningSessions<Session> running() {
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
  public Session start(long number, ReplicaPair pair, SessionRound.Bounds bounds) {
    Session session = new Session(process, pair, TIMEOUT, outcome -> ended(number, pair, outcome));
    session.runner().begin(bounds);
    return session;
  }

  @Override
  public void tellPeerLost(Session session) {
    process.after(0, session.runner()::onPeerLost);
  }

  @Override
  public ToIntFunction<Bucket> bucketReplicas() {
    return process.properties().replicas();
  }

  private void ended(long number, ReplicaPair pair, SessionOutcome outcome) {
    if (!outcome.equalAtStart())
      process.noteEverywhere("has compared with", pair.peer(), outcome.ending().name());
    process.after(0, () -> running.onEnded(number, outcome));
  }
}
