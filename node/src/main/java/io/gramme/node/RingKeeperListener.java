package io.gramme.node;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingKeeper;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingIdentity;
import io.gramme.service.NodeReports;
import io.gramme.storage.RingOfData;
import io.gramme.storage.UnusedFlag;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the reports of the {@link RingKeeper} on to the rest of the node. */
record RingKeeperListener(
    NodeReports reports,
    ActorRef<NodeGuardian.Command> guardian,
    UnusedFlag unused,
    RingOfData data)
    implements RingKeeper.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(RingKeeperListener.class);

  @Override
  public Optional<String> objectionTo(RingIdentity first) {
    Optional<String> objection = data.objectionTo(first);
    if (!objection.equals(reports.foreignData()))
      objection.ifPresent(it -> LOG.error("This node does not join the ring {}: {}", first, it));
    reports.publishForeignData(objection);
    return objection;
  }

  @Override
  public void beforeFirstRing() {
    unused.clear();
  }

  @Override
  public void stateChanged(RingState state) {
    data.follow(state.identity());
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
