package io.gramme.request.consensus;

import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.coordination.running.RequestHost;
import java.util.concurrent.ConcurrentMap;

/**
 * What the coordinators of consistent keys on one node share. Thread-safe.
 *
 * @param mailboxes the hosts of the coordinators that have an address, by its id
 */
record ConsensusNode(
    NodeId self,
    ConsensusLimits limits,
    ConsensusHost host,
    NodeStats stats,
    KeyQueues queues,
    KnownBallots ballots,
    ConcurrentMap<Long, RequestHost> mailboxes) {

  /** A new address, at which messages reach a request until it is removed from the mailboxes. */
  ConsensusProtocol.Address register(RequestHost request) {
    long id = host.random();
    mailboxes.put(id, request);
    return new ConsensusProtocol.Address(self, id);
  }
}
