package io.gramme.request.consensus;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.running.Coordinators;
import java.util.Optional;

/** What {@link ConsensusRequests} need of their node. Thread-safe; no method blocks. */
public interface ConsensusHost {

  /** Passes a request to the node's coordinators, which give it an actor. */
  void run(Coordinators.Run request);

  /** Sends to {@link ConsensusRequests#onMessage} of a peer. A message may be late or lost. */
  void send(NodeId node, ConsensusProtocol.Message message);

  /** The replica set in the current ring; empty while the node may not serve. */
  Optional<ReplicaSet> replicas(int partition, int n);

  /** The judgment that all requests of the node share. */
  Lateness lateness();

  /** The functions of changes. */
  ChangeKinds changeKinds();

  /** The declared indexes whose limits the result of a change must meet. */
  FieldIndexes limitingIndexes(Bucket bucket);

  /** The highest promise of this node's replica of a partition, as far as it is known. */
  Floor highestPromise(int partition);

  /** The clock for the time of a new version. */
  HybridClock clock();

  /** The clock for the expiry of values, in milliseconds since 1970. */
  long wallMillis();

  /** The clock of the requests, as {@link System#nanoTime}. */
  long nanoTime();

  /** 64 random bits. */
  long random();
}
