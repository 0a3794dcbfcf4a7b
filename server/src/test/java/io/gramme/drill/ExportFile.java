package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The keys in the file of an export. */
record ExportFile(Map<Key, Set<String>> keys) {

  /** A mirror keeps its state in this bucket of its target. */
  private static final String OF_MIRROR = "gramme-mirror";

  private static final int KEYS_SHOWN = 4;

  static ExportFile read(Path file) {
    Map<Key, Set<String>> keys = new HashMap<>();
    List<JsonNode> lines = Folders.read(file).stream().map(Response::parse).toList();
    for (JsonNode line : lines) {
      String name = line.path("bucket").asText();
      if (!line.has("key") || name.equals(OF_MIRROR)) continue;
      Bucket bucket = Bucket.valueOf(name.toUpperCase(Locale.ROOT));
      Key key = new Key(bucket, line.path("key").asText());
      Fault.require(bucket.keys().contains(key), "the export has the unknown key %s", key);
      Fault.require(keys.put(key, bucket.texts(line)) == null, "the export has %s twice", key);
    }
    Fault.require(lines.get(lines.size() - 1).has("end"), "the export has no last line");
    return new ExportFile(keys);
  }

  Set<String> texts(Key key) {
    return keys.getOrDefault(key, Set.of());
  }

  /** A sentence about the keys whose state is not permitted, if there are any. */
  Optional<String> differences(List<Key> expected, Function<Key, Permitted> permitted) {
    List<String> wrong =
        expected.stream()
            .filter(key -> !permitted.apply(key).states().contains(texts(key)))
            .map(key -> key + " has " + Permitted.of(texts(key)) + ", not " + permitted.apply(key))
            .toList();
    if (wrong.isEmpty()) return Optional.empty();
    return Optional.of(
        "%d keys differ: %s"
            .formatted(
                wrong.size(), wrong.stream().limit(KEYS_SHOWN).collect(Collectors.joining("; "))));
  }
}
