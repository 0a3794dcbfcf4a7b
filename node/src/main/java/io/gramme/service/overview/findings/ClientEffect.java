package io.gramme.service.overview.findings;

/**
 * The effect of unavailable replicas on clients, in sentences. They give an all-clear only if the
 * members report no failed or slow requests either.
 */
record ClientEffect(ClusterState cluster, RingHealth ring) {

  @Override
  public String toString() {
    FailingRequests failing = ring.failing();
    String conditions = ring.votes().effect();
    if (failing.isEmpty())
      return cluster.areClientsWell() && conditions.isEmpty()
          ? "Clients are not affected: the other replicas have a quorum for every key."
          : "The other replicas have a quorum for every key." + conditions;
    return failing.hasDefaultBuckets()
        ? failing + conditions
        : failing + conditions + " All other reads and writes have their quorum.";
  }
}
