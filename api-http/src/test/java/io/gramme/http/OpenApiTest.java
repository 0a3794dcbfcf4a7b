package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class OpenApiTest {

  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");

  @AutoClose private static RunningServer server;
  private static ObjectNode paths;

  @BeforeAll
  static void start() throws Exception {
    server = RunningServer.start();
    RawResponse response = server.send("GET /openapi.json HTTP/1.1");
    assertThat(response.header("Content-Type")).isEqualTo("application/json");
    paths = (ObjectNode) new ObjectMapper().readTree(response.body()).path("paths");
    paths.properties().removeIf(path -> OpenApiOfDataTest.isOfData(path.getKey()));
  }

  @Test
  void describesExactlyTheRoutes() {
    SortedSet<String> routes = server.paths();
    routes.removeIf(path -> path.startsWith("/internal/"));
    SortedSet<String> described = new TreeSet<>();
    paths.fieldNames().forEachRemaining(described::add);
    assertThat(described).isEqualTo(routes);
  }

  @Test
  void describesExactlyTheMethodsOfEachPath() {
    paths
        .properties()
        .forEach(path -> {
          for (String method : METHODS) {
            boolean isDescribed = path.getValue().has(method.toLowerCase(Locale.ROOT));
            int status =
                server
                    .send(
                        method
                            + " "
                            + path.getKey()
                            + " HTTP/1.1\nContent-Type: application/json\n\n{}")
                    .status();
            String request = method + " " + path.getKey() + ": " + status;
            if (isDescribed) {
              assertThat(status).as(request).isNotIn(404, 405, 501);
              assertThat(path.getValue().path(method.toLowerCase(Locale.ROOT)).path("responses"))
                  .as(request)
                  .anyMatch(response -> response.has("description"));
              assertThat(
                      path.getValue()
                          .path(method.toLowerCase(Locale.ROOT))
                          .path("responses")
                          .has(String.valueOf(status)))
                  .as(request)
                  .isTrue();
            } else {
              assertThat(status).as(request).isEqualTo(405);
            }
          }
        });
  }

  @Test
  void returnsTheDescribedMethodsForOptions() {
    paths
        .properties()
        .forEach(path -> {
          RawResponse response = server.send("OPTIONS " + path.getKey() + " HTTP/1.1");
          SortedSet<String> described = new TreeSet<>();
          path.getValue()
              .fieldNames()
              .forEachRemaining(name -> described.add(name.toUpperCase(Locale.ROOT)));
          if (described.contains("GET")) described.add("HEAD");
          assertThat(response.status()).as(path.getKey()).isEqualTo(204);
          assertThat(response.header("Allow").split(", "))
              .as(path.getKey())
              .containsExactlyInAnyOrderElementsOf(described);
        });
  }
}
