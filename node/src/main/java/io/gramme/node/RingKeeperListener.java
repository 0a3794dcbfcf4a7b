package io.gramme.node;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingKeeper;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.ring.Ring;
import io.gramme.service.NodeReports;
import io.gramme.storage.UnusedFlag;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** Passes the reports of the {@link RingKeeper} on to the rest of the node. */
record RingKeeperListener(
    NodeReports reports, ActorRef<NodeGuardian.Command> guardian, UnusedFlag unused)
    implements RingKeeper.Listener {

  @Override
  public void beforeFirstRing() {
    unused.clear();
  }

  @Override
  public void stateChanged(RingState state) {
    guardian.tell(new NodeGuardian.RingStatePublished(state));
  }

  @Override
  public void ringChanged(Ring ring) {
    guardian.tell(new NodeGuardian.RingPublished(ring));
  }

  @Override
  public void changeMade(RingDelta delta) {
    guardian.tell(new NodeGuardian.RingDeltaPublished(delta));
  }

  @Override
  public void rejectedChanged(List<NodeDescriptor> processes) {
    reports.publishRejected(processes);
  }
}
