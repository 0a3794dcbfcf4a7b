package io.gramme.node;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.config.HeapFraction;
import io.gramme.config.NodeSettings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.platform.admission.Admission;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintRules;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.StateLimits;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.Vnode;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.consensus.ConsensusInbox;
import io.gramme.request.consensus.ConsensusLimits;
import io.gramme.request.consensus.ConsensusRequests;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.query.QueryCoordinator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Creates the actors that store records and serve requests. The {@link NodeGuardian} starts them.
 */
final class DataActors {

  private final NodeGuardian.Dependencies dependencies;
  private final SharedParts shared;
  private final ThisNode node;
  private final RecordRules rules;

  DataActors(NodeGuardian.Dependencies dependencies, SharedParts shared) {
    this.dependencies = dependencies;
    this.shared = shared;
    this.node = shared.node();
    NodeSettings settings = dependencies.settings();
    rules =
        new RecordRules(
            settings.limits().vectorEntries(),
            settings.limits().siblings(),
            settings.limits().objectBytes(),
            new StateLimits(settings.limits().stateBytes(), settings.limits().pendingRemoves()),
            dependencies.view()::writesFormat6);
  }

  Behavior<VnodeProtocol.Command> vnodes(Fences fences) {
    return Vnodes.create(
        dependencies.directory()::store,
        new Vnode.Dependencies(
            node,
            rules,
            dependencies.directory()::incarnation,
            shared.verified(),
            fences,
            shared.voters(),
            this::onRecordChanged));
  }

  private void onRecordChanged(int partition, Key key, int replicas) {
    shared.lateRecords().changed(partition, key, replicas);
    dependencies.view().watchedKeys().stored(key);
    dependencies.view().watchedFeeds().stored(key.bucket());
  }

  Behavior<QueryCoordinator.Command> queries(
      ActorSystem<?> system,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<Coordinators.Command> coordinators) {
    return QueryCoordinator.create(
        new QueryCoordinator.Dependencies(
            dependencies.view(),
            NodeRefs.of(Vnodes.PATH, system, node.id(), vnodes),
            coordinators,
            dependencies.settings().requests().timeout(),
            new HeapFraction(8).ofThisProcess(),
            Runtime.getRuntime().availableProcessors(),
            dependencies.stats()::keyRequestsInFlight));
  }

  Behavior<Object> hintBuffers(
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<Admission.Command> admission,
      Fences fences) {
    return HintBuffers.create(
        new HintBuffers.Dependencies(
            node,
            dependencies.hints().hints(),
            dependencies.hints()::incarnation,
            vnodes,
            admission,
            new HintRules(
                dependencies.settings().hints(),
                rules,
                dependencies.settings().repair().tombstones().grace(),
                this::replicasOf),
            fences,
            dependencies.view()::publishHints));
  }

  private int replicasOf(Bucket bucket) {
    return dependencies.view().catalog().map(catalog -> catalog.replicasOf(bucket)).orElse(1);
  }

  Behavior<Coordinators.Command> coordinators(
      ActorRef<VnodeProtocol.Command> vnodes, ActorRef<HintProtocol.Command> hints) {
    return Coordinators.create(
        new Coordinators.Dependencies(
            node,
            vnodes,
            hints,
            rules,
            dependencies.settings().requests(),
            dependencies.settings().repair().tombstones().grace(),
            dependencies.directory().writes()::isFailing,
            dependencies.view()::writesFormat6,
            dependencies.view().lateness()));
  }

  ConsensusRequests consensus(ActorSystem<?> system, ActorRef<Coordinators.Command> coordinators) {
    var host =
        new NodeConsensusHost(
            dependencies.view(),
            coordinators,
            NodeRefs.ofPeers(ConsensusInbox.PATH, system),
            shared.voters(),
            dependencies.changeKinds(),
            node.randomness().getAsLong());
    return new ConsensusRequests(node.id(), ConsensusLimits.DEFAULT, host, node.stats());
  }
}
