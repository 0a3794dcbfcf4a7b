package io.gramme.node;

import io.gramme.cluster.access.AccessKeeper;
import io.gramme.cluster.access.LevelFile;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.liveness.Bootstrap;
import io.gramme.cluster.liveness.OwnDisk;
import io.gramme.cluster.liveness.PeerMonitor;
import io.gramme.cluster.liveness.PeerProbe;
import io.gramme.cluster.liveness.PortCheck;
import io.gramme.cluster.liveness.RepeatingProbe;
import io.gramme.cluster.liveness.RunningClock;
import io.gramme.cluster.ringstate.RingGossip;
import io.gramme.cluster.ringstate.RingKeeper;
import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.cluster.ringstate.StorageReport;
import io.gramme.config.NodeSettings;
import io.gramme.core.model.Endpoint;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.storage.RingOfData;
import io.gramme.storage.UnusedFlag;
import io.gramme.storage.journal.JournalCopy;
import io.gramme.storage.journal.JournalRoom;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Creates the actors of the ring state, the catalogs and the peers. The {@link NodeGuardian} starts
 * them.
 */
final class ClusterActors {

  private final NodeGuardian.Dependencies dependencies;
  private final SharedParts shared;
  private final ThisNode node;
  private final NetworkFaults faults;
  private final Executor blocking;
  private final ActorRef<NodeGuardian.Command> guardian;
  private final JournalRoom journalRoom;

  /**
   * @param blocking runs tasks that read or write files
   * @param guardian receives all changes that concern several actors
   */
  ClusterActors(
      NodeGuardian.Dependencies dependencies,
      SharedParts shared,
      NetworkFaults faults,
      Executor blocking,
      ActorRef<NodeGuardian.Command> guardian) {
    this.dependencies = dependencies;
    this.shared = shared;
    this.node = shared.node();
    this.faults = faults;
    this.blocking = blocking;
    this.guardian = guardian;
    journalRoom =
        JournalRoom.of(dependencies.settings().dataDirectory().resolve(JournalCopy.JOURNAL));
  }

  Behavior<CatalogKeeper.Command> bucketKeeper(CatalogProgress progress, Fences fences) {
    return BucketKeeper.create(
        new BucketKeeper.Dependencies(
            node.id(),
            node.clock(),
            this::isJournalFull,
            dependencies.isJournalWhole(),
            new BucketKeeperListener(
                dependencies.view(), guardian, dependencies.directory(), progress, fences)));
  }

  Behavior<CatalogKeeper.Command> accessKeeper(CatalogProgress progress) {
    return AccessKeeper.create(
        new AccessKeeper.Dependencies(
            node.id(),
            node.clock(),
            node.randomness(),
            this::isJournalFull,
            dependencies.isJournalWhole(),
            new AccessPublisher(
                dependencies.view(),
                LevelFile.in(dependencies.settings().dataDirectory()),
                progress::onPublished,
                blocking)));
  }

  Behavior<RingProtocol.Command> ringKeeper() {
    return RingKeeper.create(
        new RingKeeper.Dependencies(
            dependencies.self(),
            probe(),
            this::report,
            dependencies.view()::maxReplicas,
            node.wallMillis(),
            this::isJournalFull,
            () -> dependencies.view().hints().mayHaveHints(),
            dependencies.directory().syncMarks()::of,
            new RingKeeperListener(
                dependencies.view().reports(),
                guardian,
                new UnusedFlag(dependencies.settings().dataDirectory()),
                new RingOfData(dependencies.settings().dataDirectory()))));
  }

  Behavior<RingGossip.Command> ringGossip(ActorRef<RingProtocol.Command> ring, ComparedDisk disk) {
    SplittableRandom random = new SplittableRandom(node.randomness().getAsLong());
    return RingGossip.create(
        new RingGossip.Dependencies(
            dependencies.self(),
            dependencies.settings().member().seeds().stream().map(Endpoint::value).toList(),
            dependencies.peerClients().seeds(),
            this::report,
            random::nextInt,
            ring,
            new RingGossipListener(dependencies.view(), guardian, disk, shared.votingGate())));
  }

  Behavior<SyncMarkWriter.Command> syncMarkWriter() {
    return SyncMarkWriter.create(
        new SyncMarkWriter.Dependencies(
            dependencies.directory(),
            dependencies.hints(),
            dependencies.view(),
            shared.votingGate()::isChecked));
  }

  Behavior<PeerMonitor.Command> peerMonitor(OwnDisk disk, ActorRef<RingGossip.Command> gossip) {
    NodeSettings settings = dependencies.settings();
    return PeerMonitor.create(
        new PeerMonitor.Dependencies(
            new Bootstrap.Self(
                node.id(),
                settings.bootstrap().majorityTimeout(),
                settings.bootstrap().joinTimeout(),
                UUID.randomUUID().toString()),
            dependencies.self(),
            probe(),
            PortCheck::isRefused,
            disk,
            dependencies.directory().syncMarks()::own,
            settings.bootstrap().probeEvery(),
            RunningClock.OF_PROCESS,
            dependencies.view()::isNewRing,
            dependencies.view()::writesFormat6,
            new PeerMonitorListener(
                dependencies.view(), shared.format(), guardian, gossip, dependencies.restart())));
  }

  private boolean isJournalFull() {
    return !journalRoom.allowsWrite();
  }

  /** The stored bytes and the free space of this node. Reads them from disk on another thread. */
  private CompletionStage<StorageReport> report() {
    return CompletableFuture.supplyAsync(
        () -> {
          int partitions = dependencies.view().ring().map(Ring::partitions).orElse(0);
          SortedMap<Integer, Long> stored = new TreeMap<>();
          for (int partition = 0; partition < partitions; partition++) {
            long bytes = dependencies.directory().store(partition).bytes();
            if (bytes > 0) stored.put(partition, bytes);
          }
          long free = dependencies.settings().dataDirectory().toFile().getUsableSpace();
          return new StorageReport(
              stored,
              Math.max(0, free - dependencies.directory().minFreeBytes()),
              dependencies.view().reports().transfers().bytesPerSecond());
        },
        blocking);
  }

  private PeerProbe probe() {
    return new RepeatingProbe(
        faults.over(dependencies.peerClients().probe()), RunningClock.OF_PROCESS);
  }
}
