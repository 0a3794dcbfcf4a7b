package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The types of the page describe the golden overviews, which the tests of the node create. */
class PageTypesTest {

  private static final Path TYPES = Path.of("src/types/overview.d.ts");
  private static final File GOLDEN = new File("../node/src/test/resources/golden/overview");
  private static final Pattern INTERFACE = Pattern.compile("(?s)interface (\\w+) \\{(.*?)\n}");
  private static final Pattern FIELD = Pattern.compile("(?m)^  (\\w+)(\\??): (.+);$");

  private record Field(String owner, String name, boolean isOptional, String type) {}

  private final Map<String, List<Field>> interfaces = new HashMap<>();
  private final Set<Field> expected = new HashSet<>();
  private final Set<Field> found = new HashSet<>();

  @Test
  void overviewsHaveEachFieldWithItsType() throws IOException {
    INTERFACE
        .matcher(Files.readString(TYPES))
        .results()
        .forEach(it -> interfaces.put(it.group(1), fields(it.group(1), it.group(2))));
    for (File file : GOLDEN.listFiles(File::isFile))
      assertThat(has(new ObjectMapper().readTree(file), "Overview")).isTrue();
    assertThat(found).as("fields that some overview has").isNotEmpty().containsAll(expected);
  }

  private static List<Field> fields(String owner, String body) {
    return FIELD
        .matcher(body)
        .results()
        .map(it -> new Field(owner, it.group(1), !it.group(2).isEmpty(), it.group(3)))
        .toList();
  }

  private boolean has(JsonNode value, String type) {
    if (type.contains(" | ")) return Stream.of(type.split(" \\| ")).anyMatch(it -> has(value, it));
    if (type.endsWith("[]"))
      return value.isArray() && value.valueStream().allMatch(it -> has(it, type.replace("[]", "")));
    if (type.startsWith("'")) return type.equals("'" + value.asText() + "'");
    return switch (type) {
      case "string" -> value.isTextual();
      case "number" -> value.isNumber();
      case "boolean" -> value.isBoolean();
      case "null" -> value.isNull();
      default -> {
        if (value.isObject()) interfaces.get(type).forEach(field -> check(value, field));
        yield value.isObject();
      }
    };
  }

  private void check(JsonNode object, Field field) {
    expected.add(field);
    if (field.isOptional() && !object.has(field.name())) return;
    found.add(field);
    assertThat(has(object.path(field.name()), field.type())).as("%s in %s", field, object).isTrue();
  }
}
