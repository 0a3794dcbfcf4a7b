package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanInputs;
import io.gramme.platform.wire.ControlMessage;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The ring state of a simulated node, by the decisions of {@link RingGossip} and {@link
 * RingKeeper}.
 */
public final class SimulatedRingNode implements GossipSender.Transport {

  /** Sends messages to other simulated nodes. */
  public interface Network {

    void introduce(NodeId peer, NodeDescriptor self);

    void send(Collection<NodeId> peers, GossipMessage message);
  }

  /**
   * The results of merges. Nodes that merge the same delta into the same state share the result, so
   * that the states of 1,000 nodes fit into memory.
   */
  public static final class Merges {

    private static final int MAX_RESULTS = 1_000;

    private record Merge(RingState state, RingDelta delta) {
      @Override
      public boolean equals(Object other) {
        return other instanceof Merge merge && state == merge.state && delta == merge.delta;
      }

      @Override
      public int hashCode() {
        return 31 * System.identityHashCode(state) + System.identityHashCode(delta);
      }
    }

    /** The latest results, by their arguments. */
    private final Map<Merge, RingState> results = new Latest<>();

    /** Nodes that received the same progress in another order share their state too. */
    private final Map<RingDigest, RingState> states = new Latest<>();

    private static final class Latest<K> extends LinkedHashMap<K, RingState> {
      private static final long serialVersionUID = 1;

      @Override
      protected boolean removeEldestEntry(Map.Entry<K, RingState> eldest) {
        return size() > MAX_RESULTS;
      }
    }

    RingState of(RingState state, RingDelta delta) {
      Merge merge = new Merge(state, delta);
      RingState known = results.get(merge);
      if (known != null) return known;
      RingState merged = state.merge(delta);
      RingState shared = states.computeIfAbsent(merged.digest(), digest -> merged);
      results.put(merge, shared);
      return shared;
    }
  }

  private final NodeDescriptor self;
  private final RingRules rules;
  private final Network network;
  private final Merges merges;
  private final GossipSender sender;
  private RingState state;

  /**
   * @param state a ring whose participants have accepted this node, or {@link RingState#BLANK}
   */
  public SimulatedRingNode(
      NodeDescriptor self,
      RingState state,
      Network network,
      Merges merges,
      IntUnaryOperator random) {
    this.self = self;
    this.rules = new RingRules(self);
    this.state = state;
    this.network = network;
    this.merges = merges;
    this.sender =
        new GossipSender(
            this,
            random,
            state
                .ring()
                .map(ring -> new PeerAcceptance(ring.participants(), new TreeMap<>()))
                .orElse(PeerAcceptance.NONE));
  }

  public RingState state() {
    return state;
  }

  public PeerEndpoints endpoints() {
    return rules.endpoints(state, sender.acceptance(), AddressBook.EMPTY);
  }

  public void receive(NodeId from, GossipMessage message) {
    if (!message.isSameRing(state) || !rules.mayMerge(state, message.delta())) return;
    merge(message.delta());
    sender.reply(message, state, reply -> network.send(List.of(from), reply));
  }

  public IntroductionReply receive(NodeDescriptor candidate) {
    if (!(rules.checkIdentity(state, candidate) instanceof AddressBook.Accepted))
      return new IntroductionReply(self.id(), "another address");
    if (state.addresses().wants(candidate.id(), candidate.address()))
      merge(rules.withAddress(state, candidate).delta());
    return new IntroductionReply(self.id(), "");
  }

  public void receive(IntroductionReply reply) {
    sender.onIntroductionReply(reply, state);
    update();
  }

  /** Sets the peers of a node that has known them for long, so that it sends them nothing. */
  public void startWith(Peers peers) {
    sender.changePeers(peers, RingState.BLANK);
  }

  public void changePeers(Peers peers) {
    sender.changePeers(peers, state);
    update();
  }

  /** Runs every second. */
  public void gossip() {
    sender.sendPeriodic(state);
    update();
  }

  /** Merges a change of this node, and sends it to all peers. */
  public void change(RingDelta delta) {
    merge(delta);
    sender.broadcast(state, delta);
  }

  public void publish(RingId of, int partition, TransferProgress reached) {
    change(rules.publish(state, of, partition, reached).delta());
  }

  /** Creates the state of a ring of these nodes. */
  public static RingState found(List<NodeDescriptor> nodes, int partitions, int replicas) {
    RingRules rules = new RingRules(nodes.get(0));
    return RingState.BLANK.merge(
        accepted(rules.create(RingState.BLANK, nodes, partitions, replicas)));
  }

  /** Stages the join of a node, as an operator does. */
  public void stageJoin(NodeDescriptor newcomer, long nowMillis) {
    Change join = new Change.Join(newcomer.member());
    change(accepted(rules.stageNewcomer(state, join, newcomer, MemberSupport.EMPTY, nowMillis)));
  }

  /** Commits the staged changes. All nodes have reported to the plan. */
  public RingId commit(long nowMillis) {
    Ring ring = state.ring().orElseThrow();
    SortedMap<NodeId, PlanInputs.Report> reports = new TreeMap<>();
    for (NodeId node : state.addresses().entries().keySet())
      reports.put(
          node,
          new PlanInputs.Report(
              ring.isMember(node) ? ring.id() : RingId.NONE,
              ring.isMember(node) ? ring.version().epoch() : 0,
              ring.isMember(node) ? ring.progress() : RingProgress.none(ring.id()),
              new TreeMap<>(),
              Long.MAX_VALUE));
    MembershipPlan plan =
        MembershipPlan.of(ring, state.staged().inOrder(), new PlanInputs(reports, 0));
    change(accepted(rules.commit(state, plan, plan.id(), false, nowMillis)));
    return state.ring().orElseThrow().id();
  }

  private static RingDelta accepted(RingRules.Decision decision) {
    if (decision instanceof RingRules.Accept accept) return accept.delta();
    throw new IllegalStateException(decision.toString());
  }

  private void update() {
    if (rules.needsOwnAddress(state, sender.acceptance()))
      change(rules.withAddress(state, self).delta());
  }

  private void merge(RingDelta delta) {
    if (!delta.isEmpty()) state = merges.of(state, delta);
  }

  @Override
  public void introduce(NodeId peer) {
    network.introduce(peer, self);
  }

  @Override
  public void send(Collection<NodeId> peers, GossipMessage message) {
    network.send(peers, message);
  }

  /** The message that the transport serializes. */
  public static ControlMessage onWire(
      NodeId from, GossipMessage message, ActorRef<RingGossip.Command> sender) {
    return new RingGossip.Gossip(
        from, message.digest(), EncodedRingDelta.of(message.delta()), message.turn(), sender);
  }

  /** A copy of a state that shares no memory with it, as another node stores it. */
  public static RingState copy(RingState state) {
    return RingState.BLANK.merge(EncodedRingDelta.of(state.history()).decoded());
  }
}
