package io.gramme.core.datatypes;

import io.gramme.core.causality.Floors;
import io.gramme.core.causality.State;
import io.gramme.core.causality.StateNode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The value of a key or field with a convergent data type. */
public sealed interface DataValue {

  /** A counter, or the estimate of a HyperLogLog. */
  record Number(BigInteger value) implements DataValue {}

  /** A set, in the order of the bytes. */
  record Elements(List<Blob> values) implements DataValue {
    public Elements {
      values = List.copyOf(values);
    }
  }

  /** A register. */
  record Text(Blob value) implements DataValue {}

  /** A flag. */
  record Flag(boolean value) implements DataValue {}

  /** A map, by the full names of its fields. */
  record Fields(SortedMap<Field, DataValue> values) implements DataValue {
    public Fields {
      values = Collections.unmodifiableSortedMap(values);
    }
  }

  /** The value that follows from the merged state. */
  static DataValue of(DataType type, State state) {
    return of(type, state.root(), state.floors());
  }

  private static DataValue of(DataType type, StateNode node, Floors floors) {
    StateNode content = node.child(StateNode.CONTENT);
    return switch (type) {
      case COUNTER -> new Number(WriterTotals.sum(content.dots(), floors));
      case HLL ->
          new Number(BigInteger.valueOf(SketchUnion.merge(content.dots(), floors).estimate()));
      case SET, GSET -> new Elements(elements(node));
      case REGISTER -> new Text(TimedText.latest(content.dots()));
      case FLAG -> new Flag(content.exists());
      case MAP -> new Fields(fields(node, floors));
    };
  }

  private static List<Blob> elements(StateNode set) {
    List<Blob> elements = new ArrayList<>(set.below().size());
    set.below()
        .forEach((element, node) -> {
          if (node.exists()) elements.add(element);
        });
    return elements;
  }

  private static SortedMap<Field, DataValue> fields(StateNode map, Floors floors) {
    SortedMap<Field, DataValue> fields = new TreeMap<>();
    map.below()
        .forEach((name, node) -> {
          if (node.exists())
            Field.parse(name)
                .ifPresent(field -> fields.put(field, of(field.type(), node, floors.of(name))));
        });
    return fields;
  }
}
