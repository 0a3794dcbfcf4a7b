package io.gramme.service.overview;

import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.MemberReport;
import io.gramme.service.status.Admin;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The state of all members for operators. Thread-safe. */
public interface Overview {

  /** The report of this node for other members. It answers immediately from memory. */
  MemberReport report();

  /**
   * The state of the cluster, from the reports of all members, with its problems in sentences. It
   * completes within a second, also if members do not respond, and never fails. Concurrent requests
   * share one round of requests, and its result serves for another second.
   */
  CompletionStage<ClusterOverview> cluster();

  /**
   * The readiness of this node, with the reasons why it has not caught up since its start. Once it
   * has, it has no such reasons again, but a node that leaves is not ready. The stage completes as
   * that of {@link #cluster} does.
   */
  CompletionStage<Admin.Readiness> settled();

  /**
   * The reasons against a stop of this node now; empty if there are none. It accepts the failures
   * that every stop causes. No reason names a bucket. The stage completes as that of {@link
   * #cluster} does.
   */
  CompletionStage<List<String>> reasonsAgainstStop();
}
