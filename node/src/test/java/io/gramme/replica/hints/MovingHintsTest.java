package io.gramme.replica.hints;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.HintSettings;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.replica.hints.HintRules.ClusterView;
import io.gramme.replica.hints.HintRules.Recipient;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.storage.records.HintStore.Hint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Ann leaves the ring. From then on bob and cat store every key twice. */
class MovingHintsTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final Key CART = Key.of("carts", "ann");
  private static final HintRules RULES =
      new HintRules(
          new HintSettings(
              1 << 20, Duration.ofHours(3), Duration.ZERO, 4, 1_000, Duration.ofSeconds(1)),
          new RecordRules(20, 100, 10_000),
          Duration.ofSeconds(10),
          bucket -> 1);
  private static final Hint HINT =
      new Hint(
          LocalRecord.NONE.withPolicy(new ReplicationPolicy(2, Reconciliation.KEEP_SIBLINGS)), 0);

  private static final RingVersion BEFORE = RingVersion.first(members("ann", "bob", "cat"), 8, 2);
  private static final Ring LEAVING =
      Ring.of(BEFORE.next(BOB, 1, members("bob", "cat"), RingProgress.none(BEFORE.id())));

  /** A partition that ann stores until its transfer is settled. */
  private static final int MOVING =
      Stream.iterate(0, p -> p + 1).filter(p -> LEAVING.rank(p, ANN) < 2).findFirst().orElseThrow();

  @Test
  void sendsHintToLeavingNodeWhilePartitionIsPending() {
    assertThat(recipient(LEAVING, Set.of(ANN, BOB, CAT))).contains(new Recipient(ANN, false));
    assertThat(recipient(LEAVING, Set.of(BOB, CAT))).isEmpty();
  }

  /** The new replicas may have ended their last comparison with the leaving node. */
  @Test
  void sendsHintToNewReplicaWhilePartitionIsJoint() {
    assertThat(recipient(progressed(TransferProgress.READY), Set.of(ANN, CAT)))
        .contains(new Recipient(CAT, false));
    assertThat(recipient(progressed(TransferProgress.READY), Set.of(ANN))).isEmpty();
  }

  @Test
  void sendsHintToAnyReplicaWhenPartitionIsSettled() {
    Ring settled = progressed(TransferProgress.COMPLETE);
    assertThat(settled.participants()).doesNotContain(ANN);
    assertThat(recipient(settled, Set.of(ANN, CAT))).contains(new Recipient(CAT, false));
    assertThat(RULES.mayDeliver(ANN, 0, new ClusterView(CAT, settled, Set.of(CAT)), 1)).isTrue();
  }

  @Test
  void sendsHintToAnyReplicaWhenOwnLeaveEnds() {
    var position = new HintPosition(MOVING, CART);
    var view = new ClusterView(ANN, progressed(TransferProgress.READY), Set.of(ANN, CAT));

    assertThat(RULES.mayDeliver(BOB, 0, view, 1)).isTrue();
    assertThat(RULES.recipient(BOB, position, HINT, view, 1)).contains(new Recipient(CAT, true));
    assertThat(view.takesHint(LEAVING.stamp(MOVING))).isFalse();
  }

  @Test
  void passesFencesOnlyWithValueThatIsTooYoungForReapedDelete() {
    var outside = new ClusterView(ANN, progressed(TransferProgress.COMPLETE), Set.of(ANN));
    Hint state = hintOf(new DataTypeState(DataType.SET, true, Blob.utf8("old elements")));

    assertThat(RULES.stamp(hintOf(Value.text("milk")), outside, 9_999))
        .isEqualTo(VnodeProtocol.UNFENCED);
    assertThat(RULES.stamp(hintOf(Value.text("milk")), outside, 10_000)).isEqualTo(Ring.OUTSIDE);
    assertThat(RULES.stamp(state, outside, 1)).isEqualTo(Ring.OUTSIDE);
  }

  private static Hint hintOf(Payload payload) {
    var version = new Version(new Dot(1, 1), new HybridTime(1), VersionVector.EMPTY, payload);
    return new Hint(HINT.record().withSiblings(Siblings.of(version)), 0);
  }

  private static Optional<Recipient> recipient(Ring ring, Set<NodeId> reachable) {
    return RULES.recipient(
        ANN, new HintPosition(MOVING, CART), HINT, new ClusterView(CAT, ring, reachable), 1);
  }

  private static Ring progressed(TransferProgress reached) {
    RingProgress progress = LEAVING.progress();
    for (int p = 0; p < LEAVING.partitions(); p++) {
      for (NodeId node : LEAVING.gaining(p)) progress = progress.with(p, node, reached);
    }
    return LEAVING.with(progress);
  }

  private static List<Member> members(String... names) {
    return Stream.of(names).map(NodeId::new).map(Member::of).toList();
  }
}
