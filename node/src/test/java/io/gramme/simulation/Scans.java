package io.gramme.simulation;

import io.gramme.config.NodeSettings.ExpirySettings;
import io.gramme.config.NodeSettings.ScrubSettings;
import io.gramme.core.ring.Ring;
import io.gramme.platform.stats.Backlogs;
import io.gramme.repair.scanning.ExpiryPlan;
import io.gramme.repair.scanning.FieldBuildPlan;
import io.gramme.repair.scanning.IndexBuildPlan;
import io.gramme.repair.scanning.ScanRunner;
import io.gramme.repair.scanning.ScrubPlan;
import io.gramme.storage.records.IndexState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The real runners of expiry, scrubbing and the build of indexes of a process. */
final class Scans {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Each partition is scrubbed about once in a history, unless a disk is damaged. */
  private static final ScrubSettings SCRUBBING = new ScrubSettings(Duration.ofSeconds(100), 20);

  /** A slice of a build checks few records, so that writes and searches come between slices. */
  private static final int BUILD_ENTRIES = 2;

  private final List<ScanRunner> scanners;

  Scans(NodeProcess process) {

    Scenario scenario = process.world.scenario;
    Replica replica = process.replica;
    Duration margin =
        Duration.ofMillis(scenario.clockDifferenceMillis() + scenario.expiryMarginMillis);
    var expiry = new ExpirySettings(Duration.ofSeconds(2), margin, 10);
    Backlogs backlogs = process.node.stats().backlogs();
    scanners =
        Stream.concat(
                ExpiryPlan.LANES.stream()
                    .map(lane ->
                        new ExpiryPlan(expiry, lane, process.machine.clock::removal, backlogs)),
                Stream.of(
                    new ScrubPlan(SCRUBBING, replica.verified, scenario.random.random()),
                    new IndexBuildPlan(
                        BUILD_ENTRIES, it -> replica.store(it).indexState() == IndexState.COMPLETE),
                    new FieldBuildPlan(BUILD_ENTRIES, replica.declared::nextPartition)))
            .map(plan -> new ScanRunner(new ProcessHost(process), plan, TIMEOUT))
            .toList();
  }

  void onTick() {
    scanners.forEach(ScanRunner::onTick);
  }

  void onRing(Ring ring) {
    scanners.forEach(it -> it.onRing(ring));
  }
}
