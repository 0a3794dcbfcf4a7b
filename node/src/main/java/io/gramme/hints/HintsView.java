package io.gramme.hints;

import io.gramme.model.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of a node's hints, as operators see it.
 *
 * @param isCounted whether the hints of earlier starts are counted; until then the node stores no
 *     hints
 * @param targets the targets that have hints, or had some since the node started
 * @param pendingRepairs the partitions that missed a write without a hint, by target
 * @param bytes the size of all hints
 * @param bytesLimit the maximum size of all hints
 */
public record HintsView(
    boolean isCounted,
    SortedMap<NodeId, Target> targets,
    SortedMap<NodeId, SortedSet<Integer>> pendingRepairs,
    long bytes,
    long bytesLimit) {

  /** The state before the first count. */
  public static final HintsView NONE = new HintsView(false, new TreeMap<>(), new TreeMap<>(), 0, 0);

  public HintsView {
    targets = Collections.unmodifiableSortedMap(new TreeMap<>(targets));
    SortedMap<NodeId, SortedSet<Integer>> copy = new TreeMap<>();
    pendingRepairs.forEach(
        (target, partitions) ->
            copy.put(target, Collections.unmodifiableSortedSet(new TreeSet<>(partitions))));
    pendingRepairs = Collections.unmodifiableSortedMap(copy);
  }

  /**
   * The hints of one target.
   *
   * @param hints the number of hints, with those being written or removed
   * @param bytes the size of the hints
   * @param oldestSinceMillis a time before which no hint was stored, in milliseconds since 1970; 0
   *     if there are no hints
   * @param delivered the number of delivered hints since the node started
   * @param damaged the number of unreadable hints since the start of the node or of the buffer; a
   *     range repair replaces each
   * @param isDelivering whether a delivery pass is active
   * @param lastError the error that stopped the last pass; empty if there was none
   * @param nextAttemptMillis the earliest start of the next pass, in milliseconds since 1970
   */
  public record Target(
      long hints,
      long bytes,
      long oldestSinceMillis,
      long delivered,
      long damaged,
      boolean isDelivering,
      String lastError,
      long nextAttemptMillis) {

    static final Target NONE = new Target(0, 0, 0, 0, 0, false, "", 0);
  }

  public long hints() {
    return targets.values().stream().mapToLong(Target::hints).sum();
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
