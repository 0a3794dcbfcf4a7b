package io.gramme.service.feed;

import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * How long the pages of a node wait for the logs of the members. Not thread-safe.
 *
 * <p>A paused member delays pages for one timeout, long before it counts as unreachable: later
 * pages still ask it, but do not wait until it has responded again. A member that is only slow
 * extends the timeout. Otherwise no page would ever include its log.
 */
final class MemberDelays {

  /** The largest timeout, as a multiple of the configured one. */
  private static final int MAX_STRETCH = 10;

  private final long configuredMillis;
  private final Map<NodeId, Long> lastDelayMillis = new HashMap<>();
  private final Map<NodeId, Long> askedSinceMillis = new HashMap<>();

  MemberDelays(Duration configured) {
    configuredMillis = configured.toMillis();
  }

  void onAsked(NodeId member, long nowMillis) {
    askedSinceMillis.putIfAbsent(member, nowMillis);
  }

  /** Also for a response that is too late for its page. */
  void onResponse(NodeId member, long delayMillis) {
    askedSinceMillis.remove(member);
    lastDelayMillis.put(member, delayMillis);
  }

  /** Deletes the data of all other nodes. A node that becomes reachable starts anew. */
  void retain(Set<NodeId> reachable) {
    askedSinceMillis.keySet().retainAll(reachable);
    lastDelayMillis.keySet().retainAll(reachable);
  }

  /** The members that have not responded for longer than their timeout. */
  Set<NodeId> silent(long nowMillis) {
    Set<NodeId> silent = new HashSet<>();
    askedSinceMillis.forEach((member, since) -> {
      if (nowMillis - since >= timeoutMillis(member)) silent.add(member);
    });
    return silent;
  }

  /** The timeout of the slowest member that is not silent. */
  Duration timeout(Set<NodeId> silent) {
    long longest = configuredMillis;
    for (NodeId member : lastDelayMillis.keySet())
      if (!silent.contains(member)) longest = Math.max(longest, timeoutMillis(member));
    return Duration.ofMillis(longest);
  }

  private long timeoutMillis(NodeId member) {
    long expected = 2 * lastDelayMillis.getOrDefault(member, 0L);
    return Math.max(configuredMillis, Math.min(expected, MAX_STRETCH * configuredMillis));
  }
}
