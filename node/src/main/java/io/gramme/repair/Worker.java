package io.gramme.repair;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.ring.Ring;
import java.time.Duration;

/**
 * Background work that lasts as long as its node. Its inputs and the callbacks of its {@link Host}
 * run one at a time: in a {@link WorkerActor} on a node, and in virtual time in the simulation.
 */
public interface Worker {

  /** The ring was read from disk, or the ring or its transfer progress has changed. */
  void onRing(Ring ring);

  /** The reachable peers or their addresses have changed. */
  default void onPeers(Peers peers) {}

  void onTick();

  /** The constant time between two calls of {@link #onTick}. */
  Duration tickInterval();
}
