package io.gramme.api.access;

import io.gramme.cluster.access.NodeLevel;
import io.gramme.service.security.Access;

/**
 * Decides which requests need a proof while a node does not have the levels and users of a ring.
 * The proof is the certificate of a node, or the secret in the data directory. An address is none.
 *
 * @param status what the node has of the levels and users
 * @param nodes the level of the nodes; {@code OFF} without a certificate
 */
record ClosedNode(Access.Status status, NodeLevel nodes) {

  boolean requiresProof(Attempt attempt) {
    return switch (status) {
      case KNOWN -> false;
      case NO_RING -> mayBeProtected() && attempt.kind() == Attempt.Kind.CHANGE;
      case UNKNOWN -> !(attempt.needs().isForNodes() && mayLackCertificate(attempt));
    };
  }

  /** The ring can arrive before a change runs. Only a ring with certificates has protection. */
  private boolean mayBeProtected() {
    return nodes != NodeLevel.OFF;
  }

  /** Whether a peer can have no proof. At {@code accept}, this node needs only its probes. */
  private boolean mayLackCertificate(Attempt attempt) {
    return nodes == NodeLevel.OFF
        || nodes == NodeLevel.ACCEPT && attempt.kind() == Attempt.Kind.PROBE;
  }
}
