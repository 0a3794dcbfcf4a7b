package io.gramme.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.documents.Documents;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.MemberReport;
import io.gramme.service.overview.Overview;
import io.gramme.service.status.Admin;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A cluster whose overview has only a headline. */
final class FixedOverview implements Overview {

  @Override
  public MemberReport report() {
    return MemberReport.NONE;
  }

  @Override
  public CompletionStage<ClusterOverview> cluster() {
    JsonNode fields = Documents.tree(Map.of("headline", "The only member is up."));
    return CompletableFuture.completedStage(Documents.read(fields, ClusterOverview.class));
  }

  @Override
  public CompletionStage<Admin.Readiness> settled() {
    return CompletableFuture.completedStage(new Admin.Readiness(List.of(), List.of()));
  }

  @Override
  public CompletionStage<List<String>> reasonsAgainstStop() {
    return CompletableFuture.completedStage(List.of());
  }
}
