package io.gramme.pb.datatype;

import com.google.protobuf.ByteString;
import io.gramme.api.datatypes.DataTypeRules;
import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Excerpt;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.MapField;
import io.gramme.pb.wire.MapOp;
import io.gramme.pb.wire.MapUpdate;
import io.gramme.pb.wire.Op;
import io.gramme.pb.wire.SetOp;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts the message of an update to an operation. Several updates of one field become one, in
 * which the later one decides.
 *
 * @param precision precision of a HyperLogLog
 * @param hasContext whether the client has sent a context
 */
record OperationReader(int precision, boolean hasContext) {

  private static final String INVALID = "Message decoding error: ";

  /** The operation on a key of this type. */
  Operation read(DataType type, Op op) throws RejectedException {
    DataType sent = typeOf(op);
    if (sent != type)
      throw new RejectedException(
          "Operation type is `" + sent.text() + "` but bucket type is `" + type.text() + "`");
    return switch (type) {
      case COUNTER -> new Operation.Increment(op.getCounter().getIncrement());
      case SET -> set(List.of(op.getSet()));
      case GSET -> new Operation.UpdateSet(elements(op.getGset().getAddsList()), new TreeSet<>());
      case HLL -> new Operation.AddToSketch(precision, elements(op.getHll().getAddsList()));
      case MAP -> map(List.of(op.getMap()), 1);
      case REGISTER, FLAG -> throw new IllegalArgumentException("no key is a " + type.text());
    };
  }

  private static DataType typeOf(Op op) throws RejectedException {
    List<DataType> types = new ArrayList<>(1);
    if (op.hasCounter()) types.add(DataType.COUNTER);
    if (op.hasSet()) types.add(DataType.SET);
    if (op.hasMap()) types.add(DataType.MAP);
    if (op.hasHll()) types.add(DataType.HLL);
    if (op.hasGset()) types.add(DataType.GSET);
    if (types.size() != 1)
      throw new RejectedException(INVALID + "an update has one operation, not " + types.size());
    return types.get(0);
  }

  /**
   * An element can be among both adds and removes. As in Riak, a context limits the remove to what
   * the client has read, so the add stays.
   */
  private Operation set(List<SetOp> changes) {
    SortedSet<Blob> added = new TreeSet<>();
    SortedSet<Blob> removed = new TreeSet<>();
    for (SetOp change : changes) {
      SortedSet<Blob> removes = elements(change.getRemovesList());
      removes.forEach(added::remove);
      removed.addAll(removes);
      for (Blob element : elements(change.getAddsList()))
        if (hasContext || !removes.contains(element)) added.add(element);
    }
    return new Operation.UpdateSet(added, removed);
  }

  private static SortedSet<Blob> elements(List<ByteString> sent) {
    SortedSet<Blob> elements = new TreeSet<>();
    for (ByteString element : sent) elements.add(Bytes.blob(element));
    return elements;
  }

  /**
   * @param maps number of maps from the key to this one, with both
   */
  private Operation map(List<MapOp> changes, int maps) throws RejectedException {
    Optional<String> tooDeep = DataTypeRules.depthProblem(maps);
    if (tooDeep.isPresent()) throw new RejectedException(tooDeep.get());
    Map<Field, List<MapUpdate>> updates = new TreeMap<>();
    SortedSet<Field> removed = new TreeSet<>();
    for (MapOp change : changes) {
      for (MapField name : change.getRemovesList()) {
        Field field = field(name);
        removed.add(field);
        updates.remove(field);
      }
      for (MapUpdate update : change.getUpdatesList())
        updates.computeIfAbsent(fieldOf(update), any -> new ArrayList<>(1)).add(update);
    }
    SortedMap<Field, Operation> updated = new TreeMap<>();
    for (var each : updates.entrySet())
      updated.put(each.getKey(), merged(each.getKey().type(), each.getValue(), maps));
    return new Operation.UpdateMap(updated, removed);
  }

  private Operation merged(DataType type, List<MapUpdate> updates, int maps)
      throws RejectedException {
    MapUpdate last = updates.get(updates.size() - 1);
    return switch (type) {
      case COUNTER -> new Operation.Increment(sum(updates));
      case SET -> set(updates.stream().map(MapUpdate::getSet).toList());
      case REGISTER -> new Operation.Assign(Bytes.blob(last.getRegister()));
      case FLAG -> new Operation.SetFlag(last.getFlag() == MapUpdate.Flag.ENABLE);
      case MAP -> map(updates.stream().map(MapUpdate::getMap).toList(), maps + 1);
      case GSET, HLL -> throw new IllegalArgumentException("no field is a " + type.text());
    };
  }

  private static long sum(List<MapUpdate> updates) throws RejectedException {
    BigInteger sum = BigInteger.ZERO;
    for (MapUpdate update : updates)
      sum = sum.add(BigInteger.valueOf(update.getCounter().getIncrement()));
    if (sum.bitLength() >= Long.SIZE)
      throw new RejectedException("the increments of one field have at most 64 bits together");
    return sum.longValue();
  }

  private static Field fieldOf(MapUpdate update) throws RejectedException {
    Field field = field(update.getField());
    boolean hasOperation =
        switch (update.getField().getType()) {
          case COUNTER -> update.hasCounter();
          case SET -> update.hasSet();
          case REGISTER -> update.hasRegister();
          case FLAG -> update.hasFlag();
          case MAP -> update.hasMap();
        };
    if (hasOperation) return field;
    throw new RejectedException(
        INVALID + "the update of " + new Excerpt(field.text().text()) + " has no such operation");
  }

  private static Field field(MapField field) throws RejectedException {
    if (!field.hasName() || !field.hasType())
      throw new RejectedException(INVALID + "a field of a map has a name and a type");
    return Field.of(Bytes.blob(field.getName()), DataType.valueOf(field.getType().name()));
  }
}
