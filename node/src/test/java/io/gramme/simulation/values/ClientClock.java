package io.gramme.simulation.values;

import io.gramme.core.causality.HybridTime;

/** The clock of a client that fixes the times of its writes. It is as wrong as that of a node. */
final class ClientClock {

  private final Cluster cluster;
  private final long skewMillis;
  private HybridTime last = HybridTime.ZERO;

  ClientClock(Cluster cluster, long skewMillis) {
    this.cluster = cluster;
    this.skewMillis = skewMillis;
  }

  long millis() {
    long millis = cluster.world.trueMillis() + skewMillis;
    cluster.world.disturbances.onClockRead(millis);
    return millis;
  }

  /** A time later than that of the write before. */
  HybridTime next() {
    last = HybridTime.ofMillis(millis()).atLeastAfter(last);
    return last;
  }

  /** A write uses a time that a node has named. */
  void onWrittenAt(HybridTime time) {
    last = HybridTime.latest(last, time);
  }
}
