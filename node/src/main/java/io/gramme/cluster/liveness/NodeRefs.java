package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingIdentity;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Finds the refs of an actor that has the same name on every node. Immutable.
 *
 * @param <T> the messages of the actor
 */
public final class NodeRefs<T> {

  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

  private final String name;
  private final ActorSystem<?> system;
  private final Map<NodeId, ActorRef<T>> local;

  private NodeRefs(String name, ActorSystem<?> system, Map<NodeId, ActorRef<T>> local) {
    this.name = name;
    this.system = system;
    this.local = local;
  }

  /** The actors with this name on the other nodes. */
  public static <T> NodeRefs<T> ofPeers(String name, ActorSystem<?> system) {
    return new NodeRefs<>(name, system, Map.of());
  }

  /** The actors with this name on all nodes: on the node {@code self}, it is {@code own}. */
  public static <T> NodeRefs<T> of(
      String name, ActorSystem<?> system, NodeId self, ActorRef<T> own) {
    return new NodeRefs<>(name, system, Map.of(self, own));
  }

  /**
   * Lets this node receive messages at the {@link RingPaths} of a ring. Earlier paths stay, because
   * peers use them until their next probe.
   */
  public static void openPaths(RingIdentity ring, int startId, ActorContext<?> guardian) {
    for (String name : RingPaths.actorNames(ring, startId))
      if (guardian.getChild(name).isEmpty()) guardian.spawn(Behaviors.empty(), name);
  }

  /** The actor of a node. Messages to a node without a known address are dropped. */
  public ActorRef<T> on(NodeId node, Peers peers) {
    return find(node, peers).orElseGet(system::ignoreRef);
  }

  private ActorRef<T> on(Peers.Peer peer) {
    return resolve(peer.address() + peer.paths().forData() + name);
  }

  /** As {@link #on}, but it also reaches a member that has not received the ring yet. */
  public ActorRef<T> forGossip(NodeId node, Peers peers) {
    return peers
        .peer(node)
        .map(peer -> resolve(peer.address() + peer.paths().forGossip() + name))
        .orElseGet(system::ignoreRef);
  }

  /** The actor of a node, reachable or not; empty if its address is unknown. */
  public Optional<ActorRef<T>> find(NodeId node, Peers peers) {
    ActorRef<T> own = local.get(node);
    return own != null ? Optional.of(own) : peers.peer(node).map(this::on);
  }

  /** A new map of all nodes with a known address, for callers that send too often to search. */
  public Map<NodeId, ActorRef<T>> all(Peers peers) {
    Map<NodeId, ActorRef<T>> refs = new HashMap<>(local);
    for (Peers.Peer peer : peers.byId().values()) refs.putIfAbsent(peer.id(), on(peer));
    return refs;
  }

  /** The actor in the system at {@code pekko://system@host:port}. */
  public ActorRef<T> at(String address) {
    return resolve(pathAt(address));
  }

  private ActorRef<T> resolve(String path) {
    return ActorRefResolver.get(system).resolveActorRef(path);
  }

  /**
   * Makes Pekko shake hands with the system that has an address now. After a quarantine, it drops
   * all messages to that address until then. A selection is its documented way to find a restarted
   * system.
   */
  void shakeHands(String address) {
    system.classicSystem().actorSelection(pathAt(address)).resolveOne(HANDSHAKE_TIMEOUT);
  }

  private String pathAt(String address) {
    return address + "/user/" + name;
  }
}
