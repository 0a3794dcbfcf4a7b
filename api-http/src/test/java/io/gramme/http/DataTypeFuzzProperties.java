package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/** Random operations on keys with a data type. None causes an internal error. */
@Tag("cluster")
class DataTypeFuzzProperties {

  private static final List<String> TYPES = List.of("counter", "set", "gset", "map", "hll");

  private static final List<String> FIELDS =
      List.of("n_counter", "s_set", "t_register", "on_flag", "m_map");

  /** Values that replace a part of a valid operation. */
  private static final List<String> WRONG =
      List.of(
          "1",
          "-9223372036854775808",
          "9223372036854775808",
          "1e3",
          "1.5",
          "true",
          "null",
          "[]",
          "{}",
          "[null]",
          "{\"x\":null}",
          "\"\"",
          "\"_set\"",
          "\"\\u0000\"",
          "\"\\ud800\"");

  private static RunningServer server;

  @BeforeContainer
  static void start() {
    server = RunningServer.start();
    for (String type : TYPES)
      server.send(
          "POST /types/"
              + type
              + "s HTTP/1.1\nContent-Type: application/json\n\n{\"props\":{\"datatype\":\""
              + type
              + "\"}}");
  }

  @AfterContainer
  static void stop() {
    server.close();
  }

  @Property(tries = 2_000, shrinking = ShrinkingMode.OFF)
  void returnsNoInternalErrorForAnyOperation(@ForAll long seed) {
    Random random = new Random(seed);
    String type = any(TYPES, random);
    String path = "/types/" + type + "s/buckets/b/datatypes/k" + random.nextInt(9);
    String operation = operation(type, random);
    RawResponse response =
        server.send(
            "POST "
                + path
                + "?returnbody=true HTTP/1.1\nContent-Type: application/json\n\n"
                + operation);
    assertThat(response.status()).as("%s: %s: %s", type, operation, response).isIn(200, 400, 404);
    assertThat(server.send("GET " + path + " HTTP/1.1").status()).isIn(200, 404);
  }

  /** A valid operation, of which some parts are replaced. */
  private static String operation(String type, Random random) {
    String valid =
        switch (type) {
          case "counter" -> any(List.of("7", "\"decrement\"", "{\"increment\":2}"), random);
          case "register" -> any(List.of("\"text\"", "{\"assign\":\"x\"}"), random);
          case "flag" -> any(List.of("\"enable\"", "\"disable\""), random);
          case "map" -> object(List.of("update", "remove", "context"), random);
          default -> object(List.of("add", "add_all", "remove", "remove_all", "context"), random);
        };
    return changed(valid, random);
  }

  private static String object(List<String> names, Random random) {
    return names.stream()
        .filter(name -> random.nextInt(3) == 0)
        .map(name -> "\"" + name + "\":" + changed(content(name, random), random))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String content(String name, Random random) {
    return switch (name) {
      case "update" ->
          FIELDS.stream()
              .filter(field -> random.nextInt(4) == 0)
              .map(field -> "\"" + field + "\":" + operation(field.split("_")[1], random))
              .collect(Collectors.joining(",", "{", "}"));
      case "context" -> "null";
      case "add", "remove" -> "\"s_set\"";
      default -> "[" + changed("\"x\"", random) + "]";
    };
  }

  private static String changed(String valid, Random random) {
    return random.nextInt(8) == 0 ? any(WRONG, random) : valid;
  }

  private static <T> T any(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }
}
