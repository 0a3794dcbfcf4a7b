package io.gramme.cluster;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.PeerMonitor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingGossip;
import io.gramme.cluster.ringstate.RingKeeper;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingIdentity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Listeners that ignore all reports. A test overrides the methods that it observes. */
public final class SilentListeners {

  private SilentListeners() {}

  public static class OfPeerMonitor implements PeerMonitor.Listener {
    @Override
    public void peersChanged(Peers peers, Set<NodeId> withheld) {}

    @Override
    public void ownAnswerChanged(ProbeAnswer answer) {}

    @Override
    public void answersChanged(SortedMap<NodeId, ProbeAnswer> answers) {}

    @Override
    public void nodeIsReady() {}

    @Override
    public void restartActorSystem() {}
  }

  public static class OfRingKeeper implements RingKeeper.Listener {
    @Override
    public Optional<String> objectionTo(RingIdentity first) {
      return Optional.empty();
    }

    @Override
    public void beforeFirstRing() {}

    @Override
    public void ringChanged(Ring ring) {}

    @Override
    public void stateChanged(RingState state) {}

    @Override
    public void changeMade(RingDelta delta) {}

    @Override
    public void rejectedChanged(List<NodeDescriptor> processes) {}
  }

  public static class OfRingGossip implements RingGossip.Listener {
    @Override
    public void endpointsChanged(PeerEndpoints endpoints) {}

    @Override
    public void statusChanged(MembershipStatus status) {}

    @Override
    public void accepted(IntroductionReply reply) {}

    @Override
    public void exceedStart(long knownStart) {}
  }

  public static class OfBucketKeeper implements BucketKeeper.Listener {
    @Override
    public void behindChanged(boolean isBehind) {}

    @Override
    public void stored(BucketCatalog catalog) {}

    @Override
    public void published(BucketCatalog catalog) {}
  }
}
