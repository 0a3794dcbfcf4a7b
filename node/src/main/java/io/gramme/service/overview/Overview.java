package io.gramme.service.overview;

import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** The state of all members for operators, as JSON trees. Thread-safe. */
public interface Overview {

  /** The report of this node for other members. It answers immediately from memory. */
  SortedMap<String, Object> report();

  /**
   * The state of the cluster, from the reports of all members, with its problems in sentences. It
   * completes within a second, also if members do not respond, and never fails. Concurrent requests
   * share one round of requests, and its result serves for another second.
   */
  CompletionStage<SortedMap<String, Object>> cluster();
}
