package io.gramme.request.consensus;

import io.gramme.request.coordination.ReplicaSet;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The replicas that a conditional write needs.
 *
 * <p>The ring's N replicas always vote, whatever the {@code n_val} of the bucket. No change of that
 * property can thus separate the majorities of two rounds. The majorities of the bucket are needed
 * too, so that rounds meet plain reads and writes.
 *
 * @param ofBucket its {@code n_val}
 * @param filled the replicas that have all keys; fewer while a higher {@code n_val} takes effect
 * @param required the number of responses that the quorums of the request ask for
 */
public record Majorities(int ofBucket, int filled, int required) {

  /**
   * The replica set in which a quorum is a majority of each kind.
   *
   * @param n the ring's N
   * @param replicas the set of each number of replicas; empty while the node does not serve
   */
  Optional<ReplicaSet> with(ReplicaSet voters, int n, IntFunction<Optional<ReplicaSet>> replicas) {
    Optional<ReplicaSet> all = Optional.of(voters);
    if (ofBucket != n) all = all.flatMap(it -> replicas.apply(ofBucket).map(it::and));
    if (filled != ofBucket) all = all.flatMap(it -> replicas.apply(filled).map(it::and));
    return all;
  }
}
