package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.config.NodeSettings.AntiEntropySettings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.replica.vnode.VerifiedReplicas;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The n_val of a bucket has risen from 1 to 2 in a ring of ann and bob. */
class RunningSessionsTest implements RunningSessions.Ports<Long> {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final RaisedReplicas RAISED =
      new RaisedReplicas(Map.of(Scope.of(Bucket.of("carts")), 1));

  private final Deque<Long> running = new ArrayDeque<>();
  private final RunningSessions<Long> sessions =
      new RunningSessions<>(
          new RunningSessions.Dependencies(
              new NodeId("ann"),
              new AntiEntropySettings(HOUR, 4, 64, 1 << 18, HOUR),
              VerifiedReplicas.allVerified(),
              new AntiEntropy.RepairLog(List::of, start -> {}),
              () -> 0,
              new Random(1)),
          this);

  @BeforeEach
  void raise() {
    sessions.onRing(SessionSchedulerTest.ring(2, "ann", "bob"));
    sessions.onPeers(Set.of(new NodeId("bob")));
    sessions.onRaised(RAISED);
    sessions.onReplicas(2, true);
    completeSessions();
  }

  @Test
  void keepsFormerReplicasWhileHintsRemain() {
    for (int i = 0; i < 10; i++) tick(true);
    assertThat(sessions.raised()).isEqualTo(RAISED);
    tick(false);
    assertThat(sessions.raised().isEmpty()).isTrue();
  }

  @Test
  void comparesAgainAfterLateWrites() {
    for (int i = 1; i < RunningSessions.TICKS_OF_LATE_WRITES; i++) tick(false);
    sessions.onTick(HintsFirstTest.NO_HINTS, 0);
    assertThat(running).isNotEmpty();
    assertThat(sessions.raised()).isEqualTo(RAISED);
    completeSessions();
    tick(false);
    assertThat(sessions.raised().isEmpty()).isTrue();
  }

  private void tick(boolean hasHints) {
    sessions.onTick(hasHints ? HintsFirstTest.HINTS_FOR_BOB : HintsFirstTest.NO_HINTS, 0);
    completeSessions();
  }

  private void completeSessions() {
    while (!running.isEmpty())
      sessions.onEnded(running.remove(), SessionSchedulerTest.outcome(Ending.COMPLETE, 2));
  }

  @Override
  public Long start(long number, ReplicaPair pair, SessionRound.Bounds bounds) {
    running.add(number);
    return number;
  }

  @Override
  public void tellPeerLost(Long session) {}

  @Override
  public ToIntFunction<Bucket> bucketReplicas() {
    return bucket -> 2;
  }
}
