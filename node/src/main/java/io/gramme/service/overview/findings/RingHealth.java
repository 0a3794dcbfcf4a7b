package io.gramme.service.overview.findings;

import io.gramme.core.ring.ReplicaAvailability;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The availability of the replicas in a ring, and its effect on requests.
 *
 * @param replicas the number of replicas of keys in buckets without an {@code n_val}
 * @param availability the available replicas of keys with the ring's number of replicas
 * @param failing the requests that fail now
 * @param buckets the facts that do not depend on the members
 * @param votes the replicas that do not vote
 * @param awaited the ids of the members without which some transfer cannot end
 * @param lostBuckets the buckets that can have lost keys, by the ids of the members that lost data
 */
public record RingHealth(
    int replicas,
    ReplicaAvailability availability,
    FailingRequests failing,
    BucketFacts buckets,
    VoteFacts votes,
    Set<String> awaited,
    Map<String, List<String>> lostBuckets) {

  public RingHealth {
    awaited = Set.copyOf(awaited);
    lostBuckets = Map.copyOf(lostBuckets);
  }

  /** Whether requests for some keys of any bucket fail. */
  boolean isAffected() {
    return !failing.isEmpty();
  }
}
