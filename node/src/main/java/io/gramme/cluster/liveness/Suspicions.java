package io.gramme.cluster.liveness;

import io.gramme.cluster.liveness.Peers.Peer;
import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Determines which unreachable peers may be alive. On a busy machine, heartbeats are several
 * seconds late. A peer that refuses connections, or stays unreachable for longer, is down.
 */
public final class Suspicions {

  /** The time for which a silent peer is suspected, before it counts as down. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The time at which each unreachable peer became unreachable. */
  private final Map<NodeId, Long> sinceMillis = new HashMap<>();

  /** The unreachable peers whose process has ended. */
  private final Set<NodeId> ended = new HashSet<>();

  /**
   * Marks the suspected peers.
   *
   * @param peers all peers, with their current reachability
   * @param nowMillis the time of a monotonic clock
   */
  Peers mark(Peers peers, long nowMillis) {
    sinceMillis.keySet().removeIf(id -> peers.peer(id).isEmpty() || peers.isReachable(id));
    ended.retainAll(sinceMillis.keySet());
    Map<NodeId, Peer> marked = new HashMap<>(peers.byId());
    marked.replaceAll((id, peer) ->
        peer.isReachable() ? peer : peer.suspected(isNew(id, nowMillis) && !ended.contains(id)));
    return new Peers(marked);
  }

  private boolean isNew(NodeId id, long nowMillis) {
    return nowMillis - sinceMillis.computeIfAbsent(id, unknown -> nowMillis) < TIMEOUT.toMillis();
  }

  /** Records that a peer refuses connections. It counts as down until it is reachable again. */
  void onRefused(NodeId peer) {
    if (sinceMillis.containsKey(peer)) ended.add(peer);
  }
}
