package io.gramme.repair.antientropy;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.RecordListener;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects the records that this node stores with fewer replicas than their bucket has. Their
 * senders used the former {@code n_val}, so the new replicas may lack them. It also collects such
 * records when a cleanup deletes them: they kept their count because all replicas had them, and
 * this node may be one of the new ones.
 *
 * <p>No record escapes: one that is stored before the catalog changes is part of the comparisons
 * that the change begins. The size is limited by the partitions and the entries of the catalog.
 * Thread-safe.
 */
public final class LateRecords implements RecordListener {

  /** The partitions and the buckets of some late records. */
  record Found(Set<Integer> partitions, RaisedReplicas raised) {}

  private final Supplier<Optional<BucketCatalog>> catalog;
  private final Set<Integer> partitions = new HashSet<>();
  private final Map<Scope, Integer> former = new HashMap<>();

  /**
   * @param catalog returns the catalog of this node, no later than anti-entropy receives it
   */
  public LateRecords(Supplier<Optional<BucketCatalog>> catalog) {
    this.catalog = catalog;
  }

  @Override
  public void changed(int partition, Key key, int replicas) {
    Bucket bucket = key.bucket();
    Optional<BucketCatalog> known = catalog.get();
    if (known.isEmpty() || replicas >= known.get().replicasOf(bucket)) return;
    boolean hasEntry = known.get().entries().containsKey(Scope.of(bucket));
    add(partition, hasEntry ? Scope.of(bucket) : Scope.ofType(bucket.type()), replicas);
  }

  private synchronized void add(int partition, Scope scope, int replicas) {
    partitions.add(partition);
    former.merge(scope, replicas, Math::min);
  }

  /** Removes and returns those since the last call. */
  synchronized Found take() {
    Found found = new Found(Set.copyOf(partitions), new RaisedReplicas(former));
    partitions.clear();
    former.clear();
    return found;
  }
}
