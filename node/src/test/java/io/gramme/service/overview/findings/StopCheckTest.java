package io.gramme.service.overview.findings;

import static io.gramme.service.overview.findings.Clusters.ONE_DOWN;
import static io.gramme.service.overview.findings.Clusters.TWO_DOWN;
import static io.gramme.service.overview.findings.Clusters.WHOLE;
import static io.gramme.service.overview.findings.Clusters.cluster;
import static io.gramme.service.overview.findings.Clusters.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberReport;
import io.gramme.service.overview.findings.MemberState.Condition;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopCheckTest {

  private static final MemberState ANN = member("ann", Condition.UP);
  private static final MemberState BOB = member("bob", Condition.UP);

  private static StopCheck check(ClusterState cluster, RingHealth without) {
    return new StopCheck(cluster, "ann", true, without.failing(), FailingRequests.NONE, false);
  }

  @Test
  void memberCanStopWhileOthersHaveQuorum() {
    StopCheck check = check(cluster(WHOLE, ANN, BOB), ONE_DOWN);
    assertThat(check.verdict().canStop()).isTrue();
    assertThat(check.warnings()).isEmpty();
  }

  @Test
  void memberMustRunForQuorum() {
    assertThat(check(cluster(ONE_DOWN, ANN, BOB), TWO_DOWN).verdict().reasons())
        .containsExactly(
            "Without ann, reads fail for all keys in all buckets.",
            "Without ann, writes fail for all keys in all buckets.");
  }

  @Test
  void publicReasonsNameMembersButNoBuckets() {
    MemberState down = member("cat", Condition.UNREACHABLE);
    assertThat(check(cluster(ONE_DOWN, ANN, BOB, down), TWO_DOWN).publicReasons())
        .containsExactly(
            "cat is unreachable.",
            "Without ann, requests fail. The command upgrade-check names them.");
  }

  @Test
  void publicReasonsAcceptFailuresOfEveryStop() {
    FailingRequests always = TWO_DOWN.failing();
    assertThat(
            new StopCheck(cluster(WHOLE, ANN), "ann", true, always, always, false).publicReasons())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"overload, 0", "timeout, 0", "quorum, 1", "disk, 1"})
  void publicReasonsLeaveOutAnOverload(String cause, int reasons) {
    var failures = Map.of("failed", 50, "requests", 100, "cause", cause);
    StopCheck check =
        check(cluster(WHOLE, ANN, member("bob", Map.of("failures", failures))), ONE_DOWN);
    assertThat(check.publicReasons()).hasSize(reasons);
    assertThat(check.verdict().reasons()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"true, UP, 0", "false, UP, 1", "true, NOT_READY, 1"})
  void publicReasonsLeaveOutTransientHints(boolean isTransient, Condition target, int reasons) {
    var hints = Map.of("targets", Map.of("cat", Map.of("hints", 7, "transient", isTransient)));
    MemberState cat = member("cat", target, 7, Map.of());
    StopCheck check =
        check(cluster(WHOLE, ANN, member("bob", Map.of("hints", hints)), cat), ONE_DOWN);
    assertThat(check.publicReasons()).hasSize(reasons);
    assertThat(check.verdict().reasons()).containsExactly("7 hints wait for cat.");
  }

  @Test
  void waitsForTransfers() {
    StopCheck moving =
        new StopCheck(
            cluster(WHOLE, ANN, BOB),
            "ann",
            false,
            FailingRequests.NONE,
            FailingRequests.NONE,
            false);
    assertThat(moving.verdict().reasons()).containsExactly("Transfers are in progress.");
  }

  @Test
  void waitsForMemberThatHasNotCountedItsHints() {
    MemberState counting = member("bob", Map.of("hints", Map.of("counting", true)));
    assertThat(check(cluster(WHOLE, ANN, counting), ONE_DOWN).verdict().reasons())
        .containsExactly("bob still counts its hints. Repeat this check.");
  }

  @Test
  void waitsForRepairs() {
    Map<String, Object> report =
        Map.of("hints", Map.of("pending_ranges", 1), "unverified", Map.of("partitions", 2));
    assertThat(check(cluster(WHOLE, ANN, member("bob", report)), ONE_DOWN).verdict().reasons())
        .containsExactly(
            "bob has 1 partition to repair with other members.",
            "bob has 2 unverified partitions.");
  }

  @Test
  void waitsForBuildsOfOtherMembers() {
    Map<String, Object> report =
        Map.of("figures", Map.of("index_build", Map.of("partitions", 8, "partitions_left", 1)));
    assertThat(
            check(cluster(WHOLE, member("ann", report), member("bob", report)), ONE_DOWN)
                .verdict()
                .reasons())
        .containsExactly("bob still builds its indexes, so queries cannot use it.");
  }

  @Test
  void waitsForHints() {
    MemberState back = member("bob", Condition.UP, 12, Map.of());
    assertThat(check(cluster(WHOLE, ANN, back), ONE_DOWN).verdict().reasons())
        .containsExactly("12 hints wait for bob.");
  }

  @Test
  void waitsForReportsOfAllMembers() {
    MemberState late =
        new MemberState(
            "bob",
            "bob:1",
            100,
            Condition.UP,
            0,
            "0.1.0",
            0,
            MemberReport.NONE,
            Installation.DEFAULT,
            "");
    assertThat(check(cluster(WHOLE, ANN, late), ONE_DOWN).verdict().reasons())
        .containsExactly("bob has not reported its state in time. Repeat this check.");
  }
}
