package io.gramme.request.coordination.read;

import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The nodes that a read of a key asks first.
 *
 * @param partition the partition of the key
 * @param primaries the reachable primaries, in the order of the preference list
 * @param fallbacks the nodes that replace the other primaries, in the same order
 */
public record ReadTargets(int partition, List<NodeId> primaries, List<NodeId> fallbacks) {

  /**
   * The targets of the first step of a read.
   *
   * @param reachable the reachable nodes, including this one
   */
  public static ReadTargets of(ReadPlan plan, Set<NodeId> reachable) {
    List<NodeId> primaries = new ArrayList<>();
    List<NodeId> fallbacks = new ArrayList<>();
    for (ReadEffect effect : ReadProgress.begin(plan, Reach.of(reachable)).effects()) {
      if (effect instanceof ReadEffect.Ask ask) primaries.add(ask.primary());
      if (effect instanceof ReadEffect.AskFallback ask) fallbacks.add(ask.fallback());
    }
    return new ReadTargets(plan.partition(), List.copyOf(primaries), List.copyOf(fallbacks));
  }
}
