package io.gramme.service.query;

/** The order in which a partition selects its replicas, the best first. */
enum Preference {
  /** Its last response reaches beyond the position of the partition. */
  AHEAD,
  AWAITED,
  THIS_NODE,
  REACHABLE,
  /** Its node is late, or another request to it is overdue. */
  DOUBTFUL,
  /** Its node is probably down, while a late one responds. */
  SUSPECTED,
  OVERDUE,
  UNUSABLE;

  /** Whether a response is expected soon. */
  boolean isPrompt() {
    return compareTo(REACHABLE) <= 0;
  }

  /** Whether the replica needs a request if it is selected. */
  boolean needsRequest() {
    return this == THIS_NODE || this == REACHABLE || this == DOUBTFUL || this == SUSPECTED;
  }
}
