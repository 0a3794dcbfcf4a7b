package io.gramme.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.config.Configuration;
import io.gramme.config.RedisSettings;
import io.gramme.http.HttpPorts;
import io.gramme.http.HttpSettings;
import io.gramme.http.exchange.Status;
import io.gramme.http.probe.HttpPeerProbe;
import io.gramme.http.probe.PeerClocks;
import io.gramme.http.probe.RingHttpClient;
import io.gramme.http.probe.RingProbe;
import io.gramme.node.Node;
import io.gramme.node.Protection;
import io.gramme.pb.PbPort;
import io.gramme.redis.RedisPort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs two nodes in one process, to load all classes that the first seconds of a node need. The JVM
 * writes them to an archive when it ends ({@code -XX:ArchiveClassesAtExit}). The nodes create a
 * ring, form one cluster, and store values through both ports. They listen only on the loopback
 * interface.
 */
public final class TrainingRun {

  private static final Logger LOG = LoggerFactory.getLogger(TrainingRun.class);
  private static final int NODES = 2;
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

  /** The archive can be written at the lowest priority on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final String SELF = "/internal/self";
  private static final String CREATE = "/admin/ring/create";
  private static final String KEY = "/buckets/training/keys/a";

  /** The paths that operators, clients and scripts read in the first seconds of a node. */
  private static final List<String> PATHS =
      List.of(KEY, "/admin/ring", "/admin/members", "/admin/overview", SELF, "/stats", "/metrics");

  private static final String VALUE = "{\"value\":\"" + "v".repeat(1_000) + "\"}";
  private static final int KEYS = 1_000;

  /** The archive stores the profiles of the code that these requests run. */
  private static final int REQUESTS = 10_000;

  private final Path folder;
  private final TrainingPorts ports;
  private final HttpClient client = HttpClient.newHttpClient();
  private final List<Node> nodes = new ArrayList<>();

  private TrainingRun(Path folder, TrainingPorts ports) {
    this.folder = folder;
    this.ports = ports;
  }

  /**
   * Runs the nodes. The exit code is 1 if that failed, because the archive would then lack classes.
   *
   * @param arguments the folder for the data of the nodes, which is not deleted
   */
  public static void main(String[] arguments) {
    int exitCode = 1;
    try (HttpPeerProbe probe = new HttpPeerProbe(PROBE_TIMEOUT, Map.of(), Optional.empty())) {
      Path folder = Path.of(arguments[0]);
      new TrainingRun(folder, TrainingPorts.free(NODES)).run(probe);
      exitCode = 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      // Pekko is written in Scala, which does not declare checked exceptions.
      LOG.error("The training run failed", e);
    }
    System.exit(exitCode);
  }

  private void run(HttpPeerProbe probe) throws IOException, InterruptedException {
    try {
      for (int number = 0; number < NODES; number++) start(number, probe);
      sendRequests();
      sendFrames();
    } finally {
      nodes.forEach(Node::stop);
      nodes.forEach(node -> node.whenEnded().toCompletableFuture().join());
    }
  }

  private void start(int number, HttpPeerProbe probe) {
    Map<String, Object> own =
        Map.of(
            "gramme.node.id",
            "training-" + number,
            "gramme.data-dir",
            folder.resolve("data-" + number).toString(),
            "gramme.ring.partitions",
            8,
            "gramme.http.host",
            "127.0.0.1",
            "gramme.http.port",
            ports.http(number),
            "gramme.artery.host",
            "127.0.0.1",
            "gramme.pb.host",
            "127.0.0.1",
            "gramme.pb.port",
            ports.protobuf(number),
            "gramme.redis.port",
            0,
            "gramme.artery.base-port",
            ports.artery(number));
    Config config = ConfigFactory.parseMap(own).withFallback(Configuration.loadChecked());
    LogSettings.apply(config);
    RingHttpClient client = new RingHttpClient(probe);
    PeerClocks clocks = new PeerClocks();
    HttpSettings http = HttpSettings.from(config);
    Node node =
        Node.start(
            config,
            new Node.PeerClients(
                new RingProbe(probe, clocks),
                client,
                client,
                client,
                Node.clock(config, clocks::latest),
                Protection.NONE),
            FrontEnd.CHANGE_KINDS);
    nodes.add(node);
    PbPort pb = FrontEnd.pbPort(config);
    RedisSettings redis = RedisSettings.from(config);
    FrontEnd.requireFreePorts(http, pb.settings(), redis);
    new FrontEnd(
            new ReloadedSettings(config, () -> config),
            clocks,
            probe,
            Optional.empty(),
            new HttpPorts(),
            pb,
            new RedisPort(redis))
        .open(node);
  }

  private void sendRequests() throws IOException, InterruptedException {
    List<String> members = new ArrayList<>();
    for (int number = 0; number < NODES; number++) members.add('"' + address(number) + '"');
    String request = "{\"members\":[" + String.join(",", members) + "]}";
    // A node has no epoch, and cannot join a ring, until it has read its journal.
    awaitAll(number -> get(number, SELF).body().contains("\"ring_epoch\":"));
    send(0, "POST", CREATE, request);
    awaitAll(this::isReady);
    for (int number = 0; number < NODES; number++) {
      send(number, "PUT", KEY, "{}");
      for (String path : PATHS) send(number, "GET", path, "");
    }
    for (int i = 0; i < REQUESTS; i += 2) {
      String key = "/buckets/training/keys/" + i % KEYS;
      send(i / 2 % NODES, "PUT", key, VALUE);
      send(i / 2 % NODES, "GET", key, "");
    }
    send(0, "DELETE", KEY, "");
  }

  private void sendFrames() throws IOException {
    try (TrainingFrames frames = new TrainingFrames(ports.protobuf(0), REQUEST_TIMEOUT)) {
      frames.sendFirstRequests();
      for (int i = 0; i < REQUESTS; i += 2) frames.writeAndRead(Integer.toString(i % KEYS), VALUE);
    }
  }

  private interface Condition {
    boolean holdsAt(int number) throws IOException, InterruptedException;
  }

  private void awaitAll(Condition condition) throws IOException, InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    for (int number = 0; number < NODES; number++)
      while (!condition.holdsAt(number)) {
        if (System.nanoTime() > end) throw new IOException(address(number) + " is not ready");
        Thread.sleep(PAUSE.toMillis());
      }
  }

  private boolean isReady(int number) throws IOException, InterruptedException {
    return get(number, "/health/ready").statusCode() == Status.OK
        && get(number, SELF).body().contains("\"cluster_size\":" + NODES);
  }

  private HttpResponse<String> get(int number, String path)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(uri(number, path)).timeout(REQUEST_TIMEOUT).build();
    return client.send(request, BodyHandlers.ofString());
  }

  private void send(int number, String method, String path, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(uri(number, path))
            .timeout(REQUEST_TIMEOUT)
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body))
            .build();
    var response = client.send(request, BodyHandlers.ofString());
    if (!Status.isSuccess(response.statusCode()))
      throw new IOException(method + " " + path + ": " + response.statusCode() + response.body());
  }

  private URI uri(int number, String path) {
    return URI.create("http://" + address(number) + path);
  }

  private String address(int number) {
    return "127.0.0.1:" + ports.http(number);
  }
}
