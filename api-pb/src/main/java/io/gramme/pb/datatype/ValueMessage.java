package io.gramme.pb.datatype;

import com.google.protobuf.ByteString;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Field;
import io.gramme.core.model.DataType;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.wire.MapEntry;
import io.gramme.pb.wire.MapField;
import java.util.List;

/** Converts the value of a convergent data type to its message. */
record ValueMessage(DataType type, DataValue value) {

  /** The sentence for a value that does not {@linkplain #fits fit}. */
  static final String TOO_LARGE =
      "a counter of the key has more than the 64 bits of this port; read it over HTTP";

  /** Whether no counter has outgrown its field. */
  boolean fits() {
    return fits(value);
  }

  private static boolean fits(DataValue value) {
    if (value instanceof DataValue.Number number) return number.value().bitLength() < Long.SIZE;
    return !(value instanceof DataValue.Fields map)
        || map.values().values().stream().allMatch(ValueMessage::fits);
  }

  /** The message of a value that fits. */
  io.gramme.pb.wire.DataValue message() {
    var message = io.gramme.pb.wire.DataValue.newBuilder();
    return (switch (type) {
          case COUNTER -> message.setCounter(number(value));
          case SET -> message.addAllSet(elements(value));
          case GSET -> message.addAllGset(elements(value));
          case HLL -> message.setHll(number(value));
          case MAP -> message.addAllEntries(entries(value));
          case REGISTER, FLAG -> throw new IllegalArgumentException("no key is a " + type.text());
        })
        .build();
  }

  private static List<MapEntry> entries(DataValue map) {
    return ((DataValue.Fields) map)
        .values().entrySet().stream().map(each -> entry(each.getKey(), each.getValue())).toList();
  }

  private static MapEntry entry(Field field, DataValue value) {
    MapField.Type type = MapField.Type.valueOf(field.type().name());
    MapEntry.Builder entry =
        MapEntry.newBuilder()
            .setField(MapField.newBuilder().setName(Bytes.of(field.name())).setType(type));
    return (switch (type) {
          case COUNTER -> entry.setCounter(number(value));
          case SET -> entry.addAllSet(elements(value));
          case REGISTER -> entry.setRegister(Bytes.of(((DataValue.Text) value).value()));
          case FLAG -> entry.setFlag(((DataValue.Flag) value).value());
          case MAP -> entry.addAllEntries(entries(value));
        })
        .build();
  }

  private static long number(DataValue number) {
    return ((DataValue.Number) number).value().longValueExact();
  }

  private static List<ByteString> elements(DataValue set) {
    return ((DataValue.Elements) set).values().stream().map(Bytes::of).toList();
  }
}
