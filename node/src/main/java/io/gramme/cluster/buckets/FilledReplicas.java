package io.gramme.cluster.buckets;

import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The number of replicas that have all keys of each bucket, as one node knows it. It is the {@code
 * n_val}, or the former one while the bucket is among the {@link RaisedReplicas}. It stays true for
 * the data of that moment if the catalog changes later.
 *
 * @param counts the number for each type, and for each bucket that differs from its type
 */
public record FilledReplicas(Map<Scope, Integer> counts) {

  /** The knowledge of a node that has not read its catalog, and of old backups. */
  public static final FilledReplicas UNKNOWN = new FilledReplicas(Map.of());

  public FilledReplicas {
    counts = Map.copyOf(counts);
  }

  /**
   * Computes the numbers. The rise of a type applies to all its buckets, because one can have
   * received its own {@code n_val} since.
   *
   * @param raised the rises up to exactly this catalog
   */
  public static FilledReplicas of(BucketCatalog catalog, RaisedReplicas raised) {
    Map<Scope, Integer> counts = new HashMap<>();
    for (String type : catalog.types())
      counts.put(Scope.ofType(type), count(Scope.ofType(type), catalog, raised));
    for (Scope scope : Sets.union(catalog.scopesWithReplicas(), raised.former().keySet())) {
      int count = count(scope, catalog, raised);
      if (count != counts.getOrDefault(Scope.ofType(scope.type()), count)) counts.put(scope, count);
    }
    return new FilledReplicas(counts);
  }

  /** The number for one type or bucket. */
  public static int count(Scope scope, BucketCatalog catalog, RaisedReplicas raised) {
    return raised.filled(scope, catalog.replicas(scope));
  }

  public boolean isKnown() {
    return !counts.isEmpty();
  }

  /** A text that is equal for equal numbers, on every JVM. */
  public String digest() {
    return Hashing.farmHashFingerprint64()
        .hashString(new ReplicaLines("").text(counts), StandardCharsets.UTF_8)
        .toString();
  }

  /** The number for a type or bucket; empty if the node did not know the type. */
  public Optional<Integer> countOf(Scope scope) {
    return Optional.ofNullable(counts.getOrDefault(scope, counts.get(Scope.ofType(scope.type()))));
  }
}
