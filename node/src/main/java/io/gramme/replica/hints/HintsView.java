package io.gramme.replica.hints;

import io.gramme.core.model.NodeId;
import io.gramme.documents.HintStatus;
import io.gramme.documents.HintStatus.Target;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of a node's hints, as operators see it.
 *
 * @param isCounted whether the hints of earlier starts are counted; until then the node stores no
 *     hints
 * @param isCounting whether that count still runs. After a failed one, both are false
 * @param targets the targets that have hints, or had some since the node started
 * @param pendingRepairs the partitions that missed a write without a hint, by target
 * @param bytes the size of all hints
 * @param bytesLimit the maximum size of all hints
 */
public record HintsView(
    boolean isCounted,
    boolean isCounting,
    SortedMap<NodeId, Target> targets,
    SortedMap<NodeId, SortedSet<Integer>> pendingRepairs,
    long bytes,
    long bytesLimit) {

  /** The state before the first count. */
  public static final HintsView NONE =
      new HintsView(false, true, new TreeMap<>(), new TreeMap<>(), 0, 0);

  public HintsView {
    targets = Collections.unmodifiableSortedMap(new TreeMap<>(targets));
    SortedMap<NodeId, SortedSet<Integer>> copy = new TreeMap<>();
    pendingRepairs.forEach((target, partitions) ->
        copy.put(target, Collections.unmodifiableSortedSet(new TreeSet<>(partitions))));
    pendingRepairs = Collections.unmodifiableSortedMap(copy);
  }

  /** The same state as a document. */
  public HintStatus document() {
    Map<String, Target> byId = new TreeMap<>();
    targets.forEach((node, target) -> byId.put(node.value(), target));
    Map<String, List<Integer>> pending = new TreeMap<>();
    pendingRepairs.forEach((node, numbers) -> pending.put(node.value(), List.copyOf(numbers)));
    return new HintStatus(isCounted, hints(), bytes, bytesLimit, byId, pending);
  }

  public long hints() {
    return targets.values().stream().mapToLong(Target::hints).sum();
  }

  /** Whether this node stores hints, or still counts those of earlier starts. */
  public boolean mayHaveHints() {
    return isCounting || hints() > 0;
  }

  /** Whether this node stores hints for a member, or still counts those of earlier starts. */
  public boolean mayHaveHintsFor(NodeId member) {
    return isCounting || targets.getOrDefault(member, Target.NONE).hints() > 0;
  }

  /** Whether no hint and no range repair is left. */
  public boolean isEmpty() {
    return isCounted && hints() == 0 && pendingRanges() == 0;
  }

  /** The number of partitions that need a range repair, over all targets. */
  public int pendingRanges() {
    return pendingRepairs.values().stream().mapToInt(SortedSet::size).sum();
  }
}
