package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandGuardTest {

  private static final long NOW = 100_000;
  private static final Duration MAX_DRIFT = Duration.ofSeconds(10);

  @Test
  void acceptsRepairOfNodeThatIsBehindByLessThanMaxDrift() {
    assertThat(refusal(MergeCause.ANTI_ENTROPY, 10_000, 130)).isEmpty();
    assertThat(refusal(MergeCause.ANTI_ENTROPY, 10_001, 130)).contains(Reason.DEADLINE_PASSED);
  }

  @Test
  void rejectsLateRecordsThatCouldOutlastTheReapDelay() {
    assertThat(refusal(MergeCause.WRITE, 2_001, 130)).contains(Reason.DEADLINE_PASSED);
    assertThat(refusal(MergeCause.READ_REPAIR, 2_001, 130)).contains(Reason.DEADLINE_PASSED);
    assertThat(refusal(MergeCause.ANTI_ENTROPY, 3_001, 12)).contains(Reason.DEADLINE_PASSED);
  }

  private static Optional<Reason> refusal(MergeCause cause, long lateMillis, int reapDelaySeconds) {
    long tolerance =
        ThisNode.repairTolerance(MAX_DRIFT, Duration.ofSeconds(reapDelaySeconds)).toMillis();
    var node =
        new ThisNode(
            new NodeId("ann"),
            new HybridClock(() -> NOW, 0),
            () -> NOW,
            2_000,
            tolerance,
            () -> 1,
            new NodeStats(0));
    var merge =
        new Merge(
            1,
            0,
            Key.of("carts", "ann"),
            Siblings.NONE,
            ReplicationPolicy.NONE,
            cause,
            Durability.OS,
            NOW - lateMillis,
            null);
    return new CommandGuard(node, new Fences()).refusal(merge);
  }
}
