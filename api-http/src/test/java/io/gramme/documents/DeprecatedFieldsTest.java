package io.gramme.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.http.system.SystemResource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DeprecatedFieldsTest {

  private static Stream<Map.Entry<String, String>> aliases() {
    return DeprecatedFields.ALIASES.entrySet().stream();
  }

  private static String last(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }

  @ParameterizedTest
  @MethodSource("aliases")
  void returnsTheSameValueUnderBothNames(Map.Entry<String, String> alias) {
    String field = last(alias.getKey());
    for (boolean isInList : List.of(false, true)) {
      JsonNode both = at(alias.getKey(), isInList, Map.of(field, 7, alias.getValue(), 7));
      assertThat(DeprecatedFields.added(at(alias.getKey(), isInList, Map.of(field, 7))))
          .isEqualTo(both);
      assertThat(
              DeprecatedFields.renamed(at(alias.getKey(), isInList, Map.of(alias.getValue(), 7))))
          .isEqualTo(both);
    }
  }

  /** A document with these fields in the place of the last name of a path. */
  private static JsonNode at(String path, boolean isInList, Map<String, Integer> fields) {
    Object content = isInList ? List.of(fields) : fields;
    int dot = path.indexOf('.');
    return new ObjectMapper()
        .valueToTree(dot < 0 ? fields : Map.of(path.substring(0, dot), content));
  }

  @Test
  void changesNoNodeIds() {
    JsonNode hints = at("targets.id", false, Map.of("files_total", 1, "not_notified", 2));
    assertThat(DeprecatedFields.added(hints).get("targets")).isEqualTo(hints.get("targets"));
  }

  @ParameterizedTest
  @MethodSource("aliases")
  void theManualListsBothNames(Map.Entry<String, String> alias) throws IOException {
    assertThat(Files.readString(Path.of("../docs/operate/upgrade.md")))
        .contains("`" + alias.getValue() + "` → `" + last(alias.getKey()) + "`");
  }

  @Test
  void openApiMarksExactlyTheseFieldsAsDeprecated() throws IOException {
    SortedMap<String, String> deprecated = new TreeMap<>();
    try (InputStream in = SystemResource.class.getResourceAsStream("openapi.json")) {
      for (JsonNode path : new ObjectMapper().readTree(in).path("paths"))
        for (JsonNode method : path)
          addDeprecated(
              deprecated,
              "",
              method.path("responses").path("200").path("content").path("application/json"));
    }
    assertThat(deprecated).isEqualTo(DeprecatedFields.ALIASES);
  }

  /** Adds the deprecated name of each field, by the path of the field in its description. */
  private static void addDeprecated(Map<String, String> all, String parent, JsonNode content) {
    JsonNode schema = content.has("schema") ? content.path("schema") : content;
    JsonNode object = schema.has("items") ? schema.path("items") : schema;
    object
        .path("properties")
        .properties()
        .forEach(
            field -> {
              String description = field.getValue().path("description").asText();
              if (field.getValue().path("deprecated").asBoolean())
                all.put(parent + description.replaceAll("Use `|`\\.", ""), field.getKey());
              else addDeprecated(all, parent + field.getKey() + ".", field.getValue());
            });
  }
}
