package io.gramme.simulation.vnodes;

import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.Reach;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A model of the failure detector of one process. It is late, and sometimes wrong. */
final class PeerView {

  private final NodeProcess process;
  private final Map<NodeId, Long> distrustedUntilMillis = new HashMap<>();
  private Set<NodeId> others = new TreeSet<>();
  private Set<NodeId> suspected = Set.of();
  private int seen = -1;

  PeerView(NodeProcess process) {
    this.process = process;
  }

  /** The reachable peers. */
  Set<NodeId> others() {
    return others;
  }

  /** The reachable nodes, including this one. */
  Set<NodeId> reachable() {
    Set<NodeId> all = new TreeSet<>(others);
    all.add(process.id());
    return all;
  }

  Reach reach() {
    return new Reach(reachable(), suspected);
  }

  /** Takes a peer for down, although it runs. */
  void distrust(NodeId peer, long millis) {
    if (peer.equals(process.id())) return;
    distrustedUntilMillis.put(peer, process.world.now() + millis);
    process.enqueue(this::update);
  }

  /** Reports each lost peer on its own, because the order of a set would change the history. */
  void update() {
    int now = 0;
    for (Machine peer : process.world.machines) now = now << 1 | (isReachable(peer) ? 1 : 0);
    now |= 1 << process.world.machines.size();
    if (now == seen) return;
    seen = now;
    for (Machine peer : process.world.machines) {
      if (isReachable(peer) == others.contains(peer.id)) continue;
      if (!suspected.isEmpty()) report(others, Set.of());
      Set<NodeId> changed = new TreeSet<>(others);
      if (!changed.remove(peer.id)) changed.add(peer.id);
      boolean isSilent = peer.process().filter(NodeProcess::isPaused).isPresent();
      report(changed, isSilent ? Set.of(peer.id) : Set.of());
    }
  }

  private void report(Set<NodeId> nowReachable, Set<NodeId> nowSuspected) {
    others = nowReachable;
    suspected = nowSuspected;
    process.world.note(() -> process.id() + " reaches " + others + ", suspects " + suspected);
    process.onPeers();
  }

  private boolean isReachable(Machine peer) {
    World world = process.world;
    return peer != process.machine
        && peer.process().filter(it -> !it.isPaused()).isPresent()
        && world.network.joins(process.id(), peer.id)
        && world.now() >= distrustedUntilMillis.getOrDefault(peer.id, 0L);
  }
}
