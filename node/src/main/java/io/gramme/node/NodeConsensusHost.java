package io.gramme.node;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.Voters;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.request.consensus.ChangeKinds;
import io.gramme.request.consensus.ConsensusHost;
import io.gramme.request.consensus.ConsensusProtocol;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.NodeView;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The ports of the consensus requests on a running node.
 *
 * @param salt secure random bits, so that two starts of a node never draw the same numbers
 */
record NodeConsensusHost(
    NodeView view,
    ActorRef<Coordinators.Command> coordinators,
    NodeRefs<ConsensusProtocol.Message> inboxes,
    Voters voters,
    ChangeKinds changeKinds,
    long salt)
    implements ConsensusHost {

  @Override
  public void run(Coordinators.Run request) {
    coordinators.tell(request);
  }

  @Override
  public void send(NodeId node, ConsensusProtocol.Message message) {
    inboxes.on(node, view.peers()).tell(message);
  }

  @Override
  public Optional<ReplicaSet> replicas(int partition, int n) {
    return view.ring()
        .filter(ring -> view.membershipStatus().mayServe() && partition < ring.partitions())
        .map(ring -> ReplicaSet.of(ring, partition, n));
  }

  /** A node of 0.6.0 could not read the refusal. */
  @Override
  public FieldIndexes limitingIndexes(Bucket bucket) {
    return view.catalog()
        .filter(any -> view.writesFormat6())
        .flatMap(catalog -> catalog.of(bucket))
        .map(BucketProperties::indexes)
        .orElse(FieldIndexes.NONE);
  }

  @Override
  public Floor highestPromise(int partition) {
    return voters.highestPromise(partition);
  }

  @Override
  public HybridClock clock() {
    return view.clock();
  }

  @Override
  public long wallMillis() {
    return view.time().getAsLong();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Lateness lateness() {
    return view.lateness();
  }

  @Override
  public long random() {
    return ThreadLocalRandom.current().nextLong() ^ salt;
  }
}
