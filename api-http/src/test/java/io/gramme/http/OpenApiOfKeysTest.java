package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.http.exchange.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The document has all that a generated client needs for keys. */
class OpenApiOfKeysTest {

  private static final String PLAIN = "/buckets/{bucket}";
  private static final String TYPED = "/types/{type}" + PLAIN;

  @AutoClose private static RunningServer server;
  private static JsonNode document;

  @BeforeAll
  static void start() throws IOException {
    server = RunningServer.start();
    document = new ObjectMapper().readTree(server.send("GET /openapi.json HTTP/1.1").body());
    String json = " HTTP/1.1\nContent-Type: application/json\n\n";
    server.send("POST /types/sets" + json + "{\"props\":{\"datatype\":\"set\"}}");
    server.send("PUT /buckets/old/props" + json + "{\"props\":{\"allow_mult\":true}}");
  }

  static boolean isOfKeys(String path) {
    return path.contains(PLAIN);
  }

  @Test
  void describesEveryKindOfKey() {
    assertThat(paths())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Route.OfKey.Content.values()).flatMap(OpenApiOfKeysTest::pathsOf).toList());
  }

  /** The type {@code default} has no datatype, and only that type has old counters. */
  private static Stream<String> pathsOf(Route.OfKey.Content content) {
    return switch (content) {
      case VALUE ->
          Stream.of("/keys/{key}", "/keys", "/batch")
              .flatMap(path -> Stream.of(PLAIN + path, TYPED + path));
      case DATA_TYPE -> Stream.of(TYPED + "/datatypes/{key}", TYPED + "/datatypes");
      case OLD_COUNTER -> Stream.of(PLAIN + "/counters/{key}");
    };
  }

  @Test
  void describesExactlyTheMethodsThatTheNodeAllows() {
    for (String path : paths()) {
      String allowed = server.send("OPTIONS " + example(path) + " HTTP/1.1").header("Allow");
      List<String> methods = new ArrayList<>(List.of(allowed.toLowerCase(Locale.ROOT).split(", ")));
      methods.remove("head");
      // The node allows GET here as Riak does, and always returns 404.
      if (path.endsWith("/datatypes")) methods.remove("get");
      methods.add("parameters");
      assertThat(document.path("paths").path(path).properties())
          .as(path)
          .map(Map.Entry::getKey)
          .containsExactlyInAnyOrderElementsOf(methods);
    }
  }

  @Test
  void describesTheParametersOfTheManualAndOnlyThoseThatTheNodeReads() throws IOException {
    String section =
        Files.readString(Path.of("../docs/reference/http.md"))
            .split("\n## Parameters\n")[1]
            .split("\n## ")[0];
    List<String> ofManual =
        section
            .lines()
            .filter(line -> line.startsWith("| `"))
            .flatMap(line -> Pattern.compile("[a-z_]+").matcher(line.split("\\|")[1]).results())
            .map(found -> found.group())
            .toList();
    List<String> described = new ArrayList<>();
    for (JsonNode parameter : document.at("/components/parameters"))
      if (parameter.path("in").asText().equals("query"))
        described.add(parameter.path("name").asText());
    assertThat(described).containsAll(ofManual).hasSizeGreaterThan(ofManual.size());
    for (String name : described)
      assertThat(warningFor(name)).as(name).doesNotContain("has no effect");
    assertThat(warningFor("colour")).contains("has no effect");
  }

  private static String warningFor(String parameter) {
    RawResponse response = server.send("OPTIONS /buckets/b/keys?" + parameter + "=1 HTTP/1.1");
    return response.toString();
  }

  @Test
  void everyOperationHasItsOwnIdAndEveryReferenceItsTarget() {
    List<String> ids = new ArrayList<>();
    for (JsonNode path : document.path("paths"))
      for (JsonNode operation : path)
        if (operation.isObject()) ids.add(operation.path("operationId").asText());
    assertThat(ids).doesNotHaveDuplicates().allMatch(id -> id.matches("[a-z][A-Za-z]+"));
    assertThat(document.findValuesAsText("$ref"))
        .isNotEmpty()
        .allMatch(target -> document.at(target.substring(1)).isObject());
  }

  private static List<String> paths() {
    return document.path("paths").properties().stream()
        .map(Map.Entry::getKey)
        .filter(OpenApiOfKeysTest::isOfKeys)
        .toList();
  }

  private static String example(String path) {
    return path.replace("{type}", path.contains("/datatypes") ? "sets" : "default")
        .replace("{bucket}", path.contains("/counters") ? "old" : "b")
        .replace("{key}", "k");
  }
}
