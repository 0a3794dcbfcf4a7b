package io.gramme.overview;

import io.gramme.ring.ReplicaAvailability;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The availability of the replicas in a ring.
 *
 * @param partitions the number of partitions
 * @param replicas the number of replicas of each key
 * @param availability the available replicas of keys with this number of replicas
 * @param exceptions the buckets and types whose keys have fewer replicas
 * @param awaited the ids of the members without which some transfer cannot end
 */
public record RingHealth(
    int partitions,
    int replicas,
    ReplicaAvailability availability,
    List<FewerReplicas> exceptions,
    Set<String> awaited) {

  private static final int MAX_NAMES = 3;

  public RingHealth {
    exceptions = List.copyOf(exceptions);
    awaited = Set.copyOf(awaited);
  }

  /**
   * A bucket or type whose keys have fewer replicas than others. They can lose their quorum
   * earlier.
   *
   * @param name for example {@code bucket carts}
   * @param replicas the property {@code n_val}
   * @param withoutQuorum the number of partitions without a quorum for its keys
   */
  public record FewerReplicas(String name, int replicas, int withoutQuorum) {

    @Override
    public String toString() {
      return name + " (n_val " + replicas + ")";
    }
  }

  /** Whether requests for some keys fail, because their replicas are not available. */
  boolean isAffected() {
    return availability.withoutQuorum() > 0 || !affectedExceptions().isEmpty();
  }

  /** The buckets and types in which some keys have no quorum; empty if there are none. */
  String affectedExceptions() {
    return names(exceptions.stream().filter(each -> each.withoutQuorum() > 0).toList());
  }

  /** All buckets and types with fewer replicas; empty if there are none. */
  String exceptionNames() {
    return names(exceptions);
  }

  private static String names(List<FewerReplicas> some) {
    List<String> names =
        some.stream().limit(MAX_NAMES).map(FewerReplicas::toString).collect(Collectors.toList());
    int others = some.size() - names.size();
    if (others > 0) names.add(new Count(others, "other").toString());
    return new Names(names).toString();
  }
}
