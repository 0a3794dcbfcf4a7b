package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Applies the difference between two encodings of an object to the document from which the first
 * was decoded. What the object's class lacks therefore stays.
 *
 * @param addsDefaults whether the result also gets the unchanged fields that the document lacks
 */
record JsonChange(boolean addsDefaults) {

  /** The search for similar elements compares all pairs. In longer arrays, only positions count. */
  private static final int MAX_SEARCHED_ELEMENTS = 1_000;

  private static final int NONE = -1;

  JsonNode apply(JsonNode stored, JsonNode before, JsonNode after) {
    if (stored.equals(before)) return after;
    if (stored.isObject() && before.isObject() && after.isObject())
      return ofObjects(stored, before, after);
    if (before.equals(after) && !addsDefaults) return stored;
    if (stored.isArray() && before.isArray() && after.isArray())
      return ofArrays(stored, before, after);
    return after;
  }

  private JsonNode ofObjects(JsonNode stored, JsonNode before, JsonNode after) {
    ObjectNode result = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) stored);
    for (String name : names(before)) if (!after.has(name)) result.remove(name);
    // The order of a map can be a part of its value.
    if (!sharedNames(before, after).equals(sharedNames(after, before))) result.remove(names(after));
    for (String name : names(after)) {
      JsonNode field = after.get(name);
      if (stored.has(name) && before.has(name))
        result.set(name, apply(stored.get(name), before.get(name), field));
      else if (addsDefaults || !field.equals(before.get(name))) result.set(name, field);
    }
    return result;
  }

  /** A set has its own order, so an element can move in the decoding and in the change. */
  private JsonNode ofArrays(JsonNode stored, JsonNode before, JsonNode after) {
    int[] inBefore = origins(after, before);
    int[] inStored = origins(before, stored);
    ArrayNode result = JsonNodeFactory.instance.arrayNode();
    for (int i = 0; i < after.size(); i++) {
      int origin = inBefore[i];
      boolean isNew = origin == NONE || inStored[origin] == NONE;
      result.add(
          isNew
              ? after.get(i)
              : apply(stored.get(inStored[origin]), before.get(origin), after.get(i)));
    }
    return result;
  }

  /**
   * The position that each element had in an earlier array: that of an equal element, or else of
   * the remaining one with the most equal fields.
   */
  private static int[] origins(JsonNode later, JsonNode earlier) {
    Map<JsonNode, Queue<Integer>> positions = new HashMap<>();
    for (int i = 0; i < earlier.size(); i++)
      positions.computeIfAbsent(earlier.get(i), any -> new ArrayDeque<>(1)).add(i);
    Set<Integer> remaining = new TreeSet<>(IntStream.range(0, earlier.size()).boxed().toList());
    int[] origins = new int[later.size()];
    for (int i = 0; i < origins.length; i++) {
      Queue<Integer> equal = positions.get(later.get(i));
      origins[i] = equal == null || equal.isEmpty() ? NONE : equal.remove();
      remaining.remove(origins[i]);
    }
    for (int i = 0; i < origins.length; i++) {
      if (origins[i] != NONE) continue;
      origins[i] = mostSimilar(later, i, earlier, remaining);
      remaining.remove(origins[i]);
    }
    return origins;
  }

  /** Of equally similar elements, the one at the same position wins, and then the first. */
  private static int mostSimilar(JsonNode later, int at, JsonNode earlier, Set<Integer> remaining) {
    int most = remaining.contains(at) ? equalFields(later.get(at), earlier.get(at)) : 0;
    int best = most > 0 ? at : NONE;
    if (earlier.size() > MAX_SEARCHED_ELEMENTS) return best;
    for (int each : remaining) {
      int equal = equalFields(later.get(at), earlier.get(each));
      if (equal > most) {
        most = equal;
        best = each;
      }
    }
    return best;
  }

  /** Counts at all depths. */
  private static int equalFields(JsonNode one, JsonNode other) {
    if (!one.isContainerNode()) return one.equals(other) ? 1 : 0;
    int equal = 0;
    for (Map.Entry<String, JsonNode> field : one.properties())
      equal += equalFields(field.getValue(), other.path(field.getKey()));
    for (int i = 0; one.isArray() && i < one.size(); i++)
      equal += equalFields(one.get(i), other.path(i));
    return equal;
  }

  private static List<String> sharedNames(JsonNode object, JsonNode other) {
    return names(object).stream().filter(other::has).toList();
  }

  private static List<String> names(JsonNode object) {
    List<String> names = new ArrayList<>();
    object.fieldNames().forEachRemaining(names::add);
    return names;
  }
}
