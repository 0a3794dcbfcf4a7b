package io.gramme.repair.scanning;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.repair.scanning.ScanPlan.BuildEntries;
import io.gramme.repair.scanning.ScanPlan.Next;
import io.gramme.repair.scanning.ScanPlan.RequestSlice;
import io.gramme.repair.scanning.ScanPlan.Wait;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.IndexesBuilt;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IndexBuildPlanTest {

  private final Set<Integer> complete = new HashSet<>();
  private final IndexBuildPlan plan = new IndexBuildPlan(64, complete::contains);

  @Test
  void waitsWithoutRing() {
    assertThat(plan.next(0)).isEqualTo(new Wait());
  }

  @Test
  void asksAllPartitionsBeforeFirstSlice() {
    plan.onPartitions(3, 0);
    assertThat(plan.next(0)).isEqualTo(new BuildEntries(0, 0));
    assertThat(incomplete()).isEqualTo(new BuildEntries(1, 0));
    assertThat(completed(1)).isEqualTo(new BuildEntries(2, 0));
    assertThat(completed(2)).isEqualTo(new BuildEntries(0, 0));
    for (int slice = 0; slice < 2; slice++) {
      assertThat(incomplete()).isEqualTo(new RequestSlice());
      assertThat(plan.onSlice(0)).isEqualTo(new BuildEntries(0, 64));
    }
    assertThat(completed(0)).isEqualTo(new Wait());
  }

  @Test
  void buildsPartitionThatBecomesIncomplete() {
    complete.addAll(Set.of(0, 1));
    plan.onPartitions(2, 0);
    assertThat(plan.next(0)).isEqualTo(new Wait());
    complete.remove(1);
    assertThat(plan.next(0)).isEqualTo(new BuildEntries(1, 0));
    assertThat(incomplete()).isEqualTo(new RequestSlice());
  }

  @Test
  void pausesAndContinuesWithNextPartitionAfterFailure() {
    plan.onPartitions(2, 0);
    plan.next(0);
    assertThat(plan.onFailure(0)).isEqualTo(new Wait());
    plan.onTick(Duration.ofMillis(IndexBuildPlan.RETRY_MILLIS - 1));
    assertThat(plan.next(0)).isEqualTo(new Wait());
    plan.onTick(Duration.ofMillis(1));
    assertThat(plan.next(0)).isEqualTo(new BuildEntries(1, 0));
  }

  private Next incomplete() {
    return plan.onReply(new IndexesBuilt(1, new NodeId("ann"), false), 0);
  }

  private Next completed(int partition) {
    complete.add(partition);
    return plan.onReply(new IndexesBuilt(1, new NodeId("ann"), true), 0);
  }
}
