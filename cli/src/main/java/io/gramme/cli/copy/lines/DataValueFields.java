package io.gramme.cli.copy.lines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Field;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import java.util.SortedMap;
import java.util.TreeMap;

/** The value of a counter, set or map in a line. It has the form in which HTTP returns it. */
final class DataValueFields {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private DataValueFields() {}

  static JsonNode write(DataValue value, TextCode code) {
    if (value instanceof DataValue.Number number) return NODES.numberNode(number.value());
    if (value instanceof DataValue.Text register)
      return NODES.textNode(code.text(register.value()));
    if (value instanceof DataValue.Flag flag) return NODES.booleanNode(flag.value());
    if (value instanceof DataValue.Elements set) {
      ArrayNode elements = NODES.arrayNode();
      for (Blob element : set.values()) elements.add(code.text(element));
      return elements;
    }
    ObjectNode fields = NODES.objectNode();
    ((DataValue.Fields) value)
        .values()
        .forEach((field, content) -> fields.set(code.text(field.text()), write(content, code)));
    return fields;
  }

  static DataValue read(DataType type, Part value) {
    value.require(!value.node().isMissingNode(), "present");
    return switch (type) {
      case COUNTER, HLL -> {
        value.require(value.node().isIntegralNumber(), "an integer");
        yield new DataValue.Number(value.node().bigIntegerValue());
      }
      case SET, GSET ->
          new DataValue.Elements(
              value.elements().stream().map(Part::bytes).sorted().distinct().toList());
      case REGISTER -> new DataValue.Text(value.bytes());
      case FLAG -> new DataValue.Flag(value.isTrue());
      case MAP -> new DataValue.Fields(readFields(value));
    };
  }

  private static SortedMap<Field, DataValue> readFields(Part map) {
    SortedMap<Field, DataValue> fields = new TreeMap<>();
    for (Part part : map.fields()) {
      Field field =
          Field.parse(map.code().bytes(part.name()))
              .orElseThrow(() ->
                  part.invalid("a name that ends in _counter, _set, _register, _flag or _map"));
      fields.put(field, read(field.type(), part));
    }
    return fields;
  }
}
