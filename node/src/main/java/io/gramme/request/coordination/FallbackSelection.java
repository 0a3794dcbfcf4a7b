package io.gramme.request.coordination;

import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Selects the fallbacks of a request: the first 2N reachable nodes of the preference list, and at
 * least six.
 *
 * <p>A ring may have hundreds of nodes, and a forwarded write contains its plan. With 2N fallbacks,
 * every primary may be unreachable and the first fallback of each may reject the write. After that
 * the coordinator stores the hint itself. Unreachable nodes do not count, so an isolated node
 * always selects itself.
 *
 * @param primaries primaries of the key, in the order of the preference list
 * @param fallbacks all other nodes, in the same order
 */
public record FallbackSelection(List<NodeId> primaries, List<NodeId> fallbacks) {

  private static final int PER_PRIMARY = 2;

  /** With fewer, two full disks would fail the writes of a key that has one replica. */
  private static final int AT_LEAST = 6;

  private int limit() {
    return Math.max(AT_LEAST, PER_PRIMARY * primaries.size());
  }

  /** Whether the request can contain all fallbacks, reachable or not. */
  boolean isWithinLimit() {
    return fallbacks.size() <= limit();
  }

  /**
   * The selected fallbacks.
   *
   * @param reachable the reachable nodes, including this one
   */
  public List<NodeId> firstReachable(Set<NodeId> reachable) {
    int max = limit();
    List<NodeId> selected = new ArrayList<>(max);
    for (NodeId fallback : fallbacks) {
      if (selected.size() == max) break;
      if (reachable.contains(fallback)) selected.add(fallback);
    }
    return selected;
  }
}
