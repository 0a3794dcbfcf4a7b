package io.gramme.service.overview;

import io.gramme.core.model.NodeId;
import io.gramme.documents.overview.MemberReport;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads the reports of other members. Thread-safe. */
public interface MemberClient {

  /**
   * Asks for {@link Overview#report}.
   *
   * @param hostPort the HTTP address of the member
   * @param asker the id of this node
   * @return completes within seconds and never fails; empty without a response
   */
  CompletionStage<Optional<MemberReport>> report(String hostPort, NodeId asker);
}
