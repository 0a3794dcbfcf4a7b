package io.gramme.documents;

import java.util.List;

/**
 * {@code GET /admin/security/enrolled}: a node without a ring, and those that have enrolled there
 * since its start.
 *
 * @param replicas of a ring that it would create
 */
public record EnrolledNodes(List<Node> nodes, int replicas) {

  /** A node with its HTTP address. */
  public record Node(String id, String http) {}
}
