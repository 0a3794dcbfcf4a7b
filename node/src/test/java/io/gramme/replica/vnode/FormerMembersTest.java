package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol;
import io.gramme.replica.vnode.protocol.TransferProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.RequestPlanner;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the replica of bob accepts from ann, who leaves the ring. */
class FormerMembersTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final List<Member> STAYING = List.of(Member.of(BOB), Member.of(new NodeId("cat")));
  private static final Ring BEFORE =
      Ring.of(RingVersion.first(List.of(Member.of(ANN), STAYING.get(0), STAYING.get(1)), 4, 3));
  private static final Ring PENDING =
      Ring.of(BEFORE.version().next(BOB, 1, STAYING, BEFORE.progress()));
  private static final Ring JOINT = progressed(TransferProgress.READY);
  private static final Ring SETTLED = progressed(TransferProgress.COMPLETE);
  private static final ReplyTo<Reply> NOBODY = new ReplyTo<>(reply -> {});

  private final Fences fences = new Fences();

  @Test
  void acceptsRecordsOfFormerMemberUntilReapingBegins() {
    fences.adopt(BEFORE);
    fences.adopt(SETTLED);
    assertThat(refusalOfMerge(BEFORE.senderStamp(ANN))).isEmpty();

    fences.excludeFormerMembers(SETTLED, 0);

    for (Ring ofAnn : List.of(BEFORE, PENDING, JOINT, SETTLED))
      assertThat(refusalOfMerge(ofAnn.senderStamp(ANN))).contains(Reason.RING_CHANGED);
    assertThat(refusalOfMerge(SETTLED.senderStamp(BOB))).isEmpty();
  }

  @Test
  void rejectsRecordsOfFormerMemberAfterRestart() {
    assertThat(refusalOfMerge(JOINT.senderStamp(ANN))).contains(Reason.RING_BEHIND);
    fences.adopt(SETTLED);
    assertThat(refusalOfMerge(JOINT.senderStamp(ANN))).contains(Reason.RING_CHANGED);
  }

  @Test
  void rejectsRequestsOfEarlierRingOnlyAfterLastConfirmation() {
    fences.adopt(BEFORE);
    fences.adopt(SETTLED);
    fences.excludeFormerMembers(SETTLED, 0);
    assertThat(refusalOfMerge(JOINT.stamp(0))).isEmpty();

    guard(BOB).beforeConfirmation(new MaintenanceProtocol.SyncMatching(1, 0, List.of(), 1, NOBODY));

    assertThat(refusalOfMerge(JOINT.stamp(0))).contains(Reason.RING_CHANGED);
    assertThat(refusalOfMerge(SETTLED.stamp(0))).isEmpty();
  }

  @Test
  void confirmsLastFenceOfLeavingNodeOnlyWithoutHints() {
    var fence = new TransferProtocol.Fence(1, 0, JOINT.stamp(0), 1, NOBODY);
    fences.adopt(
        PENDING.with(PENDING.progress().with(0, PENDING.owner(0), TransferProgress.READY)));
    assertThat(guard(ANN).refusal(fence)).as("while other partitions are pending").isEmpty();

    fences.adopt(JOINT);
    assertThat(guard(ANN).refusal(fence)).contains(Reason.HINTS_FULL);
    assertThat(guard(BOB).refusal(fence)).isEmpty();

    fences.onHintsDelivered(JOINT.id());
    assertThat(guard(ANN).refusal(fence)).isEmpty();
  }

  @Test
  void offersDepartingNodeAsLastFallback() {
    for (int partition : BEFORE.partitionsOf(BOB)) assertIsLastFallback(partition);
    for (int partition : BEFORE.partitionsOf(STAYING.get(1).id())) assertIsLastFallback(partition);
  }

  private static void assertIsLastFallback(int partition) {
    assertThat(RequestPlanner.otherNodes(JOINT, partition, ReplicaSet.of(JOINT, partition, 1)))
        .endsWith(ANN);
  }

  private Optional<Reason> refusalOfMerge(long stamp) {
    return guard(BOB)
        .refusal(
            new Merge(
                1,
                0,
                stamp,
                Key.of("carts", "ann"),
                Siblings.NONE,
                ReplicationPolicy.NONE,
                MergeCause.ANTI_ENTROPY,
                Durability.OS,
                1,
                NOBODY));
  }

  private CommandGuard guard(NodeId node) {
    return new CommandGuard(TestNodes.of(node, () -> 0, 0, new NodeStats(0)), fences);
  }

  private static Ring progressed(TransferProgress reached) {
    RingProgress progress = PENDING.progress();
    for (int p = 0; p < PENDING.partitions(); p++)
      for (NodeId node : PENDING.gaining(p)) progress = progress.with(p, node, reached);
    return PENDING.with(progress);
  }
}
