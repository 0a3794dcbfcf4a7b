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

/** The document has all that a generated client of an application needs. */
class OpenApiOfDataTest {

  private static final String PLAIN = "/buckets/{bucket}";
  private static final String TYPED = "/types/{type}" + PLAIN;
  private static final String RENEWAL = "/keys/{key}/";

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

  static boolean isOfData(String path) {
    return path.startsWith("/buckets") || path.startsWith("/types");
  }

  @Test
  void describesEveryRouteOfApplications() {
    assertThat(paths())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Route.class.getPermittedSubclasses())
                .flatMap(OpenApiOfDataTest::pathsOf)
                .toList());
  }

  /** A new kind of route fails here, and a new part of one does not compile. */
  private static Stream<String> pathsOf(Class<?> route) {
    return switch (route.getSimpleName()) {
      case "Server", "Named", "Nothing" -> Stream.of();
      case "Types" -> Stream.of("/types");
      case "OfType" -> Stream.of(Route.OfType.Part.values()).flatMap(OpenApiOfDataTest::pathsOf);
      case "OfBucket" ->
          Stream.of(Route.OfBucket.Part.values()).flatMap(OpenApiOfDataTest::pathsOf);
      case "OfKey" -> Stream.of(Route.OfKey.Content.values()).flatMap(OpenApiOfDataTest::pathsOf);
      case "OfIndex" -> inBuckets("/index/{index}/{term}", "/index/{index}/{from}/{to}");
      case "OfDeclaration" -> inBuckets("/indexes/{index}");
      default -> throw new AssertionError("the description lacks " + route);
    };
  }

  private static Stream<String> pathsOf(Route.OfType.Part part) {
    return switch (part) {
      case ITSELF -> Stream.of("/types/{type}");
      case PROPERTIES -> Stream.of("/types/{type}/props");
      case BUCKETS -> Stream.of("/buckets", "/types/{type}/buckets");
      case SMALL_BUCKETS -> Stream.of();
    };
  }

  /** The first three are Riak's old path, and those of the command line. */
  private static Stream<String> pathsOf(Route.OfBucket.Part part) {
    return switch (part) {
      case ITSELF, RECORDS, RANGES -> Stream.of();
      case PROPERTIES -> inBuckets("/props");
      case DATATYPES -> Stream.of(TYPED + "/datatypes");
      case KEYS, BATCH, INDEXES, PERMISSIONS, CHANGES ->
          inBuckets("/" + part.name().toLowerCase(Locale.ROOT));
    };
  }

  /** The type {@code default} has no datatype, and only that type has old counters. */
  private static Stream<String> pathsOf(Route.OfKey.Content content) {
    return switch (content) {
      case VALUE -> inBuckets("/keys/{key}", RENEWAL);
      case DATA_TYPE -> Stream.of(TYPED + "/datatypes/{key}");
      case OLD_COUNTER -> Stream.of(PLAIN + "/counters/{key}");
    };
  }

  private static Stream<String> inBuckets(String... paths) {
    return Stream.of(paths).flatMap(path -> Stream.of(PLAIN + path, TYPED + path));
  }

  /** Generators send the name of a file for a body of any type, and null for a missing one. */
  @Test
  void givesEveryBodyATypeAndRequiresIt() {
    for (String path : paths())
      for (JsonNode body : document.path("paths").path(path).findValues("requestBody")) {
        assertThat(body.path("required").asBoolean()).as(path).isTrue();
        assertThat(body.path("content").has("*/*")).as(path).isFalse();
      }
  }

  @Test
  void describesExactlyTheMethodsThatTheNodeAllows() {
    for (String path : paths()) {
      String allowed = server.send("OPTIONS " + example(path) + " HTTP/1.1").header("Allow");
      List<String> methods = new ArrayList<>(List.of(allowed.toLowerCase(Locale.ROOT).split(", ")));
      methods.remove("head");
      // The node allows GET here as Riak does, and always returns 404.
      if (path.endsWith("/datatypes")) methods.remove("get");
      if (path.endsWith(RENEWAL)) methods.retainAll(List.of("patch"));
      assertThat(document.path("paths").path(path).properties())
          .as(path)
          .map(Map.Entry::getKey)
          .filteredOn(name -> !name.equals("parameters"))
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
    for (String path : paths())
      for (var method : document.path("paths").path(path).properties())
        for (JsonNode used : method.getValue().path("parameters").findValues("$ref"))
          assertThat(bodyOf(method.getKey(), path, document.at(used.asText().substring(1))))
              .as("%s %s", method.getKey(), path)
              .doesNotContain("has no effect");
    JsonNode unknown = new ObjectMapper().readTree("{\"in\":\"query\",\"name\":\"colour\"}");
    assertThat(bodyOf("get", PLAIN + "/keys", unknown)).contains("has no effect");
  }

  private static String bodyOf(String method, String path, JsonNode parameter) {
    String name = parameter.path("name").asText();
    String query = parameter.path("in").asText().equals("query") ? "?" + name + "=1" : "";
    String header = parameter.path("in").asText().equals("header") ? "\n" + name + ": 1" : "";
    return server
        .send(method.toUpperCase(Locale.ROOT) + " " + example(path) + query + " HTTP/1.1" + header)
        .body();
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
        .filter(OpenApiOfDataTest::isOfData)
        .toList();
  }

  private static String example(String path) {
    return path.replace("{type}", path.contains("/datatypes") ? "sets" : "default")
        .replace("{bucket}", path.contains("/counters") ? "old" : "b")
        .replace("{index}", "a_bin")
        .replaceAll("\\{\\w+}", "k");
  }
}
