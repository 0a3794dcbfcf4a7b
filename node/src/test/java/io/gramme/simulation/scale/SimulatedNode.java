package io.gramme.simulation.scale;

import io.gramme.cluster.catalog.PeerTurn;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.liveness.SimulatedPeers;
import io.gramme.cluster.ringstate.GossipMessage;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.cluster.ringstate.SimulatedRingNode;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.transfer.SimulatedTransfers;
import io.gramme.simulation.Timeline;
import io.gramme.simulation.scale.Traffic.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** One node of a large ring: everything that sends messages without client requests. */
final class SimulatedNode implements SimulatedRingNode.Network, SimulatedTransfers.Environment {

  private static final String PREFIX = "node-";
  private static final int SECOND = 1_000;
  private static final int PUBLISH_MILLIS = 200;
  private static final int PROBE_MILLIS = 500;
  private static final int WHOLE_PROBE_MILLIS = 2_000;
  private static final int PROBE_TIMEOUT_MILLIS = 1_000;
  private static final int REQUEST_TIMEOUT_MILLIS = 5_000;

  private final int index;
  private final NodeId id;
  private final Simulation simulation;
  private final Timeline timeline;
  private final SimulatedNetwork network;
  private final Heartbeats heartbeats;
  private final ClusterGossip clusterGossip;
  private final SimulatedPeers peers;
  private final SimulatedRingNode ring;
  private final SimulatedTransfers transfers;
  private final PeerTurn buckets;
  private final PeerTurn access;
  private BitSet suspected = new BitSet();
  private BitSet silent = new BitSet();
  private RingState known = RingState.BLANK;
  private Peers published = Peers.NONE;
  private Set<NodeId> reachable = Set.of();
  private boolean hasNewData = true;

  SimulatedNode(int index, RingState state, Simulation simulation) {
    this.index = index;
    this.id = new NodeId(name(index));
    this.simulation = simulation;
    this.buckets = new PeerTurn(id);
    this.access = new PeerTurn(id);
    this.timeline = simulation.timeline();
    this.network = simulation.network();
    this.heartbeats = new Heartbeats(index, simulation);
    this.clusterGossip =
        new ClusterGossip(
            index, HeartbeatReports.none(simulation.size()), simulation, this::changeSuspected);
    this.peers =
        new SimulatedPeers(
            id, address -> heartbeats.report(simulation.members().index(address), suspected));
    this.ring =
        new SimulatedRingNode(
            descriptor(index),
            state,
            this,
            simulation.merges(),
            bound -> simulation.random().below(bound));
    this.transfers = new SimulatedTransfers(id, this, simulation.sizes().transferSettings());
  }

  static String name(int index) {
    return PREFIX + (10_000 + index);
  }

  private static int index(NodeId id) {
    return Integer.parseInt(id.value().substring(PREFIX.length())) - 10_000;
  }

  static NodeDescriptor descriptor(int index) {
    return new NodeDescriptor(
        new NodeId(name(index)),
        100,
        "",
        ClusterMembers.host(index) + ":8098",
        String.format("%016x", index * 0x9E3779B97F4A7C15L),
        1);
  }

  ClusterGossip clusterGossip() {
    return clusterGossip;
  }

  SimulatedRingNode ring() {
    return ring;
  }

  NodeId id() {
    return id;
  }

  boolean reaches(NodeId peer) {
    return reachable.contains(peer);
  }

  int reachableCount() {
    return reachable.size();
  }

  void start() {
    ClusterTimes times = simulation.times();
    checkRing();
    every(times.heartbeatMillis(), heartbeats::tick);
    every(times.reaperMillis(), this::checkHeartbeats);
    every(times.gossipMillis(), clusterGossip::tick);
    every(PUBLISH_MILLIS, this::publish);
    every(SECOND, this::gossip);
    timeline.after(simulation.random().below(WHOLE_PROBE_MILLIS), this::probe);
  }

  private void every(int millis, Runnable task) {
    timeline.after(
        simulation.random().below(millis),
        new Runnable() {
          @Override
          public void run() {
            timeline.after(millis, this);
            task.run();
          }
        });
  }

  private void checkHeartbeats() {
    BitSet before = silent;
    silent = heartbeats.silent();
    hasNewData |= !silent.equals(before);
    clusterGossip.report(silent);
  }

  private void changeSuspected() {
    suspected = clusterGossip.suspected();
    heartbeats.changeSuspected(suspected);
    hasNewData = true;
  }

  private void gossip() {
    ring.gossip();
    checkRing();
    for (PeerTurn turn : List.of(buckets, access))
      turn.next(reachable)
          .ifPresent(peer ->
              network.send(
                  Kind.CATALOGS, index, index(peer), simulation.sizes().comparison(), () -> {}));
  }

  /** Publishes the reachable peers. Without new data, they are the same as before. */
  private void publish() {
    clusterGossip.spreadChange();
    if (!hasNewData) return;
    hasNewData = false;
    Peers now = peers.peers(timeline.nowMillis());
    if (now.equals(published)) return;
    boolean isFirst =
        published.equals(Peers.NONE) && !known.isBlank() && index < simulation.size() - 1;
    published = now;
    reachable = now.reachable();
    if (isFirst) ring.startWith(now);
    else ring.changePeers(now);
    transfers.changePeers(reachable);
    checkRing();
  }

