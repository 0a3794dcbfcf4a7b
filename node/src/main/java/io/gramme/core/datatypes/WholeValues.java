package io.gramme.core.datatypes;

import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.State;
import io.gramme.core.causality.StateEdit;
import io.gramme.core.causality.StateNode;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts between states and whole values, for import and export. */
public final class WholeValues {

  private WholeValues() {}

  /** The edit that gives an empty state this value. */
  public static StateEdit editOf(DataValue value) {
    if (value instanceof DataValue.Number number)
      return content(WriterTotals.encoded(number.value()));
    if (value instanceof DataValue.Fields map) {
      SortedMap<Blob, StateEdit> fields = new TreeMap<>();
      map.values().forEach((field, content) -> fields.put(field.text(), editOf(content)));
      return StateEdit.below(SortedEntries.copyOf(fields));
    }
    return operationOf(value).toEdit(VersionVector.EMPTY);
  }

  /** The edit that gives an empty state this sketch. */
  public static StateEdit editOf(HyperLogLog sketch) {
    return content(sketch.encoded());
  }

  /** The sketch in the state of a HyperLogLog. Its {@link DataValue} is only the estimate. */
  public static HyperLogLog sketchOf(State state) {
    return SketchUnion.merge(state.root().child(StateNode.CONTENT).dots(), state.floors());
  }

  private static Operation operationOf(DataValue value) {
    if (value instanceof DataValue.Text register) return new Operation.Assign(register.value());
    if (value instanceof DataValue.Flag flag) return new Operation.SetFlag(flag.value());
    List<Blob> elements = ((DataValue.Elements) value).values();
    return new Operation.UpdateSet(new TreeSet<>(elements), new TreeSet<>());
  }

  private static StateEdit content(Blob payload) {
    return StateEdit.below(SortedEntries.of(StateNode.CONTENT, StateEdit.put(payload)));
  }
}
