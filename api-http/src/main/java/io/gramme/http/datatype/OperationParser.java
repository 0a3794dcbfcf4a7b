package io.gramme.http.datatype;

import io.gramme.api.datatypes.DataTypeRules;
import io.gramme.api.text.UnknownPart;
import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.Operation.AddToSketch;
import io.gramme.core.datatypes.Operation.Assign;
import io.gramme.core.datatypes.Operation.Increment;
import io.gramme.core.datatypes.Operation.SetFlag;
import io.gramme.core.datatypes.Operation.UpdateMap;
import io.gramme.core.datatypes.Operation.UpdateSet;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Excerpt;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts the JSON body of an update to an operation. All methods throw {@link
 * IllegalArgumentException} with a text for the client if the body is invalid.
 *
 * @param precision precision of a HyperLogLog
 */
record OperationParser(int precision) {

  private static final Set<String> ADDS = Set.of("add", "add_all");
  private static final Set<String> SET_UPDATES = Set.of("add", "add_all", "remove", "remove_all");
  private static final Set<String> MAP_UPDATES = Set.of("update", "remove");

  /**
   * The operation on a key or field.
   *
   * @param json the body without its context
   */
  Operation parse(DataType type, Object json) {
    return parse(type, json, 1);
  }

  private Operation parse(DataType type, Object json, int maps) {
    return switch (type) {
      case COUNTER -> new Increment(amount(json));
      case SET -> set(object(type, json, SET_UPDATES));
      case GSET -> set(object(type, json, ADDS));
      case HLL -> new AddToSketch(precision, elements(object(type, json, ADDS), "add", "add_all"));
      case MAP -> map(object(type, json, MAP_UPDATES), maps);
      case REGISTER -> new Assign(register(json));
      case FLAG -> new SetFlag(flag(json));
    };
  }

  private static long amount(Object json) {
    if ("increment".equals(json)) return 1;
    if ("decrement".equals(json)) return -1;
    if (json instanceof Map<?, ?> operations && operations.size() == 1) {
      if (operations.containsKey("increment")) return integer(operations.get("increment"));
      if (operations.containsKey("decrement")
          && integer(operations.get("decrement")) != Long.MIN_VALUE)
        return -integer(operations.get("decrement"));
    }
    return integer(json);
  }

  private static long integer(Object json) {
    if (json instanceof Integer || json instanceof Long) return ((Number) json).longValue();
    throw new IllegalArgumentException(
        "an update of a counter is one 64-bit integer, \"increment\", \"decrement\","
            + " {\"increment\":5} or {\"decrement\":5}");
  }

  private static UpdateSet set(Map<String, Object> operations) {
    return new UpdateSet(
        elements(operations, "add", "add_all"), elements(operations, "remove", "remove_all"));
  }

  private static SortedSet<Blob> elements(Map<String, Object> operations, String one, String all) {
    SortedSet<Blob> elements = new TreeSet<>();
    if (operations.containsKey(one)) elements.add(text(operations.get(one)));
    if (!operations.containsKey(all)) return elements;
    if (!(operations.get(all) instanceof List<?> list))
      throw new IllegalArgumentException(all + " needs a list of texts");
    for (Object element : list) elements.add(text(element));
    return elements;
  }

  private UpdateMap map(Map<String, Object> operations, int maps) {
    Optional<String> tooDeep = DataTypeRules.depthProblem(maps);
    if (tooDeep.isPresent()) throw new IllegalArgumentException(tooDeep.get());
    SortedMap<Field, Operation> updated = new TreeMap<>();
    Object updates = operations.getOrDefault("update", Map.of());
    if (!(updates instanceof Map<?, ?> fields))
      throw new IllegalArgumentException("update needs an object with one entry for each field");
    fields.forEach((name, change) -> {
      Field field = field(name);
      updated.put(field, parse(field.type(), change, maps + 1));
    });
    SortedSet<Field> removed = new TreeSet<>();
    Object removes = operations.getOrDefault("remove", List.of());
    // null is no name, and List.of does not accept it.
    for (Object name :
        removes instanceof List<?> names ? names : Collections.singletonList(removes))
      removed.add(field(name));
    return new UpdateMap(updated, removed);
  }

  private static Field field(Object name) {
    return Field.parse(text(name))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the name of a field ends with _counter, _set, _register, _flag or _map: "
                    + new Excerpt(String.valueOf(name))));
  }

  private static Blob register(Object json) {
    return text(
        json instanceof Map<?, ?> operations && operations.size() == 1
            ? operations.get("assign")
            : json);
  }

  private static boolean flag(Object json) {
    if ("enable".equals(json)) return true;
    if ("disable".equals(json)) return false;
    throw new IllegalArgumentException("an update of a flag is \"enable\" or \"disable\"");
  }

  private static Blob text(Object json) {
    if (json instanceof String text) return Blob.utf8(text);
    throw new IllegalArgumentException("elements, registers and names are Unicode texts");
  }

  private static Map<String, Object> object(DataType type, Object json, Set<String> permitted) {
    Map<String, Object> operations = new HashMap<>();
    if (json instanceof Map<?, ?> object)
      object.forEach((name, value) -> operations.put(String.valueOf(name), value));
    Optional<UnknownPart> unknown = UnknownPart.fieldIn(operations.keySet(), permitted);
    if (unknown.isPresent()) throw new IllegalArgumentException(unknown.get().sentence());
    if (!operations.isEmpty()) return operations;
    throw new IllegalArgumentException(
        "an update of a "
            + type.text()
            + " is an object with "
            + String.join(", ", new TreeSet<>(permitted)));
  }
}
