package io.gramme.service.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.service.listing.Coverage.Source;
import io.gramme.service.listing.Listing.BucketNames;
import io.gramme.service.listing.Listing.Keys;
import io.gramme.service.listing.Listing.Subject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CoverageTest {

  private static final Ring RING =
      Ring.of(
          RingVersion.first(
              Stream.of("ann", "bob", "cat", "dan", "eve")
                  .map(NodeId::new)
                  .map(Member::of)
                  .toList(),
              16,
              3));
  private static final Bucket SINGLE = Bucket.of("single");
  private static final BucketCatalog CATALOG =
      BucketCatalog.EMPTY.with(
          Scope.of(SINGLE), new Entry(new HybridTime(1), "ann", Map.of("n_val", 1)));
  private static final BucketCatalog THREE_REPLICAS =
      CATALOG.with(Scope.of(SINGLE), new Entry(new HybridTime(2), "ann", Map.of("n_val", 3)));

  @Test
  void listsKeysFromTheFirstPrimaryOfEachPartition() {
    for (int partition = 0; partition < RING.partitions(); partition++) {
      List<NodeId> primaries = RING.replicaNodes(partition, 3);
      assertThat(sources(new Keys(Bucket.of("carts")), partition))
          .containsExactlyElementsOf(primaries.stream().map(it -> new Source(it, true)).toList());
      assertThat(sources(new Keys(SINGLE), partition))
          .containsExactly(new Source(primaries.get(0), true));
    }
  }

  @Test
  void marksOnlyPrimariesOfAllBucketsAsComplete() {
    List<NodeId> primaries = RING.replicaNodes(5, 3);
    assertThat(sources(new BucketNames("default"), 5))
        .containsExactly(
            new Source(primaries.get(0), true),
            new Source(primaries.get(1), false),
            new Source(primaries.get(2), false));
    assertThat(sources(new BucketNames("siblings"), 5)).allMatch(Source::isComplete);
  }

  @Test
  void newReplicasAreIncompleteUntilTheyAreFilled() {
    RaisedReplicas raised = RaisedReplicas.between(CATALOG, THREE_REPLICAS);
    assertThat(completeSources(raised, new Keys(SINGLE))).isEqualTo(1);
    assertThat(completeSources(raised, new BucketNames("default"))).isEqualTo(1);
    assertThat(completeSources(raised, new Keys(Bucket.of("carts")))).isEqualTo(3);
    assertThat(completeSources(raised, new BucketNames("siblings"))).isEqualTo(3);
    assertThat(completeSources(RaisedReplicas.NONE, new Keys(SINGLE))).isEqualTo(3);
  }

  private static long completeSources(RaisedReplicas raised, Subject subject) {
    Coverage all = Coverage.of(RING, THREE_REPLICAS, subject, node -> true, node -> false);
    return all.whileFilling(raised, subject).sources(5).stream().filter(Source::isComplete).count();
  }

  @Test
  void omitsUnreachableNodes() {
    NodeId first = RING.replicaNodes(5, 3).get(0);
    Coverage coverage =
        Coverage.of(
            RING, CATALOG, new BucketNames("default"), node -> !node.equals(first), node -> false);
    assertThat(coverage.sources(5)).hasSize(2).noneMatch(Source::isComplete);
  }

  @Test
  void asksSuspectedNodesLast() {
    List<NodeId> primaries = RING.replicaNodes(5, 3);
    Keys keys = new Keys(Bucket.of("carts"));
    Coverage coverage =
        Coverage.of(RING, CATALOG, keys, primaries.get(2)::equals, primaries.get(0)::equals);
    assertThat(coverage.sources(5))
        .containsExactly(new Source(primaries.get(2), true), new Source(primaries.get(0), true));
  }

  private static List<Source> sources(Subject subject, int partition) {
    return Coverage.of(RING, CATALOG, subject, node -> true, node -> false).sources(partition);
  }
}
