package io.gramme.service;

import io.gramme.core.model.Key;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys that clients of this node watch. When the node's own replica stores one, its watches
 * read at once, and so they can pause for longer otherwise. Thread-safe.
 */
public final class WatchedKeys {

  /** The sets are immutable, so that the thread that writes takes no lock. */
  private final Map<Key, Set<Runnable>> listeners = new ConcurrentHashMap<>();

  /**
   * Adds a listener, which must not wait.
   *
   * @return removes it
   */
  public Runnable add(Key key, Runnable listener) {
    listeners.merge(key, Set.of(listener), WatchedKeys::union);
    return () -> listeners.computeIfPresent(key, (same, all) -> without(all, listener));
  }

  /** Calls the listeners of a key that a replica of this node has stored. */
  public void stored(Key key) {
    if (!listeners.isEmpty()) listeners.getOrDefault(key, Set.of()).forEach(Runnable::run);
  }

  private static Set<Runnable> union(Set<Runnable> some, Set<Runnable> others) {
    Set<Runnable> all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }

  /** Returns null for an empty set, which removes the key from the map. */
  private static Set<Runnable> without(Set<Runnable> all, Runnable listener) {
    Set<Runnable> rest = new HashSet<>(all);
    rest.remove(listener);
    return rest.isEmpty() ? null : rest;
  }
}
