package io.gramme.node;

import io.gramme.cluster.liveness.PeerProbe;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.Peers.Peer;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.NodeId;
import io.gramme.service.NodeView;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter;

/**
 * Simulates a network partition between this node and some peers, for tests on one machine. Only
 * available if {@code gramme.dev.faults} is on.
 *
 * <p>A partition always affects both directions, because Pekko's test mode looks up both with the
 * same key.
 *
 * <p>Only the guardian changes it. Probes may read it from any thread.
 */
final class NetworkFaults {

  private final NodeView view;
  private final Set<Address> throttled = new HashSet<>();
  private volatile Set<NodeId> blocked = Set.of();

  /**
   * @param view has the HTTP addresses of the nodes
   */
  NetworkFaults(NodeView view) {
    this.view = view;
  }

  /** A probe that receives no answer from blocked peers. */
  PeerProbe over(PeerProbe probe) {
    return (endpoint, asker, isPeer) ->
        isBlocked(endpoint) ? noAnswer() : probe.probe(endpoint, asker, isPeer);
  }

  private boolean isBlocked(String endpoint) {
    return blocked.stream()
        .flatMap(peer -> view.state().addresses().of(peer).stream())
        .anyMatch(address -> address.http().equals(endpoint));
  }

  private static CompletionStage<Optional<ProbeAnswer>> noAnswer() {
    return CompletableFuture.completedStage(Optional.empty());
  }

  /** Blocks exactly these peers and unblocks all others. */
  void change(Set<NodeId> peers, Peers known, ActorSystem<?> system) {
    blocked = Set.copyOf(peers);
    for (Address address : Set.copyOf(throttled)) throttle(address, false, system);
    throttled.clear();
    follow(known, system);
  }

  /** Blocks the current addresses of the blocked peers. */
  void follow(Peers known, ActorSystem<?> system) {
    for (NodeId peer : blocked) {
      known
          .peer(peer)
          .map(Peer::address)
          .map(AddressFromURIString::parse)
          .filter(throttled::add)
          .ifPresent(address -> throttle(address, true, system));
    }
  }

  @SuppressWarnings(
      "deprecation") // Artery's test mode still uses the types of the classic transport.
  private static void throttle(Address address, boolean isBlocked, ActorSystem<?> system) {
    var mode =
        isBlocked
            ? ThrottlerTransportAdapter.blackholeThrottleMode()
            : ThrottlerTransportAdapter.unthrottledThrottleMode();
    var provider =
        (RemoteActorRefProvider) ((ExtendedActorSystem) Adapter.toClassic(system)).provider();
    provider
        .transport()
        .managementCommand(
            new ThrottlerTransportAdapter.SetThrottle(
                address, ThrottlerTransportAdapter.bothDirection(), mode));
  }
}
