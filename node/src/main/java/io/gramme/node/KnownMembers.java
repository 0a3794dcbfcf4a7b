package io.gramme.node;

import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.core.model.NodeId;
import io.gramme.documents.NodeSelf;
import io.gramme.service.NodeView;
import java.util.HashMap;
import java.util.Map;

/**
 * The members of the ring that {@link NodeTls} accepts, from the current view of the node. Before
 * the node has read its ring, it accepts each node with a certificate.
 */
record KnownMembers(NodeView view) implements NodeTls.Membership {

  @Override
  public boolean isAccepted(NodeId node) {
    return view.ring()
        .map(ring ->
            ring.participants().contains(node) || view.state().addresses().of(node).isPresent())
        .orElse(true);
  }

  @Override
  public boolean isOfAnotherRing(NodeSelf node) {
    try {
      return view.state().identity().excludes(ProbeAnswer.ringOf(node));
    } catch (IllegalArgumentException e) {
      return true;
    }
  }

  @Override
  public Peers members() {
    Map<NodeId, Peers.Peer> members = new HashMap<>(view.peers().byId());
    view.ring().ifPresent(ring -> members.keySet().retainAll(ring.participants()));
    return new Peers(members);
  }
}
