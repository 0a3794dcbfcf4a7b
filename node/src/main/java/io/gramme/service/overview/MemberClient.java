package io.gramme.service.overview;

import io.gramme.model.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads the reports of other members. Thread-safe. */
public interface MemberClient {

  /**
   * Asks for {@link Overview#report}.
   *
   * @param hostPort the HTTP address of the member
   * @param asker the id of this node
   * @return completes within seconds and never fails; empty without a response, and an empty report
   *     if the member has an earlier version
   */
  CompletionStage<Optional<Map<String, Object>>> report(String hostPort, NodeId asker);
}
