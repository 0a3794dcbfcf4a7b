package io.gramme.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.buckets.BucketCatalog;
import io.gramme.buckets.BucketCatalog.Scope;
import io.gramme.causality.HybridTime;
import io.gramme.model.Blob;
import io.gramme.model.Bucket;
import io.gramme.model.NodeId;
import io.gramme.ring.Memberships;
import io.gramme.ring.Ring;
import io.gramme.ring.RingVersion;
import io.gramme.ring.TransferMark;
import io.gramme.storage.backup.Coverage.Gap;
import io.gramme.storage.backup.Coverage.Source;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CoverageTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final Ring THREE = ring("ann", "bob", "cat");
  private static final BucketCatalog CACHE = with(BucketCatalog.EMPTY, scope("cache"), 1);

  @Test
  void coversEveryBucketWithOneReplicaOfEachPartition() {
    Coverage coverage = Coverage.of(THREE, BucketCatalog.EMPTY, backups(THREE, ANN));
    assertThat(coverage.isComplete()).isTrue();
    assertThat(coverage.sentences())
        .containsExactly(
            "Members without a backup: bob, cat.",
            "The backups cover all 16 partitions of every bucket.",
            "They lack any write that only members without a backup store.");
  }

  @Test
  void namesBucketsAndTypesWithTooFewReplicas() {
    BucketCatalog catalog = with(CACHE, Scope.ofType("logs"), 1);
    catalog = with(catalog, new Scope("logs", Blob.utf8("audit")), 3);
    catalog = with(catalog, new Scope("siblings", Blob.utf8("carts")), 1);
    Coverage coverage = Coverage.of(THREE, catalog, backups(THREE, ANN, BOB));
    List<String> names = List.of("bucket cache", "bucket carts of type siblings", "type logs");
    assertThat(coverage.isComplete()).isFalse();
    assertThat(coverage.gaps()).containsExactly(new Gap(1, names, THREE.partitionsOf(CAT)));
    assertThat(coverage.sentences().get(1))
        .startsWith("The backups do not cover " + THREE.partitionsOf(CAT).size() + " of 16")
        .contains(names);
  }

  @Test
  void missesExactlyThePartitionsWithoutBackupOfAnyPrimary() {
    Ring ring = ring("ann", "bob", "cat", "dan", "eve");
    List<NodeId> all = List.copyOf(ring.participants()).stream().sorted().toList();
    BucketCatalog catalog = with(with(CACHE, scope("two"), 2), scope("seven"), 7);
    for (int subset = 0; subset < 1 << all.size(); subset++) {
      int bits = subset;
      NodeId[] nodes =
          all.stream().filter(each -> (bits >> all.indexOf(each) & 1) == 1).toArray(NodeId[]::new);
      Coverage coverage = Coverage.of(ring, catalog, backups(ring, nodes));
      for (int n : List.of(1, 2, 3, 7))
        assertThat(coverage.missingPartitions(n))
            .as("n_val %d with %s", n, List.of(nodes))
            .isEqualTo(
                IntStream.range(0, 16)
                    .filter(p -> Stream.of(nodes).noneMatch(node -> ring.isPrimary(node, p, n)))
                    .count());
    }
  }

  @Test
  void countsUnrepairedBackupOnlyWithAllOtherReplicas() {
    List<Source> all = Stream.of(ANN, BOB, CAT).map(each -> new Source(each, THREE, true)).toList();
    Coverage ofTwo = Coverage.of(THREE, BucketCatalog.EMPTY, all.subList(0, 2));
    assertThat(ofTwo.missingPartitions()).hasSize(16);
    assertThat(ofTwo.sentences()).anyMatch(each -> each.contains("not repaired yet"));
    assertThat(Coverage.of(THREE, CACHE, all).isComplete()).isTrue();
  }

  @Test
  void missesPartitionsThatMovedBetweenTwoBackups() {
    Ring moving = next(THREE, "ann", "bob", "cat", "dan");
    Ring settled = settled(moving);
    List<Source> sources =
        Stream.concat(backups(moving, DAN).stream(), backups(settled, ANN, BOB, CAT).stream())
            .toList();
    assertThat(Coverage.of(settled, CACHE, sources).missingPartitions())
        .isNotEmpty()
        .containsExactlyElementsOf(settled.partitionsOf(DAN));
    assertThat(Coverage.of(moving, CACHE, backups(moving, ANN, BOB, CAT)).isComplete()).isTrue();
  }

  @Test
  void ignoresBackupOfFormerMember() {
    Ring two = settled(next(THREE, "ann", "bob"));
    Coverage coverage = Coverage.of(two, BucketCatalog.EMPTY, backups(THREE, CAT));
    assertThat(coverage.formerMembers()).containsExactly(CAT);
    assertThat(coverage.missingPartitions()).hasSize(16);
  }

  private static Ring ring(String... members) {
    return Ring.of(RingVersion.first(Memberships.of(members), 16, 3));
  }

  private static Ring next(Ring ring, String... members) {
    return Ring.of(ring.version().next(ANN, 1, Memberships.of(members), ring.marks()));
  }

  private static Ring settled(Ring moving) {
    Ring ring = moving;
    for (int p = 0; p < moving.partitions(); p++)
      for (NodeId node : moving.gaining(p))
        ring = ring.with(ring.marks().with(p, node, TransferMark.COMPLETE));
    return ring;
  }

  private static List<Source> backups(Ring ring, NodeId... nodes) {
    return Stream.of(nodes).map(node -> new Source(node, ring, false)).toList();
  }

  private static Scope scope(String bucket) {
    return Scope.of(Bucket.of(bucket));
  }

  static BucketCatalog with(BucketCatalog catalog, Scope scope, int replicas) {
    return catalog.with(
        scope, catalog.changed(scope, Map.of("n_val", replicas), HybridTime.ofMillis(1), "ann"));
  }
}
