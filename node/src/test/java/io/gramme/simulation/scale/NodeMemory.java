package io.gramme.simulation.scale;

import io.gramme.cluster.ringstate.RingState;
import io.gramme.cluster.ringstate.SimulatedRingNode;
import java.util.ArrayList;
import java.util.List;

/** Measures the heap that the ring state of a node needs, without caches. */
final class NodeMemory {

  private static final int COPIES = 100;
  private static final int COLLECTIONS = 3;

  private NodeMemory() {}

  /** The bytes of one copy. */
  static long of(RingState state) {
    List<RingState> copies = new ArrayList<>();
    for (int i = 0; i < COPIES; i++) copies.add(SimulatedRingNode.copy(state));
    long with = used();
    copies.clear();
    return (with - used()) / COPIES;
  }

  private static long used() {
    for (int i = 0; i < COLLECTIONS; i++) System.gc();
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
