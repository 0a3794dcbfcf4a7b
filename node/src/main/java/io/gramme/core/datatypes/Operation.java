package io.gramme.core.datatypes;

import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.StateEdit;
import io.gramme.core.causality.StateNode;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A change of a value with a convergent data type. A replica applies all of it or nothing. */
public sealed interface Operation {

  /**
   * The changes to the state.
   *
   * @param seen writes that the client has read; a remove concerns only these
   */
  StateEdit toEdit(VersionVector seen);

  /** Whether two replicas may apply the operation. They would count an increment twice. */
  default boolean isRepeatable() {
    return true;
  }

  /** The number of elements, fields and flags that the operation removes; 1 for the whole key. */
  default int removes() {
    return 0;
  }

  /** Whether the operation removes something, so that it needs what the client has read. */
  default boolean isRemoving() {
    return removes() > 0;
  }

  /** Whether the operation removes the key, a counter or a map, and so may need a {@link Reset}. */
  default boolean isResetting() {
    return false;
  }

  /** Whether the operation assigns a register, so that its time decides. */
  default boolean isAssigning() {
    return false;
  }

  /** Whether the operation can make the state larger for good. */
  default boolean isAdding() {
    return true;
  }

  /** Adds an amount to a counter; a negative one decrements it. */
  record Increment(long amount) implements Operation {
    @Override
    public StateEdit toEdit(VersionVector seen) {
      return content(StateEdit.change(new WriterTotals(amount)));
    }

    @Override
    public boolean isRepeatable() {
      return false;
    }
  }

  /** Removes elements from a set, then adds others. */
  record UpdateSet(SortedSet<Blob> added, SortedSet<Blob> removed) implements Operation {

    public UpdateSet {
      added = Collections.unmodifiableSortedSet(new TreeSet<>(added));
      removed = Collections.unmodifiableSortedSet(new TreeSet<>(removed));
    }

    @Override
    public StateEdit toEdit(VersionVector seen) {
      SortedMap<Blob, StateEdit> elements = new TreeMap<>();
      StateEdit remove = StateEdit.remove(seen);
      StateEdit put = StateEdit.put(Blob.EMPTY);
      for (Blob element : removed) elements.put(element, remove);
      for (Blob element : added)
        elements.merge(element, put, (first, second) -> put.removing(seen));
      return StateEdit.below(SortedEntries.copyOf(elements));
    }

    @Override
    public int removes() {
      return removed.size();
    }

    @Override
    public boolean isAdding() {
      return !added.isEmpty();
    }
  }

  /** Replaces the text of a register. */
  record Assign(Blob text) implements Operation {
    /** A text that the client has read must not win again, if its time is raised later. */
    @Override
    public StateEdit toEdit(VersionVector seen) {
      return content(StateEdit.change(new TimedText(text)).removing(seen));
    }

    @Override
    public boolean isAssigning() {
      return true;
    }
  }

  /** Sets a flag. */
  record SetFlag(boolean isEnabled) implements Operation {
    @Override
    public StateEdit toEdit(VersionVector seen) {
      return content(isEnabled ? StateEdit.put(Blob.EMPTY) : StateEdit.remove(seen));
    }

    @Override
    public int removes() {
      return isEnabled ? 0 : 1;
    }

    @Override
    public boolean isAdding() {
      return isEnabled;
    }
  }

  /**
   * Adds elements to a HyperLogLog.
   *
   * @param precision binary logarithm of the number of registers
   */
  record AddToSketch(int precision, SortedSet<Blob> elements) implements Operation {

    public AddToSketch {
      elements = Collections.unmodifiableSortedSet(new TreeSet<>(elements));
    }

    @Override
    public StateEdit toEdit(VersionVector seen) {
      return content(StateEdit.change(new SketchUnion(HyperLogLog.of(precision, elements))));
    }
  }

  /**
   * Removes fields from a map, then updates others.
   *
   * @param reset that of the whole key; a nested update has none
   */
  record UpdateMap(SortedMap<Field, Operation> updated, SortedSet<Field> removed, Reset reset)
      implements Operation {

    public UpdateMap {
      updated = Collections.unmodifiableSortedMap(new TreeMap<>(updated));
      removed = Collections.unmodifiableSortedSet(new TreeSet<>(removed));
    }

    /** The update as a client sends it. */
    public UpdateMap(SortedMap<Field, Operation> updated, SortedSet<Field> removed) {
      this(updated, removed, Reset.NONE);
    }

    @Override
    public StateEdit toEdit(VersionVector seen) {
      SortedMap<Blob, StateEdit> fields = new TreeMap<>();
      for (Field field : removed) fields.put(field.text(), StateEdit.remove(seen));
      updated.forEach((field, operation) ->
          fields.merge(
              field.text(), operation.toEdit(seen), (remove, update) -> update.removing(seen)));
      return StateEdit.below(SortedEntries.copyOf(fields)).carrying(reset.floors());
    }

    @Override
    public boolean isResetting() {
      for (Field field : removed)
        if (field.type() == DataType.COUNTER || field.type() == DataType.MAP) return true;
      for (Operation nested : updated.values()) if (nested.isResetting()) return true;
      return false;
    }

    @Override
    public boolean isRepeatable() {
      return updated.values().stream().allMatch(Operation::isRepeatable);
    }

    @Override
    public int removes() {
      return removed.size() + updated.values().stream().mapToInt(Operation::removes).sum();
    }

    @Override
    public boolean isAssigning() {
      return updated.values().stream().anyMatch(Operation::isAssigning);
    }

    @Override
    public boolean isAdding() {
      return updated.values().stream().anyMatch(Operation::isAdding);
    }
  }

  /** Deletes the key. */
  record Delete(Reset reset) implements Operation {

    /** The delete as a client sends it. */
    public Delete() {
      this(Reset.NONE);
    }

    @Override
    public StateEdit toEdit(VersionVector seen) {
      return StateEdit.remove(seen).carrying(reset.floors());
    }

    @Override
    public boolean isResetting() {
      return true;
    }

    @Override
    public int removes() {
      return 1;
    }

    @Override
    public boolean isAdding() {
      return false;
    }
  }

  private static StateEdit content(StateEdit edit) {
    return StateEdit.below(SortedEntries.of(StateNode.CONTENT, edit));
  }
}
