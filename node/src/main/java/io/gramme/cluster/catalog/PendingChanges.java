package io.gramme.cluster.catalog;

import io.gramme.core.model.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Changes that this node has stored and that its peers have not confirmed yet.
 *
 * @param <C> the client that waits for a change
 */
public final class PendingChanges<C> {

  /**
   * A change.
   *
   * @param awaited the peers that have not confirmed it
   */
  public record Pending<C>(Set<NodeId> awaited, C client) {}

  private final Map<Long, Pending<C>> byRound = new HashMap<>();
  private long lastRound;

  /** Adds a change and returns its number, which each peer confirms. */
  public long add(Set<NodeId> awaited, C client) {
    byRound.put(++lastRound, new Pending<>(new HashSet<>(awaited), client));
    return lastRound;
  }

  /** Records that a peer has stored a change. Returns the client after the last confirmation. */
  public Optional<C> confirm(long round, NodeId peer) {
    Pending<C> pending = byRound.get(round);
    if (pending == null || !pending.awaited().remove(peer) || !pending.awaited().isEmpty())
      return Optional.empty();
    return remove(round).map(Pending::client);
  }

  /** Stops waiting for peers. Empty if the client has received a response already. */
  public Optional<Pending<C>> remove(long round) {
    return Optional.ofNullable(byRound.remove(round));
  }

  /** The numbers of all changes. */
  public Set<Long> rounds() {
    return Set.copyOf(byRound.keySet());
  }
}
