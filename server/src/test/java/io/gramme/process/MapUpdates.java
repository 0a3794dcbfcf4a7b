package io.gramme.process;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.pb.wire.MapEntry;
import io.gramme.pb.wire.MapField;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * One update of a map or field in the forms of both ports.
 *
 * @param message the text form of the message
 */
record MapUpdates(String json, String message) {

  /** A random update of a map, with at most this number of maps below it. */
  static MapUpdates random(Random random, int depth) {
    List<String> updates = new ArrayList<>();
    List<String> removes = new ArrayList<>();
    StringBuilder message = new StringBuilder("map {");
    for (MapField.Type type : MapField.Type.values()) {
      String name = List.of("a", "", "b_set").get(random.nextInt(3));
      String field = "{ name: '" + name + "' type: " + type + " }";
      if (random.nextInt(4) == 0) {
        removes.add('"' + text(name, type) + '"');
        message.append(" removes ").append(field);
      }
      if (random.nextBoolean() && (type != MapField.Type.MAP || depth > 0)) {
        MapUpdates update = of(type, random, depth);
        updates.add('"' + text(name, type) + "\":" + update.json());
        message.append(" updates { field %s %s }".formatted(field, update.message()));
      }
    }
    String json = "{\"update\":{" + String.join(",", updates) + "},\"remove\":" + removes + "}";
    return new MapUpdates(json, message + "}");
  }

  private static MapUpdates of(MapField.Type type, Random random, int depth) {
    int n = random.nextInt(5) - 2;
    return switch (type) {
      case COUNTER -> new MapUpdates("" + n, "counter { increment: " + n + " }");
      case SET ->
          new MapUpdates(
              "{\"add\":\"%d\",\"remove\":\"%d\"}".formatted(n, n + 1),
              "set { adds: '%d' removes: '%d' }".formatted(n, n + 1));
      case REGISTER -> new MapUpdates("\"" + n + "\"", "register: '" + n + "'");
      case FLAG ->
          n > 0
              ? new MapUpdates("\"enable\"", "flag: ENABLE")
              : new MapUpdates("\"disable\"", "flag: DISABLE");
      case MAP -> random(random, depth - 1);
    };
  }

  /** The entries of a message as HTTP shows them. */
  static ObjectNode tree(List<MapEntry> entries) {
    ObjectNode tree = JsonNodeFactory.instance.objectNode();
    for (MapEntry entry : entries) {
      MapField.Type type = entry.getField().getType();
      tree.set(
          text(entry.getField().getName().toStringUtf8(), type),
          switch (type) {
            case COUNTER -> tree.numberNode(entry.getCounter());
            case SET ->
                tree.arrayNode()
                    .addAll(
                        entry.getSetList().stream()
                            .map(it -> tree.textNode(it.toStringUtf8()))
                            .toList());
            case REGISTER -> tree.textNode(entry.getRegister().toStringUtf8());
            case FLAG -> tree.booleanNode(entry.getFlag());
            case MAP -> tree(entry.getEntriesList());
          });
    }
    return tree;
  }

  private static String text(String name, MapField.Type type) {
    return name + "_" + type.name().toLowerCase(Locale.ROOT);
  }
}
