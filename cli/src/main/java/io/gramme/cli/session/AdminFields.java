package io.gramme.cli.session;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * Reads fields of the admin interface that released nodes send under a deprecated name only. Such a
 * node can be a member of the same ring.
 */
public final class AdminFields {

  /** The deprecated name of each field, by its current name. */
  private static final Map<String, String> DEPRECATED =
      Map.ofEntries(
          alias("homes", "targets"),
          alias("owed_partitions", "partitions_pending_repair"),
          alias("partitions_in_doubt", "partitions_unverified"),
          alias("why", "reason"),
          alias("partitions_then", "partitions_after"),
          alias("ideal_then", "ideal_after"),
          alias("bytes_of", "bytes_total"),
          alias("paused_micros", "writes_paused_micros"),
          alias("owes_repair", "repair_pending"));

  private AdminFields() {}

  private static Map.Entry<String, String> alias(String deprecated, String name) {
    return Map.entry(name, deprecated);
  }

  /** Returns a field by its current name, or else by its deprecated name. */
  public static JsonNode read(JsonNode tree, String name) {
    JsonNode field = tree.path(name);
    return field.isMissingNode() ? tree.path(DEPRECATED.getOrDefault(name, name)) : field;
  }
}
