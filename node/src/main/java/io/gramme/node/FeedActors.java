package io.gramme.node;

import io.gramme.admission.Admission;
import io.gramme.antientropy.Compactor;
import io.gramme.changes.ChangeProtocol.ReadChanges;
import io.gramme.changes.LogResponder;
import io.gramme.changes.LogServer;
import io.gramme.liveness.NodeRefs;
import io.gramme.model.Bucket;
import io.gramme.service.feed.FeedCoordinator;
import io.gramme.storage.records.LogUpkeep;
import io.gramme.vnode.ThisNode;
import java.time.Duration;
import java.util.OptionalLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/** Creates the actors of the change feeds. The {@link NodeGuardian} starts them. */
record FeedActors(NodeGuardian.Dependencies dependencies, ThisNode node) {

  private static final Duration UPKEEP_PAUSE = Duration.ofSeconds(5);

  Behavior<ReadChanges> logServer() {
    return LogServer.create(
        new LogResponder(node, dependencies.directory().changeLogs(), this::replicasOf));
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
            UPKEEP_PAUSE));
  }

  Behavior<FeedCoordinator.Command> coordinator(ActorSystem<?> system, ActorRef<ReadChanges> logs) {
    return FeedCoordinator.create(
        new FeedCoordinator.Dependencies(
            node.id(),
            dependencies.view(),
            NodeRefs.of(LogServer.PATH, system, node.id(), logs),
            dependencies.settings().requests().timeout(),
            dependencies.settings().repair().tombstones().reapDelay()));
  }
}
