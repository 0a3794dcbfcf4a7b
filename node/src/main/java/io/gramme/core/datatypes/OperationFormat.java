package io.gramme.core.datatypes;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.datatypes.Operation.AddToSketch;
import io.gramme.core.datatypes.Operation.Assign;
import io.gramme.core.datatypes.Operation.Delete;
import io.gramme.core.datatypes.Operation.Increment;
import io.gramme.core.datatypes.Operation.SetFlag;
import io.gramme.core.datatypes.Operation.UpdateMap;
import io.gramme.core.datatypes.Operation.UpdateSet;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The binary form of operations, for the replica that coordinates them. */
public final class OperationFormat {

  private static final int INCREMENT = 0;
  private static final int UPDATE_SET = 1;
  private static final int ASSIGN = 2;
  private static final int SET_FLAG = 3;
  private static final int ADD_TO_SKETCH = 4;
  private static final int UPDATE_MAP = 5;
  private static final int DELETE = 6;

  /** Since format 6. The reset follows, and then an operation of another kind. */
  private static final int WITH_RESET = 7;

  /** More levels than a request may have. */
  private static final int MAX_DEPTH = 32;

  private OperationFormat() {}

  /** The operation as the payload of a write. */
  public static DataTypeUpdate encode(DataType type, Operation operation) {
    ByteWriter out = ByteWriter.growing(64);
    Reset reset = Reset.of(operation);
    if (!reset.isNone()) reset.writeTo(out.writeByte(WITH_RESET));
    write(operation, out);
    return new DataTypeUpdate(type, Blob.wrap(out.toByteArray()), operation.isRepeatable());
  }

  /**
   * Reads the operation of an update.
   *
   * @throws MalformedBytesException if the bytes are not an operation
   */
  public static Operation decode(DataTypeUpdate update) {
    ByteReader in = ByteReader.of(update.operation().bytes());
    Operation operation = read(in, 0);
    in.expectEnd();
    return operation;
  }

  private static void write(Operation operation, ByteWriter out) {
    switch (operation) {
      case Increment it -> out.writeByte(INCREMENT).writeLong(it.amount());
      case UpdateSet it -> {
        out.writeByte(UPDATE_SET);
        writeBlobs(it.added(), out);
        writeBlobs(it.removed(), out);
      }
      case Assign it -> out.writeByte(ASSIGN).writeBlob(it.text());
      case SetFlag it -> out.writeByte(SET_FLAG).writeBoolean(it.isEnabled());
      case AddToSketch it -> {
        out.writeByte(ADD_TO_SKETCH).writeByte(it.precision());
        writeBlobs(it.elements(), out);
      }
      case UpdateMap it -> {
        out.writeByte(UPDATE_MAP).writeVarLong(it.updated().size());
        it.updated().forEach((field, nested) -> write(nested, out.writeBlob(field.text())));
        out.writeVarLong(it.removed().size());
        it.removed().forEach(field -> out.writeBlob(field.text()));
      }
      case Operation.Delete _ -> out.writeByte(DELETE);
    }
  }

  private static Operation read(ByteReader in, int depth) {
    if (depth > MAX_DEPTH) throw new MalformedBytesException("an operation of too many levels");
    int kind = in.readByte();
    return switch (kind) {
      case INCREMENT -> new Increment(in.readLong());
      case UPDATE_SET -> new UpdateSet(readBlobs(in), readBlobs(in));
      case ASSIGN -> new Assign(in.readBlob());
      case SET_FLAG -> new SetFlag(in.readBoolean());
      case ADD_TO_SKETCH -> new AddToSketch(in.readByte(), readBlobs(in));
      case UPDATE_MAP -> new UpdateMap(readUpdated(in, depth + 1), readRemoved(in));
      case DELETE -> new Delete();
      case WITH_RESET -> Reset.readFrom(in).addedTo(read(in, depth + 1));
      default -> throw new MalformedBytesException("unknown operation " + kind);
    };
  }

  private static SortedMap<Field, Operation> readUpdated(ByteReader in, int depth) {
    SortedMap<Field, Operation> updated = new TreeMap<>();
    for (int i = in.readCount(2); i > 0; i--) updated.put(readField(in), read(in, depth));
    return updated;
  }

  private static SortedSet<Field> readRemoved(ByteReader in) {
    SortedSet<Field> removed = new TreeSet<>();
    for (int i = in.readCount(1); i > 0; i--) removed.add(readField(in));
    return removed;
  }

  private static Field readField(ByteReader in) {
    Blob text = in.readBlob();
    return Field.parse(text)
        .orElseThrow(() -> new MalformedBytesException("the field " + text + " has no type"));
  }

  private static void writeBlobs(SortedSet<Blob> blobs, ByteWriter out) {
    out.writeVarLong(blobs.size());
    blobs.forEach(out::writeBlob);
  }

  private static SortedSet<Blob> readBlobs(ByteReader in) {
    SortedSet<Blob> blobs = new TreeSet<>();
    for (int i = in.readCount(1); i > 0; i--) blobs.add(in.readBlob());
    return blobs;
  }
}
