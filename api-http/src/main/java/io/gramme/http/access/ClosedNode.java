package io.gramme.http.access;

import io.gramme.access.NodeLevel;
import io.gramme.http.exchange.Request;
import io.gramme.service.security.Access;
import java.util.Set;

/**
 * Decides which requests need a proof while a node does not have the levels and users of a ring.
 * The proof is the certificate of a node, or the secret in the data directory. An address is none.
 *
 * @param status what the node has of the levels and users
 * @param nodes the level of the nodes; {@code OFF} without a certificate
 */
record ClosedNode(Access.Status status, NodeLevel nodes) {

  /** The commands that give a node its ring. A node with a ring rejects them itself. */
  private static final Set<String> FIRST_COMMANDS =
      Set.of("/admin/ring/create", "/admin/ring/found", "/admin/ring/join");

  boolean requiresProof(Request head, Requirement needs) {
    return switch (status) {
      case KNOWN -> false;
      case NO_RING -> mayBeProtected() && isChange(head);
      case UNKNOWN -> !(needs.isForNodes() && mayLackCertificate(head));
    };
  }

  /** The ring can arrive before a change runs. Only a ring with certificates has protection. */
  private boolean mayBeProtected() {
    return nodes != NodeLevel.OFF;
  }

  private static boolean isChange(Request head) {
    return !RoutePermissions.isRead(head) && !FIRST_COMMANDS.contains(RoutePermissions.name(head));
  }

  /** Whether a peer can have no proof. At {@code accept}, this node needs only its probes. */
  private boolean mayLackCertificate(Request head) {
    return nodes == NodeLevel.OFF
        || nodes == NodeLevel.ACCEPT
            && head.isRead()
            && RoutePermissions.name(head).equals("/internal/self");
  }
}
