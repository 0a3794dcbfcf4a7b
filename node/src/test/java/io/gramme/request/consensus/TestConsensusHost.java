package io.gramme.request.consensus;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.NodeTime;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.running.Coordinators;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * The ports of a node whose ring does not change.
 *
 * @param peers receives the messages to all other nodes
 */
public record TestConsensusHost(
    List<NodeId> primaries,
    Consumer<Coordinators.Run> coordinators,
    Consumer<ConsensusProtocol.Message> peers,
    NodeTime time)
    implements ConsensusHost {

  @Override
  public void run(Coordinators.Run request) {
    coordinators.accept(request);
  }

  @Override
  public void send(NodeId node, ConsensusProtocol.Message message) {
    peers.accept(message);
  }

  @Override
  public Optional<ReplicaSet> replicas(int partition, int n) {
    return Optional.of(ReplicaSet.unfenced(primaries));
  }

  @Override
  public FieldIndexes limitingIndexes(Bucket bucket) {
    return FieldIndexes.NONE;
  }

  @Override
  public ChangeKinds changeKinds() {
    return ChangeKinds.BUILT_IN;
  }

  @Override
  public Floor highestPromise(int partition) {
    return Floor.NONE;
  }

  @Override
  public HybridClock clock() {
    return new HybridClock(time, 0);
  }

  @Override
  public long wallMillis() {
    return time.getAsLong();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Lateness lateness() {
    return new Lateness(() -> 0);
  }

  @Override
  public long random() {
    return ThreadLocalRandom.current().nextLong();
  }
}
