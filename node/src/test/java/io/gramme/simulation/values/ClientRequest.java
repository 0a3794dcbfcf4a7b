package io.gramme.simulation.values;

import io.gramme.core.causality.Events;
import io.gramme.core.datatypes.RandomUpdate;
import java.util.Optional;

/**
 * What the oracle knows about one request that writes. No node receives it.
 *
 * @param number number among the requests of its key, from 0
 * @param hasContext whether the client sends a context
 * @param seenVersions exact set of versions that the client has read
 * @param seen requests that have created those versions
 * @param earlier requests that had ended when this one began: at the same origin, or so long before
 *     that the clocks agree on the order
 * @param update expected effect on a set or a map
 */
record ClientRequest(
    int number,
    boolean isDelete,
    boolean hasContext,
    Events seenVersions,
    Events seen,
    Events earlier,
    Optional<RandomUpdate> update) {

  /** Whether the other request must not win over this one by its time. */
  boolean follows(ClientRequest other) {
    return seen.contains(other.number) || earlier.contains(other.number);
  }

  @Override
  public String toString() {
    return "request " + number;
  }
}
