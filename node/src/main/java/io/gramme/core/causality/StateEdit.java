package io.gramme.core.causality;

import io.gramme.core.model.Blob;

/**
 * The changes of one write to a node of a {@link State} and to the nodes below it.
 *
 * @param removed dots to delete from the node and from all nodes below; empty for no remove
 * @param change new content of the node after all removes
 * @param below changes to the nodes below, by name
 * @param floors what a reset has read of the key's counters; only the edit of the root has some
 */
public record StateEdit(
    VersionVector removed,
    ContentChange change,
    SortedEntries<Blob, StateEdit> below,
    Floors floors) {

  /** Computes the dots of a node and their payloads. */
  @FunctionalInterface
  public interface ContentChange {

    /** Leaves the node as it is. */
    ContentChange NONE = (dots, dot, time) -> dots;

    /**
     * The new dots of the node.
     *
     * @param dots current dots with their payloads
     * @param dot name of the write
     * @param time time of the write
     */
    SortedEntries<Dot, Blob> apply(SortedEntries<Dot, Blob> dots, Dot dot, HybridTime time);

    /**
     * The same, with payloads from which a reset can take what it has read.
     *
     * @param floors those of the key
     */
    default SortedEntries<Dot, Blob> applyInFormat6(
        SortedEntries<Dot, Blob> dots, Floors floors, Dot dot, HybridTime time) {
      return apply(dots, dot, time);
    }
  }

  public static final StateEdit NONE =
      new StateEdit(VersionVector.EMPTY, ContentChange.NONE, SortedEntries.none());

  /** An edit that resets no counter. */
  public StateEdit(
      VersionVector removed, ContentChange change, SortedEntries<Blob, StateEdit> below) {
    this(removed, change, below, Floors.NONE);
  }

  /** Removes what a client has read of a node. */
  public static StateEdit remove(VersionVector seen) {
    return new StateEdit(seen, ContentChange.NONE, SortedEntries.none());
  }

  /** Changes the content of a node. */
  public static StateEdit change(ContentChange change) {
    return new StateEdit(VersionVector.EMPTY, change, SortedEntries.none());
  }

  /** Creates a node with a payload that replaces all earlier ones. */
  public static StateEdit put(Blob payload) {
    return change((dots, dot, time) -> SortedEntries.of(dot, payload));
  }

  /** Creates a node if it does not exist, and changes nodes below it. */
  public static StateEdit below(SortedEntries<Blob, StateEdit> below) {
    return new StateEdit(VersionVector.EMPTY, put(Blob.EMPTY).change, below);
  }

  /** This edit, which also removes what a client has read of the node. */
  public StateEdit removing(VersionVector seen) {
    return new StateEdit(removed.join(seen), change, below, floors);
  }

  /** This edit of a key, with the floors of the counters that it removes. */
  public StateEdit carrying(Floors read) {
    return read.isEmpty() ? this : new StateEdit(removed, change, below, read);
  }
}
