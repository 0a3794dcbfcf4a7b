package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Floors;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.SketchPart;
import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.State;
import io.gramme.core.causality.StateNode;
import io.gramme.core.causality.Total;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.datatypes.Operation.Delete;
import io.gramme.core.datatypes.Operation.UpdateMap;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the node that receives a remove has read of the counters in it. No replica could add that: a
 * concurrent increment may already have replaced the total that the client has read.
 *
 * @param read versions that the coordinating replica merges first; none if the context stands for
 *     all their effects. The floors of an earlier reset may be gone, so no replica may have this
 *     reset without that one
 * @param floors the totals and the floors of the removed counters
 */
public record Reset(Siblings read, Floors floors) {

  public static final Reset NONE = new Reset(Siblings.NONE, Floors.NONE);

  /**
   * The operation with its reset.
   *
   * @param context what the client has read
   * @param siblings what the node has read afterwards
   * @return empty if the read cannot separate the client's part from the rest
   */
  public static Optional<Operation> prepare(
      DataType type, Operation operation, VersionVector context, Siblings siblings) {
    State read = siblings.state();
    if (type == DataType.HLL)
      return Optional.of(operation).filter(it -> !voidsUnread(context, read));
    if (!siblings.seen().covers(context.withoutRequests())) return Optional.empty();
    Reading reading = new Reading(context);
    Floors floors =
        operation instanceof UpdateMap map
            ? reading.ofUpdate(map, read.root(), read.floors())
            : reading.ofRemoved(type, type == DataType.COUNTER, read.root(), read.floors());
    if (reading.hasChanged) return Optional.empty();
    boolean addsToContext =
        !context.covers(read.seen().withoutRequests()) || read.pendingRemoves() > 0;
    return Optional.of(
        new Reset(addsToContext ? siblings : Siblings.NONE, floors).addedTo(operation));
  }

  /** The floors for a write that replaces all of a state. */
  public static Floors floorsOf(DataType type, State read) {
    if (type == DataType.HLL) return Floors.ofSketch(read);
    return new Reading(read.seen()).ofRemoved(type, false, read.root(), read.floors());
  }

  /** Whether a state has floors, or a payload for them, which version 0.6.0 would misread. */
  public static boolean needsFormat6(DataType type, State state) {
    return !state.floors().isEmpty() || needsFormat6(type, state.root());
  }

  private static boolean needsFormat6(DataType type, StateNode node) {
    List<Blob> payloads = node.child(StateNode.CONTENT).dots().values();
    if (type == DataType.COUNTER) return payloads.stream().anyMatch(Total::namesRun);
    if (type == DataType.HLL) return payloads.stream().anyMatch(SketchPart::isOfFormat6);
    return type == DataType.MAP
        && node.below().keys().stream()
            .flatMap(name -> Field.parse(name).stream())
            .anyMatch(field -> needsFormat6(field.type(), node.child(field.text())));
  }

  private static boolean voidsUnread(VersionVector context, State sketch) {
    SortedEntries<Dot, Blob> unread =
        sketch.root().child(StateNode.CONTENT).dots().only(it -> !context.covers(it));
    VersionVector deleted = sketch.floors().deleted();
    return unread.keys().stream()
        .map(dot -> SketchPart.of(dot, unread.getOrDefault(dot, Blob.EMPTY)))
        .anyMatch(part -> part.hasFoldedAnyOf(context) && !part.hasFoldedAnyOf(deleted));
  }

  /** The reset of an operation; {@link #NONE} if it has none. */
  public static Reset of(Operation operation) {
    if (operation instanceof UpdateMap map) return map.reset();
    return operation instanceof Delete delete ? delete.reset() : NONE;
  }

  Operation addedTo(Operation operation) {
    if (operation instanceof UpdateMap map)
      return new UpdateMap(map.updated(), map.removed(), this);
    return operation instanceof Delete ? new Delete(this) : operation;
  }

  boolean isNone() {
    return read.isEmpty() && floors.isEmpty();
  }

  void writeTo(ByteWriter out) {
    read.writeTo(out);
    floors.writeTo(out);
  }

  static Reset readFrom(ByteReader in) {
    return new Reset(Siblings.readFrom(in), Floors.readFrom(in));
  }

  /** Collects the floors of the counters that an operation removes. */
  private static final class Reading {

    private final VersionVector context;
    private boolean hasChanged;

    Reading(VersionVector context) {
      this.context = context;
    }

    Floors ofUpdate(UpdateMap update, StateNode map, Floors floors) {
      SortedMap<Blob, Floors> fields = new TreeMap<>();
      for (Field field : update.removed()) {
        Blob name = field.text();
        fields.put(name, ofRemoved(field.type(), true, map.child(name), floors.of(name)));
      }
      for (var entry : update.updated().entrySet()) {
        Blob name = entry.getKey().text();
        if (!(entry.getValue() instanceof UpdateMap nested)) continue;
        // A removed map has all floors already, but its named counters must be unchanged too.
        fields.putIfAbsent(name, ofUpdate(nested, map.child(name), floors.of(name)));
      }
      return Floors.ofMap(fields);
    }

    Floors ofRemoved(DataType type, boolean isNamed, StateNode node, Floors floors) {
      if (type == DataType.COUNTER) return ofCounter(isNamed, node, floors);
      if (type != DataType.MAP) return Floors.NONE;
      SortedMap<Blob, Floors> fields = new TreeMap<>();
      for (List<Blob> names : List.of(node.below().keys(), floors.tree().below().keys())) {
        for (Blob name : names) {
          DataType inner = Field.parse(name).map(Field::type).orElse(DataType.FLAG);
          fields.computeIfAbsent(
              name, it -> ofRemoved(inner, false, node.child(it), floors.of(it)));
        }
      }
      return Floors.ofMap(fields);
    }

    private Floors ofCounter(boolean isNamed, StateNode counter, Floors floors) {
      List<Total> read = new ArrayList<>(floors.totals());
      counter
          .child(StateNode.CONTENT)
          .dots()
          .forEach((dot, payload) -> {
            // The total of an import never continues.
            if (dot.isImported()) {
              hasChanged |= isNamed && !context.covers(dot);
              return;
            }
            Total total = Total.of(dot, payload);
            if (context.covers(dot)) read.add(total);
            else hasChanged |= isNamed || hasReadBeginOf(total);
          });
      return Floors.ofCounter(read);
    }

    private boolean hasReadBeginOf(Total total) {
      return context.counterOf(total.dot().writerId()) >= total.run();
    }
  }
}
