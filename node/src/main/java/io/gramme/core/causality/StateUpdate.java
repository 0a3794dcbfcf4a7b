package io.gramme.core.causality;

import io.gramme.core.causality.SortedEntries.Builder;
import io.gramme.core.model.Blob;
import java.util.List;
import java.util.Set;

/**
 * Applies a {@link StateEdit} to the nodes of a state.
 *
 * @param seen writes that the state reflects
 * @param dot name of the new write
 * @param time time of the new write
 * @param possibleTwins dots that may have a twin
 * @param floors those of the key
 * @param inFormat6 whether payloads may have the forms that version 0.6.0 cannot read
 */
record StateUpdate(
    VersionVector seen,
    Dot dot,
    HybridTime time,
    Set<Dot> possibleTwins,
    Floors floors,
    boolean inFormat6) {

  /** The highest number of earlier dots of one writer id that a node keeps beside a new one. */
  private static final int MAX_EARLIER_DOTS = 8;

  StateNode apply(StateNode node, StateEdit edit) {
    return apply(node, edit, VersionVector.EMPTY);
  }

  /**
   * Changes a node.
   *
   * @param removedAbove dots that the edit removes from the nodes above
   */
  private StateNode apply(StateNode node, StateEdit edit, VersionVector removedAbove) {
    VersionVector removed = removedAbove.join(edit.removed());
    if (removed.isEmpty() && edit == StateEdit.NONE) return node;
    SortedEntries<Dot, Blob> kept = node.dots().only(it -> !removed.covers(it));
    VersionVector pending = node.pending().join(edit.removed()).beyond(seen);
    SortedEntries<Dot, Blob> changed =
        inFormat6
            ? edit.change().applyInFormat6(kept, floors, dot, time)
            : edit.change().apply(kept, dot, time);
    return new StateNode(withEarlier(changed, kept), pending, applyBelow(node, edit, removed));
  }

  /**
   * A dot stands for the dots that it replaces only if every reader of it has seen those too. That
   * is false for the reader of a twin. A dot with a request entry and without content therefore
   * replaces no dot of another writer id, and those of its own only below one that has no twin.
   */
  private SortedEntries<Dot, Blob> withEarlier(
      SortedEntries<Dot, Blob> changed, SortedEntries<Dot, Blob> earlier) {
    if (earlier.isEmpty() || !possibleTwins.contains(dot) || !changed.containsKey(dot))
      return changed;
    if (changed.getOrDefault(dot, Blob.EMPTY).size() > 0) return changed;
    return earlier.only(it -> isNeeded(it, earlier.keys())).with(changed);
  }

  private boolean isNeeded(Dot earlier, List<Dot> all) {
    int later = 0;
    for (Dot other : all) {
      if (other.writerId() != earlier.writerId() || other.counter() <= earlier.counter()) continue;
      if (!possibleTwins.contains(other) || ++later == MAX_EARLIER_DOTS) return false;
    }
    return true;
  }

  /** A remove concerns all nodes below, another change only those that it names. */
  private SortedEntries<Blob, StateNode> applyBelow(
      StateNode node, StateEdit edit, VersionVector removed) {
    if (removed.isEmpty() && edit.below().isEmpty()) return node.below();
    Builder<Blob, StateNode> below = new Builder<>(node.below().size() + edit.below().size());
    node.below()
        .forEachWith(
            edit.below(),
            StateNode.EMPTY,
            StateEdit.NONE,
            (name, child, change) -> {
              StateNode changed = apply(child, change, removed);
              if (!changed.isEmpty()) below.add(name, changed);
            });
    return below.build();
  }
}
