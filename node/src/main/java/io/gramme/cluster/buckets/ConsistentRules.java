package io.gramme.cluster.buckets;

import io.gramme.cluster.buckets.PropertyRules.Problem;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The additional rules for consistent types and their buckets. Two majorities of a key must always
 * overlap, so its number of replicas never changes. A key has one version, which is a plain value.
 */
final class ConsistentRules {

  /** The properties that only the creation of a type sets, and those that it must not set. */
  static final Set<String> FIXED = fixed();

  private static final List<String> OF_REQUESTS =
      List.of(
          "basic_quorum",
          "notfound_ok",
          "sync_on_write",
          BucketProperties.DURABILITY,
          BucketProperties.STRICT_QUORUM);

  private ConsistentRules() {}

  private static Set<String> fixed() {
    Set<String> names = new HashSet<>(BucketProperties.ownOfConsistent(1).keySet());
    names.add(BucketProperties.PUT_ONCE);
    names.add(BucketProperties.DATA_TYPE);
    names.add(BucketProperties.EFFECTIVE_DATA_TYPE);
    return Set.copyOf(names);
  }

  /** Whether these rules decide on a property of a bucket with these properties. */
  static boolean appliesTo(String name, Map<String, Object> before) {
    return BucketProperties.isConsistent(before)
        ? FIXED.contains(name)
        : name.equals(BucketProperties.CONSISTENT) || name.equals(BucketProperties.CONSENSUS);
  }

  /** The problem of a new value that differs from the current one. */
  static Optional<Problem> problem(String name, Object value, Map<String, Object> before) {
    if (BucketProperties.isConsistent(before)) {
      String permitted = before.containsKey(name) ? "only " + before.get(name) : "no value";
      return Optional.of(
          new Problem(name, "fixed_by_consistent", permitted + " in a consistent type"));
    }
    if (name.equals(BucketProperties.CONSENSUS))
      return Optional.of(new Problem(name, "not_changeable", "no value in an ordinary type"));
    if (!(value instanceof Boolean isRequested))
      return Optional.of(new Problem(name, "not_boolean", "true or false, without quotes"));
    return isRequested
        ? Optional.of(
            new Problem(
                name, "not_changeable", "true only in the request that creates a bucket type"))
        : Optional.empty();
  }

  /** Whether a consensus round ignores a property that ordinary requests follow. */
  static boolean ignores(String name) {
    return BucketProperties.QUORUMS.contains(name) || OF_REQUESTS.contains(name);
  }

  /** These values without the fixed properties. */
  static Map<String, Object> changeable(Map<String, Object> values) {
    Map<String, Object> changeable = new HashMap<>(values);
    changeable.keySet().removeAll(FIXED);
    return changeable;
  }
}
