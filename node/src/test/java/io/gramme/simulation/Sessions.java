package io.gramme.simulation;

import io.gramme.antientropy.AntiEntropy;
import io.gramme.antientropy.ReplicaPair;
import io.gramme.antientropy.ReplicaVerification;
import io.gramme.antientropy.RequestedComparisons;
import io.gramme.antientropy.SessionOutcome;
import io.gramme.antientropy.SessionScheduler;
import io.gramme.model.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A real {@link SessionScheduler} in a simulated process, and its sessions. */
final class Sessions {

  private static final long TICK_MILLIS = 500;

  private final NodeProcess process;
  private final SessionScheduler scheduler;
  private final RequestedComparisons requested;
  private final ReplicaVerification verification;

  Sessions(NodeProcess process) {
    this.process = process;
    Duration every = process.cluster().scenario().antiEntropyEvery();
    var settings = new SessionScheduler.Settings(every, 4, Duration.ofMillis(500));
    this.scheduler = new SessionScheduler(process.id(), settings);
    this.requested = new RequestedComparisons(scheduler);
    var noFullRepairs = new AntiEntropy.RepairLog(List::of, start -> {});
    this.verification =
        new ReplicaVerification(scheduler, process.machine().verified(), noFullRepairs);
  }

  void begin() {
    scheduler.onRing(process.cluster().scenario().ring(), now(), process.random().random());
    tick();
  }

  private void tick() {
    verification.checkAll();
    beginAll();
    process.after(TICK_MILLIS, this::tick);
  }

  /** The process has received its bucket properties, or a bucket has more replicas. */
  void onReplicas(int most, boolean isNew) {
    scheduler.onReplicas(most, isNew, now(), process.random().random());
    beginAll();
  }

  void onReachable() {
    Set<NodeId> peers = new HashSet<>(process.reachable());
    peers.remove(process.id());
    scheduler.onPeers(peers);
    beginAll();
  }

  /** Reports to a node when this replica has been compared after the request. */
  void repair(int partition, Object requester, Runnable then) {
    requested.add(partition, requester, 0, then);
    beginAll();
  }

  private void beginAll() {
    for (SessionScheduler.Begin begin : scheduler.begin(now())) {
      ReplicaPair pair = begin.pair();
      new Session(process, pair.peer(), pair.partition(), outcome -> ended(pair, outcome))
          .begin(begin);
    }
  }

  private void ended(ReplicaPair pair, SessionOutcome outcome) {
    if (!outcome.equalAtStart())
      process.noteEverywhere("has compared with", pair.peer(), outcome.ending().name());
    scheduler.onEnded(pair, outcome, now(), process.random().random());
    verification.check(pair.partition());
    requested.replyToEnded();
    beginAll();
  }

  private long now() {
    return process.machine().wallMillis();
  }
}
