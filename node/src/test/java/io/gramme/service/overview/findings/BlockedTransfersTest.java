package io.gramme.service.overview.findings;

import static io.gramme.service.overview.findings.Clusters.NOW;
import static io.gramme.service.overview.findings.Clusters.ONE_DOWN;
import static io.gramme.service.overview.findings.Clusters.TWO_DOWN;
import static io.gramme.service.overview.findings.Clusters.awaiting;
import static io.gramme.service.overview.findings.Clusters.cluster;
import static io.gramme.service.overview.findings.Clusters.leaving;
import static io.gramme.service.overview.findings.Clusters.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.documents.overview.Problem;
import io.gramme.service.overview.findings.ClusterState.Staged;
import io.gramme.service.overview.findings.MemberState.Condition;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockedTransfersTest {

  private static final MemberState ANN = member("ann", Condition.UP);
  private static final MemberState BOB = member("bob", Condition.UP);
  private static final MemberState BOB_DOWN = member("bob", Condition.UNREACHABLE);
  private static final MemberState CAT_LEAVING_DOWN = leaving("cat", Condition.UNREACHABLE);

  @Test
  void namesRemovalOfLeavingMemberThatIsUnreachable() {
    ClusterState cluster = cluster(awaiting(ONE_DOWN, "ann", "cat"), ANN, BOB, CAT_LEAVING_DOWN);
    Problem problem = found(cluster, "transfers_blocked").get(0);
    assertThat(problem.text()).isEqualTo("Transfers wait for cat.");
    assertThat(problem.command())
        .isEqualTo("scripts/gramme force-remove cat && scripts/gramme commit --force");
    assertThat(found(cluster, "member_unreachable").get(0).advice())
        .contains("force-remove")
        .doesNotContain("replace");
  }

  @Test
  void findsNothingWhenNoTransferNeedsUnreachableMember() {
    ClusterState cluster = cluster(awaiting(ONE_DOWN, "ann", "bob"), ANN, BOB, CAT_LEAVING_DOWN);
    assertThat(found(cluster, "transfers_blocked")).isEmpty();
  }

  @Test
  void namesPlanInsteadOfCommitWhenKeysHaveNoQuorum() {
    assertThat(command(cluster(awaiting(TWO_DOWN, "bob", "cat"), ANN, BOB_DOWN, CAT_LEAVING_DOWN)))
        .isEqualTo(
            "scripts/gramme force-remove bob && scripts/gramme force-remove cat"
                + " && scripts/gramme plan");
  }

  @Test
  void namesPlanInsteadOfCommitWhenOtherChangesAreStaged() {
    Staged staged = new Staged(List.of("bob leaves"), NOW);
    assertThat(
            command(
                cluster(awaiting(ONE_DOWN, "cat"), List.of(), staged, ANN, BOB, CAT_LEAVING_DOWN)))
        .endsWith("scripts/gramme plan");
  }

  @Test
  void namesReplacementWhenLastOwnerIsUnreachable() {
    MemberState old = leaving("ann", Condition.LEAVING);
    assertThat(command(cluster(awaiting(ONE_DOWN, "ann", "bob"), old, BOB_DOWN)))
        .startsWith("scripts/gramme replace bob HOST:PORT");
  }

  private static String command(ClusterState cluster) {
    return found(cluster, "transfers_blocked").get(0).command();
  }

  private static List<Problem> found(ClusterState cluster, String kind) {
    return new Findings(cluster).problems().stream().filter(it -> it.kind().equals(kind)).toList();
  }
}
