package io.gramme.service;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What clients of this node wait for. When a replica of this node stores a change of it, their
 * requests read at once. Thread-safe.
 *
 * @param <T> a key, or the bucket of a feed
 */
public final class Watched<T> {

  /** The sets are immutable, so that the thread that writes takes no lock. */
  private final Map<T, Set<Runnable>> listeners = new ConcurrentHashMap<>();

  /**
   * Adds a listener, which must not wait.
   *
   * @return removes it
   */
  public Runnable add(T subject, Runnable listener) {
    listeners.merge(subject, Set.of(listener), Watched::union);
    return () -> listeners.computeIfPresent(subject, (same, all) -> without(all, listener));
  }

  /** Calls the listeners after a replica of this node has stored a change. */
  public void stored(T subject) {
    if (!listeners.isEmpty()) listeners.getOrDefault(subject, Set.of()).forEach(Runnable::run);
  }

  private static Set<Runnable> union(Set<Runnable> some, Set<Runnable> others) {
    Set<Runnable> all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }

  /** Returns null for an empty set, which removes the entry from the map. */
  private static Set<Runnable> without(Set<Runnable> all, Runnable listener) {
    Set<Runnable> rest = new HashSet<>(all);
    rest.remove(listener);
    return rest.isEmpty() ? null : rest;
  }
}
