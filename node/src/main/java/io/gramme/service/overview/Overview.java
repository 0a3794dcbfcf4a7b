package io.gramme.service.overview;

import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.MemberReport;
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
}