  private void probe() {
    Set<NodeId> asked = peers.due(timeline.nowMillis());
    List<ProbeAnswer> answers = new ArrayList<>();
    int answering = 0;
    int[] open = {0};
    Runnable end = () -> endProbes(asked, answers);
    for (NodeId peer : asked) {
      if (!ask(
          peer,
          () -> {
            answers.add(answer(index(peer)));
            if (--open[0] == 0) end.run();
          })) continue;
      answering++;
    }
    open[0] = answering;
    if (answering == asked.size() && answering > 0) return;
    open[0] = Integer.MAX_VALUE;
    timeline.after(PROBE_TIMEOUT_MILLIS, end);
  }

  private boolean ask(NodeId peer, Runnable answered) {
    MessageSizes sizes = simulation.sizes();
    return network.ask(
        Kind.PROBES,
        index,
        index(peer),
        sizes.probe(),
        sizes.probeResponse(),
        () -> {
          answered.run();
          simulation.nodes().get(index(peer)).probed(id);
        });
  }

  private void endProbes(Set<NodeId> asked, List<ProbeAnswer> answers) {
    Set<NodeId> silentPeers = new HashSet<>(asked);
    for (ProbeAnswer answer : answers) silentPeers.remove(answer.id());
    hasNewData |=
        silentPeers.stream().anyMatch(this::reaches)
            || answers.stream().anyMatch(answer -> !reaches(answer.id()));
    peers.answered(asked, answers, timeline.nowMillis());
    boolean isWhole = suspected.isEmpty() && reachable.size() == simulation.size() - 1;
    timeline.after(isWhole ? WHOLE_PROBE_MILLIS : PROBE_MILLIS, this::probe);
  }

  private void probed(NodeId asker) {
    if (!peers.probesBack(asker, timeline.nowMillis())) return;
    ask(
        asker,
        () -> {
          hasNewData |= !reaches(asker);
          peers.answered(Set.of(), List.of(answer(index(asker))), timeline.nowMillis());
        });
  }

  private ProbeAnswer answer(int peer) {
    return simulation.answers().get(simulation.nodes().get(peer).id);
  }

  /** The answer of this node to each probe. */
  ProbeAnswer answer() {
    NodeDescriptor node = descriptor(index);
    return new ProbeAnswer(
        id,
        1,
        simulation.members().address(index).address().toString(),
        "cluster",
        simulation.size(),
        node.http(),
        node.directoryId(),
        1,
        RingIdentity.NONE,
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }

  /** Follows a change of the ring state. */
  private void checkRing() {
    if (ring.state() == known) return;
    RingState before = known;
    known = ring.state();
    if (!before.addresses().equals(known.addresses()) || before.ring().isEmpty()) {
      peers.follow(ring.endpoints());
      Map<NodeId, String> addresses = new HashMap<>();
      for (NodeId node : known.addresses().entries().keySet())
        addresses.put(node, simulation.members().address(index(node)).address().toString());
      peers.reported(addresses, simulation.answers());
      hasNewData = true;
    }
    known.ring().ifPresent(now -> transfers.changeRing(now, simulation.gained(now, id)));
  }

  @Override
  public void introduce(NodeId peer, NodeDescriptor self) {
    SimulatedNode other = simulation.nodes().get(index(peer));
    network.send(
        Kind.RING,
        index,
        other.index,
        simulation.sizes().introduction(self),
        () -> {
          IntroductionReply reply = other.ring.receive(self);
          other.checkRing();
          network.send(
              Kind.RING,
              other.index,
              index,
              simulation.sizes().introductionReply(other.id),
              () -> {
                ring.receive(reply);
                checkRing();
              });
        });
  }

  @Override
  public void send(Collection<NodeId> receivers, GossipMessage message) {
    int bytes = simulation.sizes().of(id, message);
    for (NodeId peer : receivers) {
      SimulatedNode other = simulation.nodes().get(index(peer));
      network.send(
          Kind.RING,
          index,
          other.index,
          bytes,
          () -> {
            other.ring.receive(id, message);
            other.checkRing();
          });
    }
  }

  @Override
  public void ask(
      SimulatedTransfers.Request request,
      int partition,
      NodeId replica,
      Consumer<Boolean> response) {
    SimulatedNode other = simulation.nodes().get(index(replica));
    boolean isSent =
        network.ask(
            Kind.TRANSFERS,
            index,
            other.index,
            simulation.sizes().request(request),
            simulation.sizes().response(request),
            () -> {
              Ring theirs = other.ring.state().ring().orElseThrow();
              response.accept(
                  request != SimulatedTransfers.Request.FENCE
                      || SimulatedTransfers.acceptsFence(theirs, partition));
            });
    if (!isSent)
      timeline.after(REQUEST_TIMEOUT_MILLIS, () -> ask(request, partition, replica, response));
  }

  @Override
  public void publish(RingId of, int partition, TransferProgress reached) {
    ring.publish(of, partition, reached);
    checkRing();
  }

  @Override
  public void after(Duration time, Runnable event) {
    timeline.after(time.toMillis(), event);
  }

  @Override
  public Set<NodeId> reachable() {
    return reachable;
  }
}
