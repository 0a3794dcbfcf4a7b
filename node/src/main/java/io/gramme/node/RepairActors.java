package io.gramme.node;

import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.config.NodeSettings;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.Host;
import io.gramme.repair.WorkerActor;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.antientropy.FilledReplicasFile;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.repair.reaping.ReapSchedule;
import io.gramme.repair.reaping.RunningReaps;
import io.gramme.repair.scanning.ExpiryPlan;
import io.gramme.repair.scanning.FieldBuildPlan;
import io.gramme.repair.scanning.IndexBuildPlan;
import io.gramme.repair.scanning.ScanRunner;
import io.gramme.repair.scanning.ScrubPlan;
import io.gramme.repair.transfer.Checkpoints;
import io.gramme.repair.transfer.Transfers;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.records.IndexState;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.slf4j.LoggerFactory;

/**
 * Creates the actors that repair, scan and move partitions. The {@link NodeGuardian} starts them.
 */
final class RepairActors {

  private static final Duration SCRUB_TIMEOUT = Duration.ofMinutes(1);

  private final NodeGuardian.Dependencies dependencies;
  private final SharedParts shared;
  private final ThisNode node;

  RepairActors(NodeGuardian.Dependencies dependencies, SharedParts shared) {
    this.dependencies = dependencies;
    this.shared = shared;
    this.node = shared.node();
  }

  Behavior<Object> antiEntropy(
      ActorRef<VnodeProtocol.Command> vnodes, ActorRef<Admission.Command> admission) {
    DataDirectory directory = dependencies.directory();
    return AntiEntropy.create(
        new AntiEntropy.Dependencies(
            node,
            vnodes,
            admission,
            shared.verified(),
            new AntiEntropy.RepairLog(directory.repairs()::pending, directory.repairs()::complete),
            new FilledReplicasFile(dependencies.settings().dataDirectory()),
            shared.lateRecords(),
            dependencies.settings().repair().antiEntropy(),
            dependencies.view()::hints,
            dependencies.view()::publishAntiEntropy));
  }

  WorkerActor.Dependencies workers(
      ActorRef<VnodeProtocol.Command> vnodes, ActorRef<Admission.Command> admission) {
    return new WorkerActor.Dependencies(node, vnodes, admission);
  }

  Function<Host, Enrolments> enroller(ActorRef<AntiEntropy.Command> antiEntropy) {
    var enrolments =
        new Enrolments.Dependencies(
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            shared.voters()::standing,
            shared.voters()::losses,
            dependencies.view()::isNewRing,
            antiEntropy,
            dependencies.view().reports()::publishWithoutVote);
    return host -> new Enrolments(host, enrolments, node.randomness().getAsLong() >>> 2);
  }

  Function<Host, RunningReaps> reaper(
      ActorRef<AntiEntropy.Command> antiEntropy, Function<Peers, RunningReaps.Members> members) {
    NodeSettings.Repair settings = dependencies.settings().repair();
    var log = LoggerFactory.getLogger(RunningReaps.class);
    var reaps =
        new RunningReaps.Dependencies(
            antiEntropy,
            members,
            settings.tombstones(),
            ReapSchedule.Capacity.of(
                Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory()),
            settings.antiEntropy().timeout(),
            e -> log.error("A reaping round failed; a later scan repeats it", e),
            dependencies.view().reports()::publishTombstones);
    return host -> new RunningReaps(host, reaps);
  }

  Function<Host, ScanRunner> scrubber() {
    SplittableRandom random = new SplittableRandom(node.randomness().getAsLong());
    var plan = new ScrubPlan(dependencies.settings().repair().scrub(), shared.verified(), random);
    return host -> new ScanRunner(host, plan, SCRUB_TIMEOUT);
  }

  Function<Host, ScanRunner> indexBuilder() {
    DataDirectory directory = dependencies.directory();
    var plan =
        new IndexBuildPlan(
            dependencies.settings().repair().scrub().sliceEntries(),
            partition -> directory.store(partition).indexState() == IndexState.COMPLETE);
    return host -> new ScanRunner(host, plan, SCRUB_TIMEOUT);
  }

  Function<Host, ScanRunner> fieldBuilder() {
    var plan =
        new FieldBuildPlan(
            dependencies.settings().repair().scrub().sliceEntries(),
            dependencies.directory().declaredIndexes()::nextPartition);
    return host -> new ScanRunner(host, plan, SCRUB_TIMEOUT);
  }

  Function<Host, ScanRunner> expirer(ExpiryPlan.Lane lane) {
    NodeSettings.Repair settings = dependencies.settings().repair();
    var plan =
        new ExpiryPlan(
            settings.expiry(), lane, dependencies.view().time()::removal, node.stats().backlogs());
    return host -> new ScanRunner(host, plan, settings.antiEntropy().timeout());
  }

  Behavior<Transfers.Command> transfers(
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<AntiEntropy.Command> antiEntropy,
      WorkerActor.Ref<Enrolments> enroller,
      ActorRef<RingProtocol.Command> ring,
      ActorRef<Admission.Command> admission) {
    return Transfers.create(
        new Transfers.Dependencies(
            node,
            vnodes,
            antiEntropy,
            request -> enroller.tell(it -> it.onEnrolGained(request)),
            admission,
            new Checkpoints(dependencies.settings().dataDirectory().resolve("transfers")),
            dependencies.settings().transfers(),
            dependencies.view()::maxReplicas,
            (of, partition, reached) ->
                ring.tell(new RingProtocol.PublishProgress(of, partition, reached)),
            dependencies.view().reports()::publishTransfers));
  }
}
