package io.gramme.client;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that failed recently, or that the ring has named as late. Requests use them last, for a
 * short time. Their number never exceeds the number of nodes. Thread-safe.
 *
 * <p>A node that has just started can accept requests before it reaches its peers. A request that
 * must not be repeated would then fail, so it waits longer for another request to succeed there.
 */
final class SuspectNodes {

  private static final long SUSPECT_NANOS = Duration.ofSeconds(2).toNanos();

  /** Bounded, because a program may only send requests that must not be repeated. */
  private static final long UNPROVEN_NANOS = Duration.ofSeconds(30).toNanos();

  private final Map<Endpoint, Long> since = new ConcurrentHashMap<>();

  /** A late node still succeeds, so only the time removes it. */
  private final Map<Endpoint, Long> lateSince = new ConcurrentHashMap<>();

  /** Records that a response has named a node as late. */
  void late(Endpoint node, long nanos) {
    lateSince.put(node, nanos);
  }

  /** Records a failure of a node at the time {@code nanos}. */
  void failed(Endpoint node, long nanos) {
    since.put(node, nanos);
  }

  /** Records that a node performed a request. */
  void succeeded(Endpoint node) {
    if (!since.isEmpty()) since.remove(node);
  }

  /**
   * The suspect nodes at the time {@code nanos}, for a request that may or must not be repeated.
   */
  Set<Endpoint> at(long nanos, boolean isRepeatable) {
    if (since.isEmpty() && lateSince.isEmpty()) return Set.of();
    lateSince.values().removeIf(then -> nanos - then > SUSPECT_NANOS);
    since.values().removeIf(then -> nanos - then > UNPROVEN_NANOS);
    long suspect = isRepeatable ? SUSPECT_NANOS : UNPROVEN_NANOS;
    return Stream.concat(since.entrySet().stream(), lateSince.entrySet().stream())
        .filter(each -> nanos - each.getValue() <= suspect)
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }
}
