package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.terminal.Table;
import io.gramme.cluster.buckets.BucketProperties;
import java.util.List;

/**
 * The table of {@code types}. It shows what each type does, because some properties have no effect
 * beside others.
 */
final class TypeTable {

  private static final String MAJORITY = "majority";

  private TypeTable() {}

  static List<String> lines(JsonNode types) {
    Table table = Table.of("type", "content", "concurrent writes", "n_val", "r", "w", "durability");
    for (JsonNode type : types) {
      JsonNode properties = type.path("props");
      boolean isConsistent = properties.has(BucketProperties.CONSENSUS);
      table =
          table.row(
              type.path("name").asText(),
              properties.path(BucketProperties.DATA_TYPE).asText("values"),
              isConsistent ? "one at a time" : resolution(properties),
              properties.path("n_val").asText(),
              isConsistent ? MAJORITY : properties.path("r").asText(),
              isConsistent ? MAJORITY : properties.path("w").asText(),
              isConsistent ? "sync" : properties.path("gramme_durability").asText());
    }
    return table.lines();
  }

  private static String resolution(JsonNode properties) {
    if (properties.has(BucketProperties.DATA_TYPE)) return "merged";
    boolean hasSiblings =
        properties.path("allow_mult").asBoolean()
            && !properties.path("last_write_wins").asBoolean();
    return hasSiblings ? "kept as siblings" : "last one wins";
  }
}
