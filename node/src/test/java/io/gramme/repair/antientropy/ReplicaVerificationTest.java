package io.gramme.repair.antientropy;

import static io.gramme.repair.antientropy.SessionSchedulerTest.ring;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.VerifiedReplicas;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicaVerificationTest {

  private final Random random = new Random(1);
  private final Set<Integer> pending = new TreeSet<>();
  private final VerifiedReplicas verified = VerifiedReplicas.allVerified();
  private final SessionScheduler scheduler =
      new SessionScheduler(
          new NodeId("ann"),
          new SessionScheduler.Settings(Duration.ofHours(1), 2, Duration.ofSeconds(1)));
  private final ReplicaVerification verification =
      new ReplicaVerification(
          scheduler,
          verified,
          new AntiEntropy.RepairLog(() -> List.copyOf(pending), pending::remove));

  @Test
  void completesRepairThatWasRecordedWhileItsPartitionWasUnverified() {
    scheduler.onRing(ring(3, "ann", "bob"), 0, random);
    verified.markUnverified(0);
    verification.checkAll();
    pending.add(1);
    verified.markUnverified(0);
    verification.checkAll();
    assertThat(pending).containsExactly(1);

    // Without another primary, there is nothing to compare.
    scheduler.onRing(ring(3, "ann"), 0, random);
    verification.checkAll();

    assertThat(verification.unverified()).isEmpty();
    assertThat(pending).isEmpty();
  }

  @Test
  void forgetsUnverifiedPartitionThatNodeHasGivenAway() {
    Ring larger = ring(2, "ann", "bob", "cat", "dan");
    int given =
        IntStream.range(0, larger.partitions())
            .filter(partition -> larger.rank(partition, new NodeId("ann")) >= 2)
            .findFirst()
            .orElseThrow();
    scheduler.onRing(ring(2, "ann", "bob"), 0, random);
    pending.add(1);
    verified.markUnverified(given);
    verification.checkAll();
    assertThat(verification.unverified()).containsExactly(given);

    scheduler.onRing(larger, 0, random);
    assertThat(verification.checkAll()).isTrue();
    // A session of the earlier ring ends.
    verification.check(given);

    assertThat(verification.unverified()).isEmpty();
    assertThat(pending).isEmpty();
    assertThat(verified.isVerified(given)).as("for the day on which it returns").isFalse();
  }
}
