package io.gramme.core.ring.plan;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferProgress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A plan that relieves the node for which all unfinished transfers wait. It needs no force.
 *
 * <p>A plan moves each unsettled partition from its old replicas. That loses writes only if the
 * partition settles after all. But none settles without progress of this node, and the node
 * publishes no progress once it has the next version. It therefore stores that version first,
 * unless it is {@link #isOutdated}.
 *
 * @param node the node that leaves, is replaced, or gets a lower capacity
 */
public record TakeBack(NodeId node) {

  /** Empty for any other plan, and if the node has not answered. */
  static Optional<TakeBack> of(Ring now, List<Change> staged, PlanInputs inputs) {
    if (staged.size() != 1 || !relieves(staged.get(0), now)) return Optional.empty();
    NodeId node = staged.get(0).subject();
    return inputs.reachable().contains(node) && awaitedByAll(now).equals(Set.of(node))
        ? Optional.of(new TakeBack(node))
        : Optional.empty();
  }

  private static boolean relieves(Change change, Ring now) {
    if (change instanceof Change.Capacity lower) {
      for (Member member : now.version().members())
        if (member.id().equals(lower.node())) return lower.percent() < member.capacity();
    }
    return change instanceof Change.Leave || change instanceof Change.Replace;
  }

  /** The nodes whose progress each unsettled partition lacks for its next stage. */
  private static Set<NodeId> awaitedByAll(Ring now) {
    if (now.isSettled()) return Set.of();
    Set<NodeId> awaited = new HashSet<>(now.participants());
    for (int p = 0; p < now.partitions(); p++)
      if (now.stage(p) != Stage.SETTLED) awaited.retainAll(awaitedBy(now, p));
    return awaited;
  }

  /** It omits a node that only collects keys, because {@link #isOutdated} compares positions. */
  private static List<NodeId> awaitedBy(Ring now, int partition) {
    TransferProgress next =
        now.stage(partition) == Stage.PENDING ? TransferProgress.READY : TransferProgress.COMPLETE;
    return now.gaining(partition).stream()
        .filter(node -> !now.progress().has(partition, node, next))
        .filter(node -> isBehind(node, now.originList(partition), now.targetList(partition)))
        .toList();
  }

  /**
   * Whether the node has completed a transfer that the next version treats as unfinished.
   *
   * @param now the ring of the node itself
   */
  public boolean isOutdated(Ring now, RingVersion next) {
    Ring after = Ring.of(next);
    return IntStream.range(0, now.partitions())
        .filter(p -> now.progress().has(p, node, TransferProgress.COMPLETE))
        .anyMatch(p -> isBehind(node, after.originList(p), now.targetList(p)));
  }

  /** Whether a node of the target list has a later position in another list, or none. */
  private static boolean isBehind(NodeId node, List<NodeId> other, List<NodeId> target) {
    return !other.contains(node) || other.indexOf(node) > target.indexOf(node);
  }
}
