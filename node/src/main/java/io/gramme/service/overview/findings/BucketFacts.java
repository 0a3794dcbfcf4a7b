package io.gramme.service.overview.findings;

import java.util.List;

/**
 * What the properties of the buckets imply in a ring, whatever the state of its members is.
 *
 * @param fewerReplicas the buckets and types whose keys have fewer replicas than others
 * @param singleReplica the buckets and types whose keys have one replica
 * @param raised the buckets and types whose new replicas may lack keys
 * @param alwaysFailing the requests that fail although all members are healthy
 * @param withoutEffect the properties that have no effect
 */
public record BucketFacts(
    List<String> fewerReplicas,
    List<String> singleReplica,
    List<String> raised,
    FailingRequests alwaysFailing,
    WithoutEffect withoutEffect) {

  public BucketFacts {
    fewerReplicas = List.copyOf(fewerReplicas);
    singleReplica = List.copyOf(singleReplica);
    raised = List.copyOf(raised);
  }

  /**
   * The properties that are stored and have no effect.
   *
   * @param count their number
   * @param first a sentence for each of the first ones
   */
  public record WithoutEffect(int count, List<String> first) {

    public WithoutEffect {
      first = List.copyOf(first);
    }
  }
}
