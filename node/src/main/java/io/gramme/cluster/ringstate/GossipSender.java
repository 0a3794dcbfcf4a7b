package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/**
 * Decides when to send introductions and gossip, and to which peers. A participant of the ring
 * first receives this node's address. Gossip follows after it has accepted this node. Not
 * thread-safe.
 */
final class GossipSender {

  /** Sends a message to a peer. Messages can be lost. */
  interface Transport {

    /** Sends this node's description of itself. */
    void introduce(NodeId peer);

    /** Sends the same message to some peers. */
    void send(Collection<NodeId> peers, GossipMessage message);
  }

  private final Transport transport;
  private final IntUnaryOperator random;

  /** The reachable peers, in a fixed order, so that a simulation can repeat each decision. */
  private List<NodeId> reachable = List.of();

  private PeerAcceptance acceptance;
  private boolean isPaused;

  /**
   * @param random returns a random number from 0, below its argument
   * @param acceptance which peers have accepted this node
   */
  GossipSender(Transport transport, IntUnaryOperator random, PeerAcceptance acceptance) {
    this.transport = transport;
    this.random = random;
    this.acceptance = acceptance;
  }

  PeerAcceptance acceptance() {
    return acceptance;
  }

  /** Updates the peers and contacts new ones at once. */
  void changePeers(Peers now, RingState state) {
    Set<NodeId> before = Set.copyOf(reachable);
    Set<NodeId> current = now.reachable();
    reachable = current.stream().sorted().toList();
    acceptance = acceptance.withReachable(current);
    for (NodeId peer : reachable) if (!before.contains(peer)) open(peer, state);
  }

  /** A peer has accepted or rejected this node. */
  void onIntroductionReply(IntroductionReply reply, RingState state) {
    boolean isFirst = acceptance.needsIntroduction(reply.from());
    acceptance = acceptance.with(reply.from(), reply.objection());
    if (isFirst && !acceptance.needsIntroduction(reply.from())) open(reply.from(), state);
  }

  /** Stops or resumes gossip. Introductions continue. */
  void pause(boolean isPaused) {
    this.isPaused = isPaused;
  }

  /**
   * Sends the periodic messages: gossip to one peer, and introductions to all that have not
   * accepted this node.
   */
  void sendPeriodic(RingState state) {
    if (reachable.isEmpty() || state.isBlank()) return;
    for (NodeId peer : reachable) if (needsIntroduction(peer, state)) open(peer, state);
    NodeId chosen = reachable.get(random.applyAsInt(reachable.size()));
    if (!needsIntroduction(chosen, state)) open(chosen, state);
  }

  private void open(NodeId peer, RingState state) {
    if (state.isBlank() || acceptance.isDuplicate()) return;
    if (needsIntroduction(peer, state)) transport.introduce(peer);
    else if (!isPaused) transport.send(List.of(peer), GossipMessage.opening(state));
  }

  private boolean needsIntroduction(NodeId peer, RingState state) {
    return acceptance.needsIntroduction(peer)
        && state.ring().map(Ring::participants).filter(all -> all.contains(peer)).isPresent();
  }

  /** Sends a change to all reachable peers. */
  void broadcast(RingState state, RingDelta delta) {
    if (isPaused) return;
    List<NodeId> accepting =
        reachable.stream().filter(peer -> !needsIntroduction(peer, state)).toList();
    transport.send(accepting, GossipMessage.broadcast(state, delta));
  }

  /** Replies to a message if this is necessary. */
  void reply(GossipMessage message, RingState state, Consumer<GossipMessage> sender) {
    if (!isPaused) message.reply(state).ifPresent(sender);
  }
}
