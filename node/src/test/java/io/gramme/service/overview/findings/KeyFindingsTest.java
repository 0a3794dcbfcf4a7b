package io.gramme.service.overview.findings;

import static io.gramme.service.overview.findings.Clusters.WHOLE;
import static io.gramme.service.overview.findings.Clusters.cluster;
import static io.gramme.service.overview.findings.Clusters.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.documents.overview.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyFindingsTest {

  @Test
  void namesKeyOnceWithItsRepairWhenSeveralMembersFailAtIt() {
    ClusterState cluster =
        cluster(
            WHOLE,
            member("ann", failing("repair")),
            member("bob", Map.of()),
            member("cat", failing("hints")));

    List<Problem> problems = new Findings(cluster).problems();

    assertThat(problems)
        .extracting(Problem::text)
        .containsExactly(
            "Background work (hints and repair) fails again and again at the key carts/a%2F1 of"
                + " the type siblings.");
    assertThat(problems.get(0).members()).containsExactly("ann", "bob", "cat");
    assertThat(problems.get(0).command()).endsWith("--encoded -- carts/a%2F1");
  }

  @Test
  void blamesNoKeyWhileMemberStoresNothingOrIsAway() {
    for (MemberState bob :
        List.of(
            member("bob", Map.of("disk", Map.of("free_bytes", 1, "min_free_bytes", 2))),
            member("bob", Map.of("write_fault", Map.of("kind", "stalled"))),
            member("bob", MemberState.Condition.NOT_RESPONDING))) {
      assertThat(new Findings(cluster(WHOLE, member("ann", failing("repair")), bob)).problems())
          .extracting(Problem::kind)
          .isNotEmpty()
          .doesNotContain("key_failing");
    }
  }

  private static Map<String, Object> failing(String work) {
    return Map.of(
        "failing_keys",
        List.of(Map.of("type", "siblings", "path", "carts/a%2F1", "work", work, "node", "bob")));
  }
}
