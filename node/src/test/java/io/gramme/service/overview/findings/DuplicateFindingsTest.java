package io.gramme.service.overview.findings;

import static io.gramme.service.overview.findings.Clusters.WHOLE;
import static io.gramme.service.overview.findings.Clusters.cluster;
import static io.gramme.service.overview.findings.Clusters.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.documents.overview.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DuplicateFindingsTest {

  @Test
  void namesProcessOnceWhenSeveralMembersHaveRejectedIt() {
    Map<String, Object> report =
        Map.of("rejected", List.of(Map.of("id", "bob", "http", "h9:8098")));
    ClusterState cluster =
        cluster(WHOLE, member("ann", report), member("bob", Map.of()), member("cat", report));

    assertThat(new Findings(cluster).problems())
        .extracting(Problem::text)
        .containsExactly("A second process with the id bob runs at h9:8098.");
  }
}
