package io.gramme.buckets;

import io.gramme.buckets.BucketCatalog.Scope;
import java.util.HashMap;
import java.util.Map;

/**
 * The buckets and types whose {@code n_val} has risen, and whose new replicas may still lack keys.
 * The catalog cannot tell: it has only the latest value.
 *
 * @param former for each of them, the number of replicas that have its keys
 */
public record RaisedReplicas(Map<Scope, Integer> former) {

  public static final RaisedReplicas NONE = new RaisedReplicas(Map.of());

  public RaisedReplicas {
    former = Map.copyOf(former);
  }

  /** What a change of the catalog raises. A new type has no keys. */
  public static RaisedReplicas between(BucketCatalog before, BucketCatalog now) {
    Map<Scope, Integer> former = new HashMap<>();
    now.raisedSince(before)
        .filter(scope -> before.ofType(scope.type()).isPresent())
        .forEach(scope -> former.put(scope, before.replicas(scope)));
    return new RaisedReplicas(former);
  }

  /** Those of both. After two rises, the lower number counts. */
  public RaisedReplicas with(RaisedReplicas other) {
    Map<Scope, Integer> all = new HashMap<>(former);
    other.former.forEach((scope, replicas) -> all.merge(scope, replicas, Math::min));
    return new RaisedReplicas(all);
  }

  public boolean isEmpty() {
    return former.isEmpty();
  }
}
