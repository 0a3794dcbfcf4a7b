package io.gramme.simulation;

import io.gramme.config.NodeSettings.ExpirySettings;
import io.gramme.config.NodeSettings.ScrubSettings;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.scanning.ExpiryPlan;
import io.gramme.repair.scanning.IndexBuildPlan;
import io.gramme.repair.scanning.PartitionScanner;
import io.gramme.repair.scanning.ScanPlan;
import io.gramme.repair.scanning.ScrubPlan;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.storage.records.IndexState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** The real plans of expiry, scrubbing and the build of indexes of a process. */
final class Scans {

  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Each partition is scrubbed about once in a history, unless a disk is damaged. */
  private static final ScrubSettings SCRUBBING = new ScrubSettings(Duration.ofSeconds(100), 20);

  /** A slice of a build checks few records, so that writes and searches come between slices. */
  private static final int BUILD_ENTRIES = 2;

  private final NodeProcess process;
  private final List<Scanner> scanners;

  Scans(NodeProcess process) {
    this.process = process;
    Scenario scenario = process.world.scenario;
    Replica replica = process.replica;
    Duration margin =
        Duration.ofMillis(scenario.clockDifferenceMillis() + scenario.expiryMarginMillis);
    scanners =
        Stream.of(
                new ExpiryPlan(
                    new ExpirySettings(Duration.ofSeconds(2), margin, 10),
                    process.machine.clock::isUncertain),
                new ScrubPlan(SCRUBBING, replica.verified, scenario.random.random()),
                new IndexBuildPlan(
                    BUILD_ENTRIES, it -> replica.store(it).indexState() == IndexState.COMPLETE))
            .map(Scanner::new)
            .toList();
  }

  void onTick() {
    scanners.forEach(Scanner::onTick);
  }

  /** No message inside a node is lost, so it needs no timer. */
  private final class Scanner {

    private final ScanPlan plan;
    private final ActorRef<Reply> replies = process.replyTo(this::onReply);
    private boolean isWaiting = true;

    Scanner(ScanPlan plan) {
      this.plan = plan;
      plan.onPartitions(process.world.scenario.partitions, now());
    }

    void onTick() {
      plan.onTick(TICK);
      if (isWaiting) apply(plan.next(now()));
    }

    private void onReply(Reply reply) {
      apply(plan.onReply(reply, now()));
    }

    private void apply(ScanPlan.Next next) {
      isWaiting = next instanceof ScanPlan.Wait;
      if (next instanceof ScanPlan.RequestSlice)
        process.askForSlice(
            plan.work(),
            answer ->
                apply(
                    answer instanceof Admission.Granted
                        ? plan.onSlice(now())
                        : plan.onFailure(now())));
      else if (!isWaiting)
        process.replica.receive(
            PartitionScanner.command(next, 0, now() + TIMEOUT.toMillis(), replies));
    }

    private long now() {
      return process.machine.wallMillis();
    }
  }
}
