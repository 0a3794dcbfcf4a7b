package io.gramme.core.causality;

import io.gramme.core.causality.SortedEntries.Builder;
import io.gramme.core.model.Blob;

/**
 * Merges the nodes of two states. A dot stays if both states contain it, or if the state without it
 * has not seen it. A pending remove deletes the dots that it covers, at its node and below.
 *
 * @param seenByOne writes that the first state reflects
 * @param seenByTwo writes that the second state reflects
 * @param seenByBoth all writes of the merged state
 */
record StateMerge(VersionVector seenByOne, VersionVector seenByTwo, VersionVector seenByBoth) {

  StateNode merge(StateNode one, StateNode two) {
    return merge(one, two, VersionVector.EMPTY);
  }

  /**
   * Merges two nodes.
   *
   * @param removedAbove pending removes of the nodes above
   */
  private StateNode merge(StateNode one, StateNode two, VersionVector removedAbove) {
    VersionVector pending = one.pending().join(two.pending());
    VersionVector removed = removedAbove.join(pending);
    // Most elements of a large set are the same in both states, and need no copy.
    if (removed.isEmpty() && one.below().isEmpty() && one.equals(two)) return one;
    SortedEntries<Dot, Blob> dots =
        union(current(one, two, seenByTwo, removed), current(two, one, seenByOne, removed));
    Builder<Blob, StateNode> below = new Builder<>(one.below().size() + two.below().size());
    one.below()
        .forEachWith(
            two.below(),
            StateNode.EMPTY,
            StateNode.EMPTY,
            (name, here, there) -> {
              StateNode merged = merge(here, there, removed);
              if (!merged.isEmpty()) below.add(name, merged);
            });
    return new StateNode(dots, pending.beyond(seenByBoth), below.build());
  }

  private static SortedEntries<Dot, Blob> current(
      StateNode node, StateNode other, VersionVector seenByOther, VersionVector removed) {
    return node.dots()
        .only(dot ->
            (other.dots().containsKey(dot) || !seenByOther.covers(dot)) && !removed.covers(dot));
  }

  /** Only a register whose time was raised has two payloads of one dot. The greater one wins. */
  private static SortedEntries<Dot, Blob> union(
      SortedEntries<Dot, Blob> one, SortedEntries<Dot, Blob> two) {
    return one.with(
        two.only(dot -> {
          Blob payload = two.getOrDefault(dot, Blob.EMPTY);
          return payload.compareTo(one.getOrDefault(dot, payload)) >= 0;
        }));
  }
}
