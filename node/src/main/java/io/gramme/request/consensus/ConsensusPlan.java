package io.gramme.request.consensus;

import io.gramme.core.model.Key;
import io.gramme.request.coordination.RequestPlanner;

/**
 * One request for a consistent key. It names no replicas: each attempt asks the current ring.
 *
 * @param replicas N of the type
 */
public record ConsensusPlan(Key key, int partition, int replicas, KeyOperation operation) {

  boolean isRead() {
    return operation instanceof KeyOperation.Read;
  }

  public static ConsensusPlan of(RequestPlanner planner, Key key, KeyOperation operation) {
    return new ConsensusPlan(
        key, planner.ring().partitionOf(key), planner.bucket().replicas(), operation);
  }
}
