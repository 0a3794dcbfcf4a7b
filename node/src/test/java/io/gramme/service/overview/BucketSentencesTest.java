package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.NewMembership;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.PlanProblem;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.documents.overview.RaisedBucket;
import io.gramme.documents.overview.StopVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The overview, the check before a stop and the plan name the buckets whose requests fail. */
class BucketSentencesTest {

  private static final NodeId CAT = new NodeId("cat");

  private final Overviews three = Overviews.of("ann", "bob", "cat");

  private static Scope bucket(String name) {
    return Scope.of(Bucket.of(name));
  }

  @Test
  void namesBucketThatWritesToAllReplicas() {
    three.with(bucket("orders"), Map.of("w", 3)).down("cat");
    assertThat(three.headline())
        .isEqualTo("2 of 3 members are up. All writes fail in bucket orders (w 3).");
    Problem problem = three.problem("member_unreachable");
    assertThat(problem.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(problem.effect())
        .startsWith(
            "Writes fail for all keys in bucket orders (w 3). All other reads and writes have their quorum.");
  }

  @Test
  void givesAllClearWhenFallbackCompletesQuorum() {
    Overviews four = Overviews.of("ann", "bob", "cat", "dan");
    four.with(bucket("orders"), Map.of("w", 3)).down("cat");
    assertThat(four.headline()).endsWith("All keys can be read and written.");
    assertThat(four.problem("member_unreachable").effect()).startsWith("Clients are not affected");
  }

  @Test
  void namesBucketsWithOneReplica() {
    three.with(bucket("cache"), Map.of("n_val", 1));
    assertThat(three.headline())
        .endsWith("Every key has 3 replicas, except in bucket cache (n_val 1).");
    assertThat(three.down("cat").problem("member_unreachable").effect())
        .startsWith(
            "Reads fail for some keys in bucket cache (n_val 1). Listings are incomplete in bucket cache (n_val 1).");
  }

  @Test
  void namesBucketsWhoseReplicasRoseWhileTheirKeysAreUnavailable() {
    Overviews five = Overviews.of("ann", "bob", "cat", "dan", "eve").down("dan").down("eve");
    five.with(bucket("cache"), Map.of("n_val", 1)).raising(bucket("cache"), 3, "bob");
    five.with(bucket("pairs"), Map.of("n_val", 2, "r", 1)).raising(bucket("pairs"), 3, "cat");
    String names =
        " in bucket cache (1 replica known to be filled) and bucket pairs (2 replicas known to be filled).";
    assertThat(five.document().problems().get(0).effect())
        .contains("Reads can fail for some keys" + names)
        .contains("Listings are incomplete" + names);
    assertThat(five.problem("replicas_unfilled").severity()).isEqualTo(Severity.CRITICAL);
  }

  @Test
  void namesRaisedBucketWithOneOfThreeFormerReplicas() {
    Overviews five = Overviews.of("ann", "bob", "cat", "dan", "eve").down("dan").down("eve");
    five.raising(bucket("wide"), 5, "bob");
    assertThat(five.document().problems().get(0).effect())
        .contains("Reads can fail for some keys in bucket wide (3 replicas known to be filled).");
  }

  @Test
  void headlineNamesRaisedTypeOnce() {
    Scope logs = Scope.ofType("logs");
    three.with(logs, Map.of("n_val", 1)).raising(logs, 2, "bob");
    assertThat(three.headline()).containsOnlyOnce("bucket type logs");
    assertThat(three.down("cat").headline()).containsOnlyOnce("bucket type logs");
  }

  @Test
  void formerReplicaMustNotStopBeforeNewOnesAreFilled() {
    three.with(bucket("cache"), Map.of("n_val", 1)).raising(bucket("cache"), 3, "bob");
    assertThat(three.headline())
        .endsWith("3 replicas, except in bucket cache (1 replica known to be filled).");
    assertThat(three.problem("replicas_unfilled").severity()).isEqualTo(Severity.INFO);
    StopVerdict check = three.document().stopCheck();
    assertThat(check.reasons()).isNotEmpty().allMatch(it -> it.contains("bucket cache"));
    assertThat(check.canStopWithFailures()).isFalse();
    three.reporting("bob", "raised_buckets", List.of());
    assertThat(three.document().stopCheck().canStop()).isTrue();
  }

  @Test
  void riseAboveThreeReplicasAllowsStop() {
    three.raising(bucket("carts"), 4, "bob").with(bucket("carts"), Map.of("r", 2, "w", 2, "dw", 2));
    assertThat(three.headline()).isEqualTo("All 3 members are up. Every key has 3 replicas.");
    assertThat(three.document().stopCheck().canStop()).isTrue();
  }

  @Test
  void namesTypeForBucketsThatInheritItsQuorums() {
    three.with(Scope.ofType("safe"), Map.of("pr", "all"));
    three.with(Scope.of(new Bucket("safe", Bucket.of("a").name())), Map.of("allow_mult", false));
    assertThat(three.down("cat").headline()).endsWith("fail in bucket type safe (pr all).");
  }

  @Test
  void namesNoSyncedWritesWhenOldReplicaOfMovingPartitionIsFull() {
    RingVersion first = Overviews.of("ann", "bob", "cat", "dan").ring.version();
    NodeId eve = new NodeId("eve");
    List<Member> next = new ArrayList<>(first.members());
    next.set(2, Member.of(eve));
    Ring ring = Ring.of(first.next(eve, 1, next, RingProgress.none(first.id())));
    RingProgress progress = ring.progress();
    for (int partition = 0; partition < ring.partitions(); partition += 2)
      for (NodeId node : ring.receivers(partition))
        progress = progress.with(partition, node, TransferProgress.READY);
    Overviews moving = new Overviews(ring.with(progress));
    moving.with(bucket("logs"), Map.of("n_val", 5, "w", 1, "dw", 1, "sync_on_write", "one"));
    assertThat(moving.withFullDisk("cat").headline()).doesNotContain("bucket logs");
  }

  @Test
  void namesAtMostFiveBuckets() {
    for (int i = 1; i <= 7; i++) three.with(bucket("b" + i), Map.of("w", 3));
    assertThat(three.down("cat").headline()).endsWith("bucket b5 (w 3) and 2 others.");
  }

  @Test
  void findsQuorumAboveNumberOfMembers() {
    Problem problem =
        Overviews.of("ann", "bob")
            .with(bucket("orders"), Map.of("w", 3))
            .problem("quorum_too_high");
    assertThat(problem.effect()).isEqualTo("Writes fail for all keys in bucket orders (w 3).");
  }

  @Test
  void unverifiedReplicaIsProblemAtOnceWhenReadsNeedIt() {
    three.withUnverified("bob", List.of(7));
    assertThat(three.document().problems()).isEmpty();
    assertThat(three.down("cat").headline()).endsWith("Requests for some keys can fail.");
    assertThat(three.problem("partitions_unverified").effect())
        .contains("Reads can fail for some keys in all buckets.");
  }

  @Test
  void findsFailuresThatOnlyClientsOfAnotherMemberHave() {
    three.reporting("bob", "unreachable", List.of("cat"));
    assertThat(three.problem("members_disconnected").severity()).isEqualTo(Severity.INFO);
    Problem problem = three.with(bucket("orders"), Map.of("w", 3)).problem("members_disconnected");
    assertThat(problem.text()).isEqualTo("bob does not reach cat.");
    assertThat(problem.effect()).contains("Writes fail for all keys in bucket orders (w 3).");
  }

  @Test
  void givesNoAllClearWhileDiskRejectsWrites() {
    Overviews four = Overviews.of("ann", "bob", "cat", "dan").down("cat").withFullDisk("bob");
    assertThat(four.document().toString())
        .doesNotContain("not affected", "can be read and written");
  }

  @Test
  void reportsLostDiskOnlyWhenKeysHaveOneReplica() {
    three.reporting("bob", "lost_data_millis", 1);
    assertThat(three.document().problems()).isEmpty();
    three.with(bucket("cache"), Map.of("n_val", 1));
    assertThat(three.problem("keys_lost").severity()).isEqualTo(Severity.WARNING);
    assertThat(three.problem("keys_lost").effect()).contains("bucket cache (n_val 1)");
    assertThat(three.document().toString())
        .contains(
            "an older disk", "export --from-backup", "--overwrite", "keys that have returned");
    three.reporting("bob", "had_empty_disk", true);
    assertThat(three.problem("keys_lost").toString())
        .contains("an empty disk", "--add-missing")
        .doesNotContain("older", "have returned");
  }

  @Test
  void reportsKeysWithTwoReplicasWhenTwoMembersHaveLostData() {
    three.with(bucket("cache"), Map.of("n_val", 2)).reporting("bob", "lost_data_millis", 1);
    assertThat(three.document().problems()).isEmpty();
    three.reporting("cat", "lost_data_millis", 1);
    assertThat(three.document().toString()).contains("at once may be lost, in bucket cache");
  }

  @Test
  void reportsAllBucketsWhenAllPrimariesOfAPartitionWereEmptyAtOnce() {
    Overviews four = Overviews.of("ann", "bob", "cat", "dan");
    refill(four, "ann", 1, 5);
    refill(four, "bob", 2, 4);
    assertThat(four.document().problems()).isEmpty();
    refill(four, "cat", 3, 6);
    assertThat(four.document().problems())
        .hasSize(3)
        .allSatisfy(
            it -> assertThat(it.effect()).contains("lost, in buckets with default quorums"));
  }

  @Test
  void reportsNoLossWhenDisksWereReplacedOneAfterAnother() {
    refill(three, "ann", 1, 2);
    refill(three, "bob", 3, 6);
    refill(three, "cat", 4, 5);
    assertThat(three.document().problems()).isEmpty();
  }

  private static void refill(Overviews ring, String member, long fromMillis, long untilMillis) {
    ring.reporting(member, "lost_data_millis", fromMillis)
        .reporting(member, "refilled_millis", untilMillis);
  }

  @Test
  void warnsOfOutdatedDataThatAMemberHasKept() {
    three.reporting("bob", "kept_outdated_millis", 1);
    assertThat(three.problem("outdated_data_kept").severity()).isEqualTo(Severity.WARNING);
  }

  @Test
  void damageStaysWarningWhenKeysHaveOneReplica() {
    three.with(bucket("cache"), Map.of("n_val", 1)).reporting("bob", "damage_millis", 1);
    assertThat(three.problem("data_damaged").severity()).isEqualTo(Severity.WARNING);
    assertThat(three.problem("data_damaged").effect()).contains("bucket cache (n_val 1)");
  }

  @Test
  void propertyWithoutEffectIsOnlyInformation() {
    three.with(bucket("carts"), Map.of("nval", 1));
    assertThat(three.headline()).isEqualTo("All 3 members are up. Every key has 3 replicas.");
    Problem problem = three.problem("properties_without_effect");
    assertThat(problem.severity()).isEqualTo(Severity.INFO);
    assertThat(problem.effect()).contains("bucket carts", "nval", "n_val");
  }

  @Test
  void stopNeedsConsentWhenBucketAlwaysNeedsMember() {
    StopVerdict check = three.with(bucket("orders"), Map.of("w", 3)).document().stopCheck();
    assertThat(check.canStop()).isFalse();
    assertThat(check.canStopWithFailures()).isTrue();
    assertThat(check.reasons())
        .containsExactly("Without ann, writes fail for all keys in bucket orders (w 3).");
    assertThat(three.down("cat").document().stopCheck().canStopWithFailures()).isFalse();
  }

  @Test
  void planNamesQuorumThatRemainingMembersCannotReach() {
    assertThat(risksWithoutCat(Set.of())).isEmpty();
    three.with(bucket("orders"), Map.of("w", 3)).with(bucket("cache"), Map.of("n_val", 1));
    assertThat(risksWithoutCat(Set.of()))
        .containsExactly(
            "after this change, writes fail for all keys in bucket orders (w 3): lower the quorums first");
  }

  @Test
  void planNamesBucketThatLosesKeysWithRemovedMember() {
    three.with(bucket("cache"), Map.of("n_val", 1)).with(bucket("pairs"), Map.of("n_val", 2));
    assertThat(risksWithoutCat(Set.of(CAT)))
        .containsExactly(
            "all replicas of some keys would be lost in bucket cache (n_val 1): bring back the node or its disk");
  }

  @Test
  void planNamesBucketWhoseNewReplicasLackKeysOfRemovedMember() {
    assertThat(risksWithoutCat(Set.of(CAT), new RaisedBucket("bucket cache", 1)))
        .singleElement()
        .asString()
        .contains("would be lost in bucket cache (1 replica known to be filled)");
  }

  private List<String> risksWithoutCat(Set<NodeId> removed, RaisedBucket... raised) {
    RingVersion now = three.ring.version();
    List<Member> others = now.members().stream().filter(each -> !each.id().equals(CAT)).toList();
    RingVersion target =
        now.next(CAT, 1, new NewMembership(others, removed, Map.of()), three.ring.progress());
    return new BucketRisks(
            three.ring, target, BucketQuorums.in(three.catalog).whileFilling(List.of(raised)))
        .problems().stream().map(PlanProblem::message).toList();
  }
}
