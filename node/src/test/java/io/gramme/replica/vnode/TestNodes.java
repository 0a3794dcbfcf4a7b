package io.gramme.replica.vnode;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.NodeStats;
import java.util.Random;
import java.util.function.LongSupplier;

/** Creates a {@link ThisNode} whose random numbers repeat from run to run. */
public final class TestNodes {

  private TestNodes() {}

  /** A node with the clock of the machine, and with counters of its own. */
  public static ThisNode of(NodeId id) {
    return of(id, System::currentTimeMillis, 0, new NodeStats(0));
  }

  public static ThisNode of(
      NodeId id, LongSupplier wallMillis, long clockToleranceMillis, NodeStats stats) {
    return new ThisNode(
        id,
        new HybridClock(wallMillis::getAsLong, 10_000),
        wallMillis,
        clockToleranceMillis,
        clockToleranceMillis,
        new Random(id.hashCode())::nextLong,
        stats);
  }
}
