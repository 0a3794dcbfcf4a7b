package io.gramme.repair.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.documents.TransferStatus.Outgoing;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Ann was the only member. Bob joins. */
class CleanupPlanTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final RingVersion ALONE = RingVersion.first(members("ann"), 8, 1);
  private static final Ring MOVING =
      Ring.of(ALONE.next(ANN, 1, members("ann", "bob"), RingProgress.none(ALONE.id())));

  private final CleanupPlan plan = new CleanupPlan(1_000, 3_600_000);

  @Test
  void checksNothingBeforePartitionIsSettled() {
    plan.onRing(MOVING, ANN);
    assertThat(plan.next(0)).isEmpty();
    int first = MOVING.partitionsOf(BOB).get(0);
    plan.onRing(MOVING.with(MOVING.progress().with(first, BOB, TransferProgress.COMPLETE)), ANN);
    assertThat(plan.next(0)).hasValue(first);
  }

  @Test
  void checksAgainAfterClockWasTurnedBack() {
    plan.onRing(settled(), ANN);
    for (int partition : MOVING.partitionsOf(BOB)) plan.onChecked(partition, false, "", 7_200_000);
    assertThat(plan.next(7_200_000)).isEmpty();
    assertThat(plan.next(0)).isPresent();
  }

  @Test
  void checksOnlyPartitionsThatNodeDoesNotOwn() {
    plan.onRing(settled(), ANN);
    List<Integer> seen = new ArrayList<>();
    for (OptionalInt next = plan.next(0); next.isPresent(); next = plan.next(0)) {
      seen.add(next.getAsInt());
      plan.onChecked(next.getAsInt(), false, "", 0);
    }
    assertThat(seen).containsExactlyElementsOf(MOVING.partitionsOf(BOB));
    assertThat(plan.view(7)).isEqualTo(new Outgoing(0, 0, 7, ""));
    assertThat(plan.next(600_000)).isPresent();
  }

  @Test
  void checksAgainAfterAShorterInterval() {
    CleanupPlan frequent = new CleanupPlan(1_000, 5_000);
    frequent.onRing(settled(), ANN);
    MOVING.partitionsOf(BOB).forEach(partition -> frequent.onChecked(partition, false, "", 0));
    assertThat(frequent.next(4_999)).isEmpty();
    assertThat(frequent.next(5_000)).isPresent();
  }

  @Test
  void doublesBackoffWhileRecordsRemain() {
    plan.onRing(settled(), ANN);
    int partition = plan.next(0).getAsInt();
    plan.onChecked(partition, true, "bob is away", 0);
    assertThat(plan.view(0).partitionsUnfinished()).isEqualTo(1);
    assertThat(plan.view(0).lastError()).isEqualTo("bob is away");
    MOVING.partitionsOf(BOB).stream()
        .filter(other -> other != partition)
        .forEach(other -> plan.onChecked(other, false, "", 0));
    assertThat(plan.next(1_999)).isEmpty();
    assertThat(plan.next(2_000)).hasValue(partition);
    plan.onChecked(partition, true, "bob is away", 2_000);
    assertThat(plan.next(5_999)).isEmpty();
    assertThat(plan.next(6_000)).hasValue(partition);
  }

  private static Ring settled() {
    RingProgress progress = MOVING.progress();
    for (int partition : MOVING.partitionsOf(BOB))
      progress = progress.with(partition, BOB, TransferProgress.COMPLETE);
    return MOVING.with(progress);
  }

  private static List<Member> members(String... names) {
    return Stream.of(names).map(NodeId::new).map(Member::of).toList();
  }
}
