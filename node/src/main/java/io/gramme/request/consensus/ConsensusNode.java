package io.gramme.request.consensus;

import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.running.RequestHost;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;

/**
 * What the coordinators of consensus rounds on one node share. Thread-safe.
 *
 * @param writerId 64 random bits that name this start among the writers of a key
 * @param mailboxes the hosts of the coordinators that have an address, by its id
 */
record ConsensusNode(
    NodeId self,
    long writerId,
    ConsensusLimits limits,
    ConsensusHost host,
    NodeStats stats,
    KeyQueues queues,
    KnownBallots ballots,
    ContendedKeys contended,
    StoredVersions stored,
    ConcurrentMap<Long, RequestHost> mailboxes) {

  /** The replicas whose majorities a round needs now; empty while the node may not serve. */
  Optional<ReplicaSet> replicasOf(ConsensusPlan plan, ReplicaSet voters) {
    return plan.operation() instanceof KeyOperation.Conditional it
        ? it.majorities().with(voters, plan.replicas(), n -> host.replicas(plan.partition(), n))
        : Optional.of(voters);
  }

  /** A new address, at which messages reach a request until it is removed from the mailboxes. */
  ConsensusProtocol.Address register(RequestHost request) {
    long id = host.random();
    mailboxes.put(id, request);
    return new ConsensusProtocol.Address(self, id);
  }
}
