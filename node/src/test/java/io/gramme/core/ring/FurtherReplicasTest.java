package io.gramme.core.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A ring with one partition and an N of 2 loses its third node. */
class FurtherReplicasTest {

  private static final RingVersion FIRST =
      RingVersion.first(
          Stream.of("ann", "bob", "cat", "dan").map(NodeId::new).map(Member::of).toList(), 1, 2);
  private static final List<NodeId> ORDER = Ring.of(FIRST).preferenceList(0);
  private static final NodeId OWNER = ORDER.get(0);
  private static final NodeId THIRD = ORDER.get(2);

  private static Ring afterLeave(int maxReplicas) {
    List<Member> others = FIRST.members().stream().filter(it -> !it.id().equals(THIRD)).toList();
    return Ring.of(
        FIRST.next(OWNER, 1, NewMembership.to(others), Ring.of(FIRST).progress(), maxReplicas));
  }

  @Test
  void movesNothingUntilAllMembersSupportIt() {
    assertThat(afterLeave(0).isSettled()).isTrue();
  }

  @Test
  void keepsOldFurtherReplicaUntilOwnerCompletesTransfer() {
    Ring pending = afterLeave(3);
    assertThat(pending.gaining(0)).containsExactly(OWNER);
    assertThat(pending.range(0, OWNER).orElseThrow().has(3)).as("fetches its own keys").isFalse();
    assertThat(pending.groups(0, 3)).containsExactly(ORDER.subList(0, 3));

    List<NodeId> after = List.of(OWNER, ORDER.get(1), ORDER.get(3));
    Ring joint = pending.with(pending.progress().with(0, OWNER, TransferProgress.READY));
    assertThat(joint.groups(0, 3)).containsExactly(ORDER.subList(0, 3), after);
    assertThat(joint.participants()).contains(THIRD);

    Ring settled = joint.with(joint.progress().with(0, OWNER, TransferProgress.COMPLETE));
    assertThat(settled.groups(0, 3)).containsExactly(after);
    assertThat(settled.participants()).doesNotContain(THIRD);
  }
}
