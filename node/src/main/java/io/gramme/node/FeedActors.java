package io.gramme.node;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.config.HeapFraction;
import io.gramme.core.model.Bucket;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.stats.Backlogs;
import io.gramme.repair.scanning.Compactor;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.LogResponder;
import io.gramme.replica.changes.LogServer;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.service.feed.FeedCoordinator;
import io.gramme.service.feed.Surveys;
import io.gramme.storage.records.LogUpkeep;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Creates the actors of the change feeds. The {@link NodeGuardian} starts them. */
final class FeedActors {

  private static final Duration UPKEEP_PAUSE = Duration.ofSeconds(5);

  private final NodeGuardian.Dependencies dependencies;
  private final ThisNode node;

  /** The coordinator starts after the log server, whose address it needs. */
  private volatile Optional<ActorRef<FeedCoordinator.Command>> started = Optional.empty();

  FeedActors(NodeGuardian.Dependencies dependencies, ThisNode node) {
    this.dependencies = dependencies;
    this.node = node;
  }

  Behavior<ReadChanges> logServer() {
    Surveys surveys = new Surveys();
    return LogServer.create(
        new LogResponder(node, dependencies.directory().changeLogs(), this::replicasOf),
        read -> {
          if (surveys.beginsAt(read, dependencies.view().nowMillis()))
            started.ifPresent(it -> it.tell(new FeedCoordinator.FindLogEnds(read.bucket())));
        });
  }

  private int replicasOf(Bucket bucket) {
    return dependencies.view().catalog().map(catalog -> catalog.replicasOf(bucket)).orElse(0);
  }

  Behavior<Compactor.Command> logUpkeep(ActorRef<Admission.Command> admission) {
    LogUpkeep upkeep =
        new LogUpkeep(
            dependencies.directory().changeLogs(), dependencies.settings().changesRetention());
    return Compactor.create(
        new Compactor.Dependencies(
            () -> upkeep.isDue() ? OptionalLong.of(0) : OptionalLong.empty(),
            upkeep::slice,
            admission,
            UPKEEP_PAUSE,
            it -> node.stats().backlogs().report(Backlogs.Work.CHANGE_LOGS, node.id(), it)));
  }

  Behavior<FeedCoordinator.Command> coordinator(ActorSystem<?> system, ActorRef<ReadChanges> logs) {
    var parts =
        new FeedCoordinator.Dependencies(
            node.id(),
            dependencies.view(),
            NodeRefs.of(LogServer.PATH, system, node.id(), logs),
            dependencies.settings().requests().timeout(),
            dependencies.settings().repair().tombstones().reapDelay(),
            new HeapFraction(16).ofThisProcess());
    return Behaviors.setup(context -> {
      started = Optional.of(context.getSelf());
      return FeedCoordinator.create(parts);
    });
  }
}
