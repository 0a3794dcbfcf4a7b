package io.gramme.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The deprecated names of fields. A node sends such a field under both names, and a released node
 * under the deprecated name only. {@code @JsonAlias} fails on a document with both.
 */
final class DeprecatedFields {

  /** The deprecated name of each field, by its path. A list element has the path of its list. */
  static final Map<String, String> ALIASES =
      Map.ofEntries(
          alias("owed_since_starts", "pending_repair_starts"),
          alias("partitions_in_doubt", "partitions_unverified"),
          alias("wanted", "pairs.is_due"),
          alias("agreed_millis", "pairs.last_equal_millis"),
          alias("rounds_held", "tombstones.rounds_blocked"),
          alias("last_held", "tombstones.last_block_reason"),
          alias("why", "admission.reason"),
          alias("homes", "targets"),
          alias("owed_partitions", "partitions_pending_repair"),
          alias("partitions_not_looked_at", "outgoing.partitions_not_checked"),
          alias("records_let_go", "outgoing.records_cleaned_up"),
          alias("partitions_then", "nodes.partitions_after"),
          alias("ideal_then", "nodes.ideal_after"),
          alias("files_of", "files_total"),
          alias("bytes_of", "bytes_total"),
          alias("held_micros", "compactions_paused_micros"),
          alias("paused_micros", "writes_paused_micros"),
          alias("owes_repair", "repair_pending"),
          alias("not_told_yet", "not_notified"));

  private DeprecatedFields() {}

  private static Map.Entry<String, String> alias(String name, String path) {
    return Map.entry(path, name);
  }

  /** A sorted copy in which each field also has its deprecated name. */
  static JsonNode added(JsonNode document) {
    return copy(
        ALIASES, document, (fields, names) -> repeat(fields, names.current, names.deprecated));
  }

  /** A sorted copy in which each deprecated field also has its current name. */
  static JsonNode renamed(JsonNode document) {
    return copy(
        ALIASES, document, (fields, names) -> repeat(fields, names.deprecated, names.current));
  }

  private record Names(String current, String deprecated) {}

  private static void repeat(Map<String, JsonNode> fields, String from, String to) {
    if (fields.containsKey(from)) fields.putIfAbsent(to, fields.get(from));
  }

  /**
   * @param aliases the deprecated names by their paths from this value on
   */
  private static JsonNode copy(
      Map<String, String> aliases,
      JsonNode value,
      BiConsumer<Map<String, JsonNode>, Names> change) {
    if (!value.isContainerNode()) return value;
    if (value.isArray()) {
      ArrayNode list = JsonNodeFactory.instance.arrayNode(value.size());
      value.forEach(each -> list.add(copy(aliases, each, change)));
      return list;
    }
    SortedMap<String, JsonNode> fields = new TreeMap<>();
    value.forEachEntry(
        (name, field) -> fields.put(name, copy(below(aliases, name), field, change)));
    aliases.forEach(
        (path, deprecated) -> {
          if (!path.contains(".")) change.accept(fields, new Names(path, deprecated));
        });
    return new ObjectNode(JsonNodeFactory.instance, fields);
  }

  private static Map<String, String> below(Map<String, String> aliases, String field) {
    String prefix = field + ".";
    Map<String, String> below = new HashMap<>();
    aliases.forEach(
        (path, deprecated) -> {
          if (path.startsWith(prefix)) below.put(path.substring(prefix.length()), deprecated);
        });
    return below;
  }
}
