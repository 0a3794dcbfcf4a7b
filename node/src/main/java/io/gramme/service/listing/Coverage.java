package io.gramme.service.listing;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.request.coordination.ReplicaSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects the replicas from which a listing reads each partition.
 *
 * <p>The first primary comes first. It stores the keys of every replica count, also those from
 * before a change of {@code n_val}.
 *
 * @param minReplicas smallest replica count of the listed buckets
 * @param maxReplicas largest replica count of the listed buckets
 * @param isReachable whether a node is reachable
 * @param isSuspected whether a node became unreachable a moment ago. It may be alive and is asked
 *     after all others
 */
public record Coverage(
    Ring ring,
    int minReplicas,
    int maxReplicas,
    Predicate<NodeId> isReachable,
    Predicate<NodeId> isSuspected) {

  /**
   * A replica of a partition.
   *
   * @param isComplete whether it stores the keys of all listed buckets
   */
  public record Source(NodeId node, boolean isComplete) {}

  /**
   * Selects the replicas for a bucket, or for all buckets of a type.
   *
   * @throws IllegalArgumentException if the bucket type does not exist
   */
  public static Coverage of(
      Ring ring,
      BucketCatalog catalog,
      Listing.Subject subject,
      Predicate<NodeId> isReachable,
      Predicate<NodeId> isSuspected) {
    IntSummaryStatistics replicas =
        (subject instanceof Listing.Keys keys
                ? IntStream.of(replicas(catalog, keys.bucket()))
                : ofAllBuckets(catalog, subject.type()))
            .summaryStatistics();
    return new Coverage(ring, replicas.getMin(), replicas.getMax(), isReachable, isSuspected);
  }

  private static IntStream ofAllBuckets(BucketCatalog catalog, String type) {
    IntStream own =
        catalog.entries().entrySet().stream()
            .filter(each -> each.getKey().type().equals(type) && !each.getKey().isType())
            .filter(each -> each.getValue().values().containsKey("n_val"))
            .mapToInt(each -> replicas(catalog, new Bucket(type, each.getKey().bucket())));
    int typeReplicas = catalog.ofType(type).orElseThrow(() -> noType(type)).replicas();
    return IntStream.concat(IntStream.of(typeReplicas), own);
  }

  private static int replicas(BucketCatalog catalog, Bucket bucket) {
    return catalog.of(bucket).orElseThrow(() -> noType(bucket.type())).replicas();
  }

  private static IllegalArgumentException noType(String type) {
    return new IllegalArgumentException("bucket type " + type + " does not exist");
  }

  /** The same, but a replica from a higher {@code n_val} is complete only once it is filled. */
  Coverage whileFilling(RaisedReplicas raised, Listing.Subject subject) {
    int filled =
        raised.former().entrySet().stream()
            .filter(each -> isListed(each.getKey(), subject))
            .mapToInt(Map.Entry::getValue)
            .reduce(minReplicas, Math::min);
    return new Coverage(ring, filled, maxReplicas, isReachable, isSuspected);
  }

  private static boolean isListed(Scope scope, Listing.Subject subject) {
    if (subject instanceof Listing.Keys keys && !scope.isType())
      return scope.equals(Scope.of(keys.bucket()));
    return scope.type().equals(subject.type());
  }

  /** The replicas of a partition that may respond, the best first. */
  public List<Source> sources(int partition) {
    List<NodeId> complete = ReplicaSet.of(ring, partition, minReplicas).primaries();
    List<NodeId> all = ReplicaSet.of(ring, partition, maxReplicas).primaries();
    return Stream.concat(all.stream().filter(isReachable), all.stream().filter(isSuspected))
        .map(node -> new Source(node, complete.contains(node)))
        .toList();
  }
}
