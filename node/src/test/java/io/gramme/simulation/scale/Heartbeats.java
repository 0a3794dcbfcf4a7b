package io.gramme.simulation.scale;

import io.gramme.cluster.liveness.ClusterReport;
import io.gramme.simulation.Timeline;
import io.gramme.simulation.scale.Traffic.Kind;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.ClusterHeartbeatSenderState;
import org.apache.pekko.cluster.HeartbeatNodeRing;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.remote.DefaultFailureDetectorRegistry;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.PhiAccrualFailureDetector;
import scala.collection.immutable.Set;
import scala.concurrent.duration.FiniteDuration;

/**
 * The heartbeats that one node sends. Pekko's own classes choose the receivers and detect failures.
 */
final class Heartbeats {

  private static final int MAX_SAMPLES = 1_000;

  private final int self;
  private final Timeline timeline;
  private final SimulatedNetwork network;
  private final MessageSizes sizes;
  private final ClusterTimes times;
  private final ClusterMembers members;
  private final DefaultFailureDetectorRegistry<Address> detector;
  private final BitSet isReceiver = new BitSet();
  private ClusterHeartbeatSenderState state;
  private Set<UniqueAddress> lastReceivers;
  private int[] receivers = {};

  Heartbeats(int self, Simulation simulation) {
    this.self = self;
    this.timeline = simulation.timeline();
    this.network = simulation.network();
    this.sizes = simulation.sizes();
    this.times = simulation.times();
    this.members = simulation.members();
    this.detector = new DefaultFailureDetectorRegistry<>(this::newDetector);
    HeartbeatNodeRing ring = members.heartbeatRing(self, new BitSet(), times.monitors());
    this.state = new ClusterHeartbeatSenderState(ring, ring.unreachable(), detector);
  }

  private FailureDetector newDetector() {
    return new PhiAccrualFailureDetector(
        times.threshold(),
        MAX_SAMPLES,
        millis(times.deviationMillis()),
        millis(times.pauseMillis()),
        millis(times.heartbeatMillis()),
        new FailureDetector.Clock() {
          @Override
          public long apply$mcJ$sp() {
            return timeline.nowMillis();
          }

          @Override
          public Object apply() {
            return timeline.nowMillis();
          }
        });
  }

  private static FiniteDuration millis(int millis) {
    return new FiniteDuration(millis, TimeUnit.MILLISECONDS);
  }

  /** Runs at each heartbeat interval. */
  void tick() {
    for (int to : receivers()) {
      UniqueAddress peer = members.address(to);
      if (!detector.isMonitoring(peer.address()))
        timeline.after(times.expectedResponseMillis(), () -> expectFirst(peer));
      network.ask(
          Kind.HEARTBEATS,
          self,
          to,
          sizes.heartbeat(),
          sizes.heartbeatResponse(),
          () -> state = state.heartbeatRsp(peer));
    }
  }

  private void expectFirst(UniqueAddress peer) {
    if (state.activeReceivers().contains(peer) && !detector.isMonitoring(peer.address()))
      detector.heartbeat(peer.address());
  }

  private int[] receivers() {
    Set<UniqueAddress> now = state.activeReceivers();
    if (now == lastReceivers) return receivers;
    lastReceivers = now;
    receivers = new int[now.size()];
    var each = now.iterator();
    isReceiver.clear();
    for (int i = 0; i < receivers.length; i++) {
      receivers[i] = members.index(each.next());
      isReceiver.set(receivers[i]);
    }
    return receivers;
  }

  /** The peers that miss the heartbeats of this node. */
  BitSet silent() {
    BitSet silent = new BitSet();
    for (int to : receivers())
      if (!detector.isAvailable(members.address(to).address())) silent.set(to);
    return silent;
  }

  /**
   * The cluster reports other unreachable members, so this node may monitor others. Like Pekko, it
   * continues to monitor an earlier receiver until that one answers.
   */
  void changeSuspected(BitSet suspected) {
    HeartbeatNodeRing next = members.heartbeatRing(self, suspected, times.monitors());
    if (next.equals(state.ring())) return;
    Set<UniqueAddress> earlier = state.oldReceiversNowUnreachable();
    var each = state.ring().myReceivers().iterator();
    while (each.hasNext()) {
      UniqueAddress receiver = each.next();
      if (next.myReceivers().contains(receiver)) continue;
      if (detector.isAvailable(receiver.address())) detector.remove(receiver.address());
      else earlier = earlier.incl(receiver);
    }
    state = new ClusterHeartbeatSenderState(next, earlier, detector);
  }

  /** What the cluster reports about a peer. */
  ClusterReport report(int peer, BitSet suspected) {
    receivers();
    Address address = members.address(peer).address();
    if (isReceiver.get(peer) && detector.isMonitoring(address))
      return detector.isAvailable(address) ? ClusterReport.ANSWERS : ClusterReport.SILENT;
    return suspected.get(peer) ? ClusterReport.SUSPECTED : ClusterReport.PRESENT;
  }
}
