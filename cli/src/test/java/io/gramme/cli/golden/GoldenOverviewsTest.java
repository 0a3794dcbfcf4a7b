package io.gramme.cli.golden;

import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.MemberReport;
import org.junit.jupiter.api.Test;

class GoldenOverviewsTest {

  @Test
  void recordsKeepEachFieldOfOverviewsAndReports() {
    GoldenFile.all("admin-overview").forEach(file -> file.assertKeptBy(ClusterOverview.class));
    GoldenFile.all("internal-overview").forEach(file -> file.assertKeptBy(MemberReport.class));
  }
}
