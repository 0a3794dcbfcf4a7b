package io.gramme.process;

import static io.gramme.process.LocalNodes.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.FirstStart;
import io.gramme.storage.engine.StorageSettings;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Addresses in this process, at which any node can start with any data directory. */
final class Hosts {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final Map<String, Integer> ports = new HashMap<>();
  private final Map<String, Integer> actorPorts = new HashMap<>();
  private final Map<String, RestartingNode> running = new LinkedHashMap<>();

  /** Leaves in a directory what a start with a clock a year ahead does. */
  static void startYearAhead(Path directory, String id) {
    int count = new FirstStart(Instant.now().plus(Duration.ofDays(365))).count();
    DataDirectory.open(
            directory,
            Optional.of(new NodeId(id)),
            count,
            StorageSettings.DEFAULTS,
            new SplittableRandom()::nextLong)
        .close();
  }

  String address(String host) {
    return "127.0.0.1:" + port(host);
  }

  private int port(String host) {
    return ports.computeIfAbsent(host, any -> ReservedPorts.next());
  }

  /**
   * @param seeds names of hosts
   */
  void start(String host, String id, Path directory, String... seeds) {
    String settings =
        """
        gramme {
          node.id = %s, data-dir = "%s", seeds = [%s]
          http.port = %d, pb.port = 0, artery.base-port = %d
          ring { partitions = 8, replicas = 3 }
        }
        """
            .formatted(
                id,
                directory,
                quoted(seeds),
                port(host),
                actorPorts.computeIfAbsent(host, any -> ReservedPorts.next()));
    running.put(host, new RestartingNode(settings));
  }

  void createRing(String... hosts) {
    String members = "{\"members\":[" + quoted(hosts) + "]}";
    waiting()
        .until(() -> send(hosts[0], "POST", "/admin/ring/create", members).statusCode() == 200);
    for (String host : hosts) awaitOk(host, "/health/ready");
  }

  private String quoted(String... hosts) {
    return Stream.of(hosts).map(it -> '"' + address(it) + '"').collect(Collectors.joining(","));
  }

  void awaitOk(String host, String path) {
    waiting()
        .ignoreExceptions()
        .untilAsserted(() -> {
          HttpResponse<String> response = get(host, path);
          assertThat(response.statusCode())
              .as("%s at %s: %s", path, host, response.body())
              .isEqualTo(200);
        });
  }

  HttpResponse<String> get(String host, String path) throws Exception {
    return send(host, "GET", path, "");
  }

  HttpResponse<String> send(String host, String method, String path, String json) throws Exception {
    return CLIENT.send(
        HttpRequest.newBuilder(URI.create("http://" + address(host) + path))
            .timeout(Duration.ofMinutes(1))
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(json))
            .build(),
        BodyHandlers.ofString());
  }

  void stop(String host) {
    Optional.ofNullable(running.remove(host)).ifPresent(RestartingNode::stop);
  }

  void stopAll() {
    List.copyOf(running.keySet()).forEach(this::stop);
  }
}
