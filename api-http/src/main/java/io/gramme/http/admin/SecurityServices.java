package io.gramme.http.admin;

import io.gramme.documents.NodeSelf;
import io.gramme.service.security.Access;
import io.gramme.service.security.NodeLevels;
import io.gramme.service.security.RingKeyAdmin;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The services for the protection of the ring.
 *
 * @param access the users, their grants, and the levels
 * @param nodes the steps of the level of the nodes
 * @param keys tokens and rotations
 * @param members the client for other members
 */
public record SecurityServices(
    Access access, NodeLevels nodes, RingKeyAdmin keys, MemberClient members) {

  /** Reads how other members describe themselves. */
  public interface MemberClient {

    /**
     * Sends {@code GET /internal/self}.
     *
     * @param hostPort the HTTP address of the member
     * @return completes within seconds and never fails; empty if the member does not respond
     */
    CompletionStage<Optional<NodeSelf>> self(String hostPort);
  }
}
