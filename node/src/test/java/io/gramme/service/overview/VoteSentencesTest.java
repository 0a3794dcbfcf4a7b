package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.NewMembership;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.PlanProblem;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.documents.overview.StopVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The overview and the check before a stop state when consistent keys lack a majority, and why. */
class VoteSentencesTest {

  private static final String ENROLLING = "replicas_enrolling";
  private static final List<String> FIVE = List.of("ann", "bob", "cat", "dan", "eve");
  private static final List<Integer> ALL =
      IntStream.range(0, Overviews.PARTITIONS).boxed().toList();

  private final Overviews three = voting(Overviews.of("ann", "bob", "cat"));

  @Test
  void hasNoProblemWhenAllReplicasVote() {
    assertThat(three.document().problems()).isEmpty();
    assertThat(three.document().stopCheck().canStop()).isTrue();
    assertThat(missingVotes(three)).hasValue(0);
  }

  @Test
  void healthyRingOfAnySizeHasNoNewProblemInFormat6() {
    for (List<String> members : List.of(List.of("ann"), List.of("ann", "bob"), FIVE)) {
      ClusterOverview before = Overviews.of(members.toArray(String[]::new)).document();
      ClusterOverview after = inFormat6(members).document();
      assertThat(after.headline()).isEqualTo(before.headline());
      assertThat(after.problems()).isEqualTo(before.problems());
      assertThat(after.stopCheck()).isEqualTo(before.stopCheck());
    }
  }

  @Test
  void statesWhereConditionsLackMajority() {
    Overviews five = inFormat6(FIVE).down("eve");
    assertThat(five.headline()).doesNotContain("Conditional");
    assertThat(five.document().stopCheck().reasons())
        .contains("Without ann, conditional writes fail for some keys.");
    assertThat(five.down("dan").document().problems())
        .anyMatch(it -> it.toString().contains("Conditional writes and renewals fail in"));

    Overviews enrolling = inFormat6(FIVE.subList(0, 3)).withoutVote("bob", List.of(1)).down("cat");
    assertThat(enrolling.headline())
        .endsWith("Conditional writes and renewals fail in 1 partition.");
    assertThat(enrolling.document().problems())
        .noneMatch(it -> it.toString().contains("not affected"));
  }

  private static Overviews inFormat6(List<String> members) {
    Overviews overviews = Overviews.of(members.toArray(String[]::new));
    members.forEach(node -> overviews.withoutVote(node, List.of()));
    overviews.writesFormat6 = true;
    return overviews;
  }

  @Test
  void statesNothingAboutVotesBeforeAnyRequestNeedsThem() {
    Overviews ordinary = Overviews.of("ann", "bob", "cat");
    assertThat(ordinary.document().problems()).isEmpty();
    assertThat(missingVotes(ordinary)).isEmpty();
  }

  @Test
  void namesMemberThatEnrolsAndRejectsStopOfAnother() {
    three.withoutVote("bob", List.of(1, 2));
    Problem problem = three.problem(ENROLLING);
    assertThat(problem.severity()).isEqualTo(Severity.INFO);
    assertThat(problem.text()).isEqualTo("bob does not vote yet in 2 partitions.");
    assertThat(missingVotes(three)).hasValue(2);
    StopVerdict stop = three.document().stopCheck();
    assertThat(stop.acceptingFailures().canStop()).isFalse();
    assertThat(stop.reasons())
        .containsExactly(
            "Without ann, reads fail for some keys in bucket type names (consistent).",
            "Without ann, writes fail for some keys in bucket type names (consistent).",
            "bob does not vote yet in 2 partitions.");
  }

  @Test
  void memberWithoutVoteCanStop() {
    assertThat(three.withoutVote("ann", ALL).document().stopCheck().canStop()).isTrue();
  }

