package io.gramme.node;

import io.gramme.config.NodeSettings;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.SlicePlan;
import io.gramme.platform.admission.Written;
import io.gramme.platform.stats.Backlogs;
import io.gramme.platform.stats.Metric;
import io.gramme.repair.scanning.Compactor;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.records.Compactions;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Creates the actors of admission control and of compaction. The {@link NodeGuardian} starts them.
 */
final class AdmissionActors {

  private static final Duration COMPACTION_PAUSE = Duration.ofSeconds(5);

  private final NodeGuardian.Dependencies dependencies;
  private final ThisNode node;

  AdmissionActors(NodeGuardian.Dependencies dependencies, ThisNode node) {
    this.dependencies = dependencies;
    this.node = node;
  }

  Behavior<Admission.Command> admission() {
    NodeSettings.Admission settings = dependencies.settings().admission();
    return Admission.create(
        new Admission.Dependencies(
            bounds(settings),
            settings.queueLimit(),
            keysPerSlice(),
            node.stats(),
            this::written,
            this::writerWaitMicros,
            System::nanoTime,
            dependencies.view().reports()::publishAdmission));
  }

  /** A slice has up to 32 hints, and they must leave much faster than they have come. */
  private int keysPerSlice() {
    NodeSettings.Repair repair = dependencies.settings().repair();
    int hints = Math.max(1, Math.min(32, dependencies.settings().hints().window()) / 2);
    return Math.min(
        hints, Math.min(repair.expiry().sliceLimit(), repair.tombstones().sliceLimit()));
  }

  private Written written() {
    return new Written(
        node.stats().total(Metric.VNODE_WRITES) + node.stats().total(Metric.HINTS_KEPT),
        dependencies.directory().writer().stats().totals().writtenBytes()
            + dependencies.hints().writer().stats().totals().writtenBytes());
  }

  private long writerWaitMicros() {
    return Math.max(
        dependencies.directory().writer().stats().longestWaitMicros(),
        dependencies.hints().writer().stats().longestWaitMicros());
  }

  /** The bounds of the rate of background work. */
  static SlicePlan.Bounds bounds(NodeSettings.Admission settings) {
    return new SlicePlan.Bounds(
        settings.latencyTarget().toNanos() / 1_000,
        settings.maxWriteQueueDelay().toNanos() / 1_000,
        settings.minSlicesPerSecond(),
        settings.maxSlicesPerSecond());
  }

  Behavior<Compactor.Command> compactor(
      DataDirectory directory, ActorRef<Admission.Command> admission) {
    Compactions compactions = directory.compactions();
    return Compactor.create(
        new Compactor.Dependencies(
            compactions::prepare,
            compactions::perform,
            admission,
            COMPACTION_PAUSE,
            it -> node.stats().backlogs().report(Backlogs.Work.COMPACTION, compactions, it)));
  }
}
