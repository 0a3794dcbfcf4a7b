package io.gramme.http.probe;

import io.gramme.core.model.NodeId;
import io.gramme.documents.NodeSelf;
import io.gramme.http.OperatorPort;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one warning for each peer whose version does not support the operator port. Thread-safe.
 *
 * @param operators the operator port of this node
 * @param older the peers whose last response had no operator port
 */
public record PeerVersions(OperatorPort operators, Set<NodeId> older) {

  private static final Logger LOG = LoggerFactory.getLogger(PeerVersions.class);

  public PeerVersions(OperatorPort operators) {
    this(operators, ConcurrentHashMap.newKeySet());
  }

  /** Examines the response of a peer. */
  void check(NodeId peer, NodeSelf self) {
    if (self.operatorPort().isPresent()) {
      older.remove(peer);
    } else if (operators.isOpen() && older.add(peer)) {
      LOG.warn(
          "Node {} has an earlier version and does not know the operator port {}"
              + " (gramme.operators.port). It cannot exchange the ring with this node over HTTP."
              + " Upgrade all nodes before you set the port.",
          peer,
          operators.port());
    }
  }
}
