package io.gramme.service.listing;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.ring.Ring;
import io.gramme.request.coordination.ReplicaSet;
import java.util.HashSet;
import java.util.Set;

/** The replicas that a list must read to find every bucket of a type that a query would find. */
record TypeQuorums(Ring ring, Set<Need> needs) {

  /** A quorum among the first replicas of each partition. */
  record Need(int replicas, Quorum quorum) {}

  /** After a rise of {@code n_val}, only the former replicas have the earlier keys. */
  static TypeQuorums of(Ring ring, BucketCatalog catalog, String type, RaisedReplicas raised) {
    Set<Need> needs = new HashSet<>();
    addNeeds(catalog.ofType(type).orElseThrow(), needs);
    for (BucketCatalog.Scope scope : catalog.entries().keySet())
      if (scope.type().equals(type) && !scope.isType())
        addNeeds(catalog.of(new Bucket(type, scope.bucket())).orElseThrow(), needs);
    raised
        .former()
        .forEach((scope, replicas) -> {
          if (scope.type().equals(type)) needs.add(new Need(replicas, Quorum.QUORUM));
        });
    return new TypeQuorums(ring, needs);
  }

  private static void addNeeds(BucketProperties bucket, Set<Need> needs) {
    needs.add(new Need(bucket.replicas(), Quorum.QUORUM));
    needs.add(new Need(bucket.replicas(), bucket.quorum("r")));
    needs.add(new Need(bucket.replicas(), bucket.quorum("pr")));
  }

  TypeQuorums ofAllPrimaries() {
    Set<Need> all = new HashSet<>();
    for (Need need : needs) all.add(new Need(need.replicas(), Quorum.ALL));
    return new TypeQuorums(ring, all);
  }

  /** Whether these replicas of a partition suffice. During a transfer, each group needs its own. */
  boolean areMetBy(int partition, Set<NodeId> read) {
    for (Need need : needs) {
      ReplicaSet replicas = ReplicaSet.of(ring, partition, need.replicas());
      for (var group : replicas.groups()) {
        long count =
            group.slots().stream().map(replicas.primaries()::get).filter(read::contains).count();
        if (count < Math.min(group.size(), need.quorum().among(group.size()))) return false;
      }
    }
    return true;
  }
}
