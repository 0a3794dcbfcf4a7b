package io.gramme.platform.stats;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The response times of the replicas of one request, in microseconds and ascending order. A replica
 * that did not respond is absent.
 *
 * @param replicas the number of replicas, responding or not
 */
public record ReplicaDelays(int replicas, List<Long> micros) {

  /** Sorts the times. */
  public ReplicaDelays {
    if (micros.size() > replicas) throw new IllegalArgumentException("too many times: " + micros);
    micros = micros.stream().sorted().toList();
  }

  /** The response time of every replica; {@link Long#MAX_VALUE} for the absent ones. */
  List<Long> all() {
    List<Long> all = new ArrayList<>(micros);
    all.addAll(Collections.nCopies(replicas - micros.size(), Long.MAX_VALUE));
    return all;
  }
}
