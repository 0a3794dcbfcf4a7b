package io.gramme.cluster.buckets;

import com.google.common.collect.Sets;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The buckets and types whose {@code n_val} has risen or may have, and whose new replicas may lack
 * keys. The catalog cannot tell: it has only the latest value.
 *
 * @param former for each of them, the number of replicas that have its keys
 */
public record RaisedReplicas(Map<Scope, Integer> former) {

  public static final RaisedReplicas NONE = new RaisedReplicas(Map.of());

  /** Within this time, anti-entropy copies all keys to the replicas that a rise has added. */
  public static final long FILL_MILLIS = Duration.ofDays(1).toMillis();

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

  /**
   * What a catalog may have raised since a node stored its filled replicas. Without a stored
   * number, only the first replica is known to be filled, unless {@code n_val} cannot have risen.
   */
  public static RaisedReplicas since(FilledReplicas stored, BucketCatalog now) {
    Map<Scope, Integer> former = new HashMap<>();
    for (Scope scope : Sets.union(now.entries().keySet(), stored.counts().keySet()))
      addIfRaised(former, scope, stored, now);
    for (String type : now.types()) addIfRaised(former, Scope.ofType(type), stored, now);
    Map<Scope, Integer> all = Map.copyOf(former);
    // A type stands for those of its buckets that have the same number.
    all.forEach((scope, filled) -> {
      if (!scope.isType() && filled.equals(all.get(Scope.ofType(scope.type()))))
        former.remove(scope);
    });
    return new RaisedReplicas(former);
  }

  private static void addIfRaised(
      Map<Scope, Integer> former, Scope scope, FilledReplicas stored, BucketCatalog now) {
    int replicas = now.replicas(scope);
    int filled = stored.countOf(scope).orElse(now.mayHaveRisen(scope) ? 1 : replicas);
    if (filled < replicas) former.put(scope, filled);
  }

  /** Those of both. After two rises, the lower number counts. */
  public RaisedReplicas with(RaisedReplicas other) {
    Map<Scope, Integer> all = new HashMap<>(former);
    other.former.forEach((scope, replicas) -> all.merge(scope, replicas, Math::min));
    return new RaisedReplicas(all);
  }

  /** The number of replicas that have all keys of a type or bucket with this {@code n_val}. */
  public int filled(Scope scope, int replicas) {
    int ofType = former.getOrDefault(Scope.ofType(scope.type()), replicas);
    return Math.min(replicas, Math.min(ofType, former.getOrDefault(scope, replicas)));
  }

  public boolean isEmpty() {
    return former.isEmpty();
  }
}