  @Test
  void namesMemberForWhichEnrolmentWaits() {
    three.withoutVote("bob", ALL).down("cat");
    assertThat(three.headline()).endsWith("All requests fail in bucket type names (consistent).");
    Problem problem = three.problem(ENROLLING);
    assertThat(problem.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(problem.effect())
        .startsWith("The enrolment waits for cat.")
        .contains("Reads fail for all keys in bucket type names (consistent).");
    assertThat(missingVotes(three)).hasValue(32);
  }

  @Test
  void warnsWhenEnrolmentWaitsForReplicaOfLargerBucket() {
    Overviews four = voting(Overviews.of("ann", "bob", "cat", "dan"));
    List<Integer> some =
        four.ring.votingPartitionsOf(new NodeId("bob")).stream()
            .filter(partition -> !four.ring.isPrimary(new NodeId("dan"), partition, 3))
            .toList();
    four.withoutVote("bob", some).down("dan");
    assertThat(four.problem(ENROLLING).severity()).isEqualTo(Severity.INFO);
    Problem problem = four.with(Scope.of(Bucket.of("wide")), Map.of("n_val", 4)).problem(ENROLLING);
    assertThat(problem.severity()).isEqualTo(Severity.WARNING);
    assertThat(problem.effect()).startsWith("The enrolment waits for dan.");
  }

  @Test
  void memberThatLacksTypeHasNoVote() {
    Overviews late = withType(Overviews.of("ann", "bob", "cat")).withoutVote("ann", List.of());
    assertThat(late.problem(ENROLLING).text())
        .isEqualTo("bob and cat do not vote yet in 16 partitions.");
    assertThat(late.problem(ENROLLING).severity()).isEqualTo(Severity.CRITICAL);
  }

  @Test
  void everyStopOfOneOfTwoMembersEndsMajority() {
    StopVerdict stop = voting(Overviews.of("ann", "bob")).document().stopCheck();
    assertThat(stop.canStop()).isFalse();
    assertThat(stop.acceptingFailures().canStop()).isTrue();
    assertThat(stop.warnings().get(0)).contains("needs three replicas to tolerate a stop");
  }

  @Test
  void pausedTransfersAffectClientsWhenNewReplicasAreTheMajority() {
    RingVersion first = three.ring.version();
    Ring pending =
        Ring.of(
            first.next(new NodeId("ann"), 1, members("ann", "dan", "eve"), three.ring.progress()));
    RingProgress progress = pending.progress();
    for (NodeId node : pending.gaining(0))
      progress = progress.with(0, node, TransferProgress.READY);
    Overviews joint = voting(new Overviews(pending.with(progress)));
    for (String node : List.of("dan", "eve"))
      joint.withoutVote(node, List.of(0)).reporting(node, "transfers", Map.of("paused", true));
    assertThat(joint.problem(ENROLLING).severity()).isEqualTo(Severity.CRITICAL);
    assertThat(joint.problem(ENROLLING).command()).endsWith("resume");
    assertThat(joint.document().toString()).doesNotContain("not affect");
  }

  @Test
  void namesRemovalOfMajority() {
    NodeId ann = new NodeId("ann");
    Set<NodeId> removed = Set.of(new NodeId("bob"), new NodeId("cat"));
    var membership = new NewMembership(members("ann", "dan", "eve"), removed, Map.of());
    RingVersion next = three.ring.version().next(ann, 1, membership, three.ring.progress());
    Problem problem = voting(new Overviews(Ring.of(next))).problem("majority_removed");
    assertThat(problem.effect()).startsWith("Reads fail for all keys in bucket type names");
  }

  @Test
  void planObjectsWhenMajorityOfRemainingMembersCanMissWrite() {
    Ring five = Ring.of(RingVersion.first(members("ann", "bob", "cat", "dan", "eve"), 16, 5));
    Overviews overviews = new Overviews(five);
    assertThat(risks(overviews, "ann", "bob", "cat")).contains("can return to older values");
    assertThat(risks(overviews, "ann", "bob", "cat", "dan")).isEmpty();
    assertThat(risks(three, "ann")).isEmpty();
  }

  private static String risks(Overviews overviews, String... remaining) {
    Ring now = overviews.ring;
    RingVersion target =
        now.version().next(new NodeId("ann"), 1, members(remaining), now.progress());
    return new BucketRisks(now, target, BucketQuorums.in(overviews.catalog))
        .problems().stream().map(PlanProblem::risk).collect(Collectors.joining());
  }

  private static List<Member> members(String... ids) {
    return Stream.of(ids).map(NodeId::new).map(Member::of).toList();
  }

  private static Overviews withType(Overviews overviews) {
    return overviews.with(Scope.ofType("names"), BucketProperties.ownOfConsistent(3));
  }

  private static Overviews voting(Overviews overviews) {
    for (NodeId node : overviews.ring.participants())
      overviews.withoutVote(node.value(), List.of());
    return withType(overviews);
  }

  private static Optional<Integer> missingVotes(Overviews overviews) {
    return overviews.document().ring().orElseThrow().missingVotes();
  }
}
