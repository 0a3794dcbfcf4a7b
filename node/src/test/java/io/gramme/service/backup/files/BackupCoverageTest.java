package io.gramme.service.backup.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.PlacedEntry;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Memberships;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.service.backup.files.BackupCoverage.Cause;
import io.gramme.service.backup.files.BackupCoverage.Gap;
import io.gramme.service.backup.files.BackupCoverage.Source;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupCoverageTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final Ring THREE = ring("ann", "bob", "cat");
  private static final BucketCatalog CACHE = with(BucketCatalog.EMPTY, scope("cache"), 1);

  @Test
  void coversEveryBucketWithOneReplicaOfEachPartition() {
    BackupCoverage coverage = coverage(THREE, BucketCatalog.EMPTY, backups(THREE, ANN));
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
    BackupCoverage coverage = coverage(THREE, catalog, backups(THREE, ANN, BOB));
    List<String> names = List.of("bucket cache", "bucket carts of type siblings", "type logs");
    assertThat(coverage.isComplete()).isFalse();
    assertThat(coverage.gaps())
        .containsExactly(new Gap(Cause.NO_REPLICA, 1, names, THREE.partitionsOf(CAT)));
    assertThat(coverage.sentences().get(1))
        .startsWith("The backups do not cover " + THREE.partitionsOf(CAT).size() + " of 16")
        .contains(names);
  }

  @Test
  void missesExactlyThePartitionsWithoutBackupOfAnyPrimary() {
    Ring ring = ring("ann", "bob", "cat", "dan", "eve");
    List<NodeId> all = List.copyOf(ring.participants()).stream().sorted().toList();
    BucketCatalog catalog = with(with(CACHE, scope("two"), 2), scope("seven"), 7);
    Map<Integer, String> buckets = Map.of(1, "cache", 2, "two", 3, "plain", 7, "seven");
    for (int subset = 0; subset < 1 << all.size(); subset++) {
      int bits = subset;
      NodeId[] nodes =
          all.stream().filter(each -> (bits >> all.indexOf(each) & 1) == 1).toArray(NodeId[]::new);
      BackupCoverage coverage = coverage(ring, catalog, backups(ring, nodes));
      for (int n : List.of(1, 2, 3, 7))
        assertThat(coverage.missingPartitions(Bucket.of(buckets.get(n))))
            .as("n_val %d with %s", n, List.of(nodes))
            .isEqualTo(
                IntStream.range(0, 16)
                    .filter(p -> Stream.of(nodes).noneMatch(node -> ring.isPrimary(node, p, n)))
                    .count());
    }
  }

  @Test
  void countsUnrepairedBackupOnlyWithAllOtherReplicas() {
    List<Source> all =
        Stream.of(ANN, BOB, CAT)
            .map(each -> new Source(each, THREE, true, FilledReplicas.UNKNOWN, BackupAge.NEW))
            .toList();
    BackupCoverage ofTwo = coverage(THREE, BucketCatalog.EMPTY, all.subList(0, 2));
    assertThat(ofTwo.missingPartitions()).hasSize(16);
    assertThat(ofTwo.sentences()).anyMatch(each -> each.contains("not repaired yet"));
    assertThat(coverage(THREE, CACHE, all).isComplete()).isTrue();
  }

  @Test
  void missesPartitionsThatMovedBetweenTwoBackups() {
    Ring moving = next(THREE, "ann", "bob", "cat", "dan");
    Ring settled = settled(moving);
    List<Source> sources =
        Stream.concat(backups(moving, DAN).stream(), backups(settled, ANN, BOB, CAT).stream())
            .toList();
    assertThat(coverage(settled, CACHE, sources).missingPartitions())
        .isNotEmpty()
        .containsExactlyElementsOf(settled.partitionsOf(DAN));
    assertThat(coverage(moving, CACHE, backups(moving, ANN, BOB, CAT)).isComplete()).isTrue();
  }

  @Test
  void ignoresBackupOfFormerMember() {
    Ring two = settled(next(THREE, "ann", "bob"));
    BackupCoverage coverage = coverage(two, BucketCatalog.EMPTY, backups(THREE, CAT));
    assertThat(coverage.formerMembers()).containsExactly(CAT);
    assertThat(coverage.missingPartitions()).hasSize(16);
  }

  @Test
  void countsAddedReplicaOnlyWhenNoBackupNamesItUnfilled() {
    BucketCatalog three = with(CACHE, scope("cache"), 3);
    FilledReplicas filling = FilledReplicas.of(three, RaisedReplicas.between(CACHE, three));
    assertThat(coverage(three, List.of(knowing(ANN, filled(three)), knowing(BOB, filling))).gaps())
        .containsExactly(
            new Gap(Cause.UNFILLED, 3, List.of("bucket cache"), THREE.partitionsOf(CAT)));
    assertThat(coverage(three, List.of(knowing(ANN, filled(three)))).isComplete()).isTrue();
    List<Source> all = Stream.of(ANN, BOB, CAT).map(each -> knowing(each, filling)).toList();
    assertThat(coverage(three, all).isComplete()).isTrue();
  }

  @Test
  void doesNotCountReplicaThatWasAddedAfterItsBackup() {
    BucketCatalog three = with(CACHE, scope("cache"), 3);
    assertThat(coverage(three, List.of(knowing(ANN, filled(CACHE)))).missingPartitions())
        .hasSize(16 - THREE.partitionsOf(ANN).size());
  }

  @Test
  void appliesRiseOfTypeToBucketWithItsOwnNumber() {
    Scope logs = Scope.ofType("logs");
    BucketCatalog one = with(BucketCatalog.EMPTY, logs, 1);
    BucketCatalog three = with(one, logs, 3);
    BucketCatalog own = with(three, new Scope("logs", Blob.utf8("audit")), 3);
    FilledReplicas filling = FilledReplicas.of(own, RaisedReplicas.between(one, three));
    BackupCoverage coverage = coverage(own, List.of(knowing(ANN, filling), knowing(BOB, filling)));
    assertThat(coverage.missingPartitions(new Bucket("logs", Blob.utf8("audit"))))
        .isEqualTo(THREE.partitionsOf(CAT).size());
  }

  @Test
  void claimsNothingAboutLaterReplicasInBackupsOfEarlierVersions() {
    // A reset and another change leave no trace of the former n_val.
    Map<String, Object> other = Map.of("allow_mult", true);
    BucketCatalog catalog =
        CACHE.with(scope("cache"), new BucketCatalog.Entry(HybridTime.ofMillis(9), "ann", other));
    BackupCoverage coverage = coverage(catalog, backups(THREE, ANN, BOB));
    assertThat(coverage.gaps())
        .containsExactly(
            new Gap(Cause.UNCHECKED, 3, List.of("bucket cache"), THREE.partitionsOf(CAT)));
    assertThat(coverage.isComplete()).isFalse();
    assertThat(coverage(catalog, backups(THREE, ANN, BOB, CAT)).isComplete()).isTrue();
  }

  @Test
  void doesNotCountBackupOfEarlierRunHoweverYoung() {
    BackupCoverage coverage =
        coverage(
            history(change(scope("cache"), 10, 1)),
            sources(inRun(1, CAT, 1_000_000), inRun(2, ANN, 1_000_001), inRun(2, BOB, 999_999)));
    assertThat(coverage.gaps())
        .containsExactly(
            new Gap(Cause.OUTDATED, 1, List.of("bucket cache"), THREE.partitionsOf(CAT)));
    assertThat(coverage.sentences())
        .contains(
            "The backup of cat (ring epoch 1) does not count: it belongs to an earlier run of backup --all.");
  }

  @Test
  void countsAllBackupsOfOneRunHoweverLongItTakes() {
    BackupCoverage coverage =
        coverage(
            history(change(scope("cache"), 10, 1)),
            sources(manifest(CAT, 999_000, 1), inRun(1, ANN, 1_000_000), inRun(1, BOB, 9_000_000)));
    assertThat(coverage.sentences())
        .containsExactly(
            "The backups cover all 16 partitions of every bucket.",
            "Writes after 1970-01-01T00:16:39Z can be missing.");
  }

  @Test
  void doesNotCountBackupBeforePauseUnlessOneRunHasBoth() {
    BucketHistory history = history(change(scope("cache"), 10, 1));
    assertThat(coverage(history, withCatAt(998_000)).isComplete()).isTrue();
    BackupCoverage older = coverage(history, withCatAt(970_000));
    assertThat(older.isComplete()).isFalse();
    assertThat(older.sentences())
        .contains(
            "The backup of cat (ring epoch 1) does not count: it is 30 s older than the newest,"
                + " and not from the same run of backup --all.");
    List<Source> singlesAfterRun =
        sources(inRun(1, CAT, 970_000), manifest(ANN, 1_000_000, 1), manifest(BOB, 1_000_000, 1));
    assertThat(coverage(history, singlesAfterRun).isComplete()).isFalse();
  }

  @Test
  void doesNotCountBackupForYoungerBucketOrType() {
    BucketHistory history =
        history(
            change(scope("cache"), 10, 1),
            change(scope("young"), 999_000, 1),
            change(Scope.ofType("logs"), 999_000, 1));
    BackupCoverage coverage = coverage(history, withCatAt(998_000));
    assertThat(coverage.isComplete()).isFalse();
    assertThat(coverage.gaps()).flatMap(Gap::buckets).containsExactly("bucket young", "type logs");
  }

  @Test
  void countsBackupsThatContainBucketFromClockThatIsAhead() {
    BucketHistory history = history(change(scope("cache"), 2_000_000, 1));
    assertThat(coverage(history, withCatAt(1_001_000)).gaps()).isEmpty();
  }

  @Test
  void doesNotCountBackupOfOlderRing() {
    Ring four = settled(next(THREE, "ann", "bob", "cat", "dan"));
    List<Source> sources =
        Stream.concat(backups(THREE, CAT).stream(), backups(four, ANN, BOB, DAN).stream()).toList();
    assertThat(coverage(four, CACHE, sources).missingPartitions())
        .containsExactlyElementsOf(four.partitionsOf(CAT));
    assertThat(coverage(four, CACHE, sources).sentences())
        .anyMatch(each -> each.endsWith("does not count: another backup has a newer ring."));
  }

  @Test
  void allowsTimeForLargeBackups() {
    BackupManifest large = manifest(CAT, 0, 100L << 30);
    List<BackupManifest> all = List.of(large, manifest(ANN, 3_600_000, 1));
    assertThat(BackupAge.of(large, all).isOutdated()).isFalse();
  }

  /** The other backups begin at 1,000,000 ms. */
  private static List<Source> withCatAt(long millis) {
    return sources(
        manifest(ANN, 1_000_000, 1), manifest(BOB, 1_000_000, 1), manifest(CAT, millis, 1));
  }

  private static List<Source> sources(BackupManifest... all) {
    return Stream.of(all)
        .map(each ->
            new Source(
                each.origin().node(),
                THREE,
                false,
                each.ringInfo().filled(),
                BackupAge.of(each, List.of(all))))
        .toList();
  }

  private static BackupManifest inRun(long run, NodeId node, long millis) {
    BackupManifest single = manifest(node, millis, 1);
    return new BackupManifest(
        single.origin(),
        single.ringInfo(),
        millis,
        Optional.of(Instant.ofEpochMilli(run)),
        single.files());
  }

  private static BackupManifest manifest(NodeId node, long millis, long bytes) {
    return new BackupManifest(
        new BackupManifest.Origin(node, "0".repeat(16), 1, 1, false),
        new BackupManifest.RingInfo(1, 16, 0),
        millis,
        Optional.empty(),
        List.of(new BackupManifest.Entry("db/1.sst", bytes, "0".repeat(64))));
  }

  /** The nodes of all sources know that all replicas are filled. */
  private static BackupCoverage coverage(Ring ring, BucketCatalog catalog, List<Source> sources) {
    return BackupCoverage.of(
        ring,
        catalog,
        sources.stream()
            .map(each ->
                new Source(
                    each.node(), each.ring(), each.needsRepair(), filled(catalog), each.age()))
            .toList());
  }

  private static BackupCoverage coverage(BucketCatalog catalog, List<Source> sources) {
    return BackupCoverage.of(THREE, catalog, sources);
  }

  private static BackupCoverage coverage(BucketHistory history, List<Source> sources) {
    return BackupCoverage.of(THREE, history.catalog(), sources, history::createdMillis);
  }

  private static FilledReplicas filled(BucketCatalog catalog) {
    return FilledReplicas.of(catalog, RaisedReplicas.NONE);
  }

  private static Source knowing(NodeId node, FilledReplicas filled) {
    return new Source(node, THREE, false, filled, BackupAge.NEW);
  }

  private static BucketHistory history(PlacedEntry... changes) {
    BucketHistory history = new BucketHistory();
    history.add(List.of(changes), 1_000_000);
    return history;
  }

  private static PlacedEntry change(Scope scope, long millis, int replicas) {
    return PlacedEntry.of(
        scope,
        new BucketCatalog.Entry(HybridTime.ofMillis(millis), "ann", Map.of("n_val", replicas)));
  }

  private static Ring ring(String... members) {
    return Ring.of(RingVersion.first(Memberships.of(members), 16, 3));
  }

  private static Ring next(Ring ring, String... members) {
    return Ring.of(ring.version().next(ANN, 1, Memberships.of(members), ring.progress()));
  }

  private static Ring settled(Ring moving) {
    Ring ring = moving;
    for (int p = 0; p < moving.partitions(); p++)
      for (NodeId node : moving.gaining(p))
        ring = ring.with(ring.progress().with(p, node, TransferProgress.COMPLETE));
    return ring;
  }

  private static List<Source> backups(Ring ring, NodeId... nodes) {
    return Stream.of(nodes)
        .map(node -> new Source(node, ring, false, FilledReplicas.UNKNOWN, BackupAge.NEW))
        .toList();
  }

  private static Scope scope(String bucket) {
    return Scope.of(Bucket.of(bucket));
  }

  static BucketCatalog with(BucketCatalog catalog, Scope scope, int replicas) {
    return catalog.with(
        scope, catalog.changed(scope, Map.of("n_val", replicas), HybridTime.ofMillis(1), "ann"));
  }
}
