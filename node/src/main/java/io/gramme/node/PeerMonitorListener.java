package io.gramme.node;

import io.gramme.cluster.liveness.PeerMonitor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.RingGossip;
import io.gramme.core.model.NodeId;
import io.gramme.service.NodeView;
import java.util.Set;
import java.util.SortedMap;
import org.apache.pekko.actor.typed.ActorRef;

/** Passes the reports of the {@link PeerMonitor} on to the rest of the node. */
record PeerMonitorListener(
    NodeView view,
    FormatSwitch format,
    ActorRef<NodeGuardian.Command> guardian,
    ActorRef<RingGossip.Command> gossip,
    Runnable restart)
    implements PeerMonitor.Listener {

  @Override
  public void peersChanged(Peers peers, Set<NodeId> withheld) {
    guardian.tell(new NodeGuardian.PeersPublished(peers, withheld));
  }

  @Override
  public void ownAnswerChanged(ProbeAnswer answer) {
    view.publishSelf(answer);
  }

  @Override
  public void answersChanged(SortedMap<NodeId, ProbeAnswer> answers) {
    view.publishProbeAnswers(answers);
    // Before the node is ready, so that no condition of a new ring is weak.
    format.check();
    gossip.tell(new RingGossip.PeersAnswered(answers.values()));
  }

  @Override
  public void nodeIsReady() {
    view.publishSettled();
  }

  @Override
  public void restartActorSystem() {
    restart.run();
  }
}
