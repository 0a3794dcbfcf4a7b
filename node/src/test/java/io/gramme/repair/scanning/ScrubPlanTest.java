package io.gramme.repair.scanning;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.ScrubSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.repair.scanning.ScanPlan.CheckRecords;
import io.gramme.repair.scanning.ScanPlan.RequestSlice;
import io.gramme.repair.scanning.ScanPlan.Wait;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.EntriesScrubbed;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScrubPlanTest {

  private static final int PARTITIONS = 8;
  private static final long PERIOD = 1_000;
  private static final Wait WAIT = new Wait();
  private static final RequestSlice REQUEST_SLICE = new RequestSlice();
  private static final Blob MIDDLE = Blob.utf8("middle");

  private final VerifiedReplicas verified = VerifiedReplicas.allVerified();
  private final ScrubPlan plan =
      new ScrubPlan(new ScrubSettings(Duration.ofMillis(PERIOD), 64), verified, new Random(1));

  @BeforeEach
  void start() {
    plan.onPartitions(PARTITIONS, 0);
  }

  @Test
  void scrubsEachPartitionOncePerPeriod() {
    for (long period = 0; period < 3; period++) {
      Set<Integer> scrubbed = new HashSet<>();
      for (long millis = period * PERIOD; millis < (period + 1) * PERIOD; millis++) {
        if (plan.next(millis).equals(WAIT)) continue;
        assertThat(scrubbed.add(check().partition())).isTrue();
        assertThat(plan.onReply(scrubbed(Blob.EMPTY, 0), millis)).isEqualTo(WAIT);
      }
      assertThat(scrubbed).hasSize(PARTITIONS);
    }
  }

  @Test
  void waitsOnePeriodAfterClockWasTurnedBack() {
    assertThat(plan.next(-10 * PERIOD)).isEqualTo(WAIT);
    assertThat(plan.next(-9 * PERIOD)).isEqualTo(REQUEST_SLICE);
  }

  @Test
  void scrubsDamagedPartitionsFirst() {
    assertThat(plan.next(-1)).isEqualTo(WAIT);
    verified.reportDamage(5);
    verified.reportDamage(3);
    assertThat(plan.next(-1)).isEqualTo(REQUEST_SLICE);
    assertThat(check().partition()).isEqualTo(3);
    assertThat(verified.damaged()).containsExactly(5);
  }

  @Test
  void continuesAfterTheLastEntryOfASlice() {
    plan.next(PERIOD);
    assertThat(check().after()).isEqualTo(Blob.EMPTY);
    assertThat(plan.onReply(scrubbed(MIDDLE, 2), PERIOD)).isEqualTo(REQUEST_SLICE);
    assertThat(check().after()).isEqualTo(MIDDLE);
    assertThat(plan.onReply(scrubbed(Blob.EMPTY, 1), PERIOD)).isEqualTo(WAIT);
  }

  @Test
  void retriesAFailedPartitionBeforeTheNextPeriod() {
    plan.onPartitions(1, 0);
    plan.next(PERIOD);
    assertThat(plan.onFailure(PERIOD)).isEqualTo(WAIT);
    assertThat(plan.next(PERIOD + 9)).isEqualTo(WAIT);
    assertThat(plan.next(PERIOD + 10)).isEqualTo(REQUEST_SLICE);
  }

  private CheckRecords check() {
    return (CheckRecords) plan.onSlice(PERIOD);
  }

  private static EntriesScrubbed scrubbed(Blob last, int removed) {
    return new EntriesScrubbed(1, new NodeId("ann"), last, removed);
  }
}
