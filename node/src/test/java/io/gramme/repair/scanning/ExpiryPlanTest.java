package io.gramme.repair.scanning;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.ExpirySettings;
import io.gramme.core.causality.SteadyClock.Removal;
import io.gramme.platform.stats.Backlogs;
import io.gramme.platform.stats.NodeStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A scan of 64 partitions takes 64 ticks. */
class ExpiryPlanTest {
  private final Backlogs backlogs = new NodeStats(0).backlogs();

  @Test
  void lanesTogetherScanEachPartitionOnce() {
    List<Integer> scanned = new ArrayList<>();
    for (ExpiryPlan.Lane lane : ExpiryPlan.LANES) scanned.addAll(drain(afterTicks(lane, 64)));
    assertThat(scanned).hasSize(64).doesNotHaveDuplicates();
  }

  @Test
  void isBehindUntilItHasMadeUpOneScan() {
    ExpiryPlan plan = afterTicks(ExpiryPlan.LANES.get(1), 1_000);
    plan.next(0);
    assertThat(backlogs.seconds()).containsOnlyKeys(Backlogs.Work.EXPIRY);
    assertThat(drain(plan)).containsExactly(9, 17, 25, 33, 41, 49, 57);
    assertThat(backlogs.seconds()).isEmpty();
  }

  private ExpiryPlan afterTicks(ExpiryPlan.Lane lane, int ticks) {
    var settings = new ExpirySettings(Duration.ofSeconds(64), Duration.ofMinutes(1), 64);
    var plan = new ExpiryPlan(settings, lane, () -> Removal.USUAL, backlogs);
    plan.onPartitions(64, 0);
    for (int i = 0; i < ticks; i++) plan.onTick(Duration.ofSeconds(1));
    return plan;
  }

  private static List<Integer> drain(ExpiryPlan plan) {
    List<Integer> scanned = new ArrayList<>();
    while (plan.next(0) instanceof ScanPlan.ExpireValues scan) scanned.add(scan.partition());
    return scanned;
  }
}
