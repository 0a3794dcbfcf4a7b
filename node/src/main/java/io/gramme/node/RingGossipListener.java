package io.gramme.node;

import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.ringstate.RingGossip;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.service.NodeView;
import org.apache.pekko.actor.typed.ActorRef;

/** Passes the reports of {@link RingGossip} on to the rest of the node. */
record RingGossipListener(
    NodeView view,
    ActorRef<NodeGuardian.Command> guardian,
    ComparedDisk disk,
    VotingGate votingGate)
    implements RingGossip.Listener {

  @Override
  public void endpointsChanged(PeerEndpoints endpoints) {
    guardian.tell(new NodeGuardian.EndpointsPublished(endpoints));
  }

  @Override
  public void statusChanged(MembershipStatus status) {
    view.publishMembershipStatus(status);
  }

  @Override
  public void accepted(IntroductionReply reply) {
    disk.checkStart(reply.earlierStart(), reply.syncMark());
    votingGate.onStartChecked(reply.from());
  }

  @Override
  public void exceedStart(long knownStart) {
    disk.exceedStart(knownStart);
  }
}
