package io.gramme.service.overview.findings;

import io.gramme.core.ring.ReplicaAvailability;
import java.util.Set;

/**
 * The availability of the replicas in a ring, and its effect on requests.
 *
 * @param replicas the number of replicas of keys in buckets without an {@code n_val}
 * @param availability the available replicas of keys with the ring's number of replicas
 * @param failing the requests that fail now
 * @param buckets the facts that do not depend on the members
 * @param votes the replicas that do not vote on consistent keys
 * @param awaited the ids of the members without which some transfer cannot end
 */
public record RingHealth(
    int replicas,
    ReplicaAvailability availability,
    FailingRequests failing,
    BucketFacts buckets,
    VoteFacts votes,
    Set<String> awaited) {

  public RingHealth {
    awaited = Set.copyOf(awaited);
  }

  /** Whether requests for some keys of any bucket fail. */
  boolean isAffected() {
    return !failing.isEmpty();
  }
}
