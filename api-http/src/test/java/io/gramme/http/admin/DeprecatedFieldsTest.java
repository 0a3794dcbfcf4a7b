package io.gramme.http.admin;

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
    Map<String, Object> both = Map.of(field, 7, alias.getValue(), 7);
    if (field.equals(alias.getKey())) {
      assertThat(DeprecatedFields.added(Map.of(field, 7))).isEqualTo(both);
    } else {
      String parent = alias.getKey().replace("." + field, "");
      assertThat(DeprecatedFields.added(Map.of(parent, Map.of(field, 7))))
          .isEqualTo(Map.of(parent, both));
      assertThat(DeprecatedFields.added(Map.of(parent, List.of(Map.of(field, 7)))))
          .isEqualTo(Map.of(parent, List.of(both)));
    }
  }

  @Test
  void changesNoNodeIds() {
    Map<String, Object> targets = Map.of("targets", Map.of("files_total", 1, "not_notified", 2));
    assertThat(DeprecatedFields.added(targets).get("targets")).isEqualTo(targets.get("targets"));
  }

  @ParameterizedTest
  @MethodSource("aliases")
  void theManualListsBothNames(Map.Entry<String, String> alias) throws IOException {
    assertThat(Files.readString(Path.of("../docs/DEPRECATED.md")))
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
