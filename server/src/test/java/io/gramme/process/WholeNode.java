package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.api.connection.ConnectionSettings;
import io.gramme.config.Configuration;
import io.gramme.config.RedisSettings;
import io.gramme.core.causality.SteadyClock;
import io.gramme.core.model.Endpoint;
import io.gramme.http.HttpPorts;
import io.gramme.http.HttpSettings;
import io.gramme.http.probe.HttpPeerProbe;
import io.gramme.http.probe.PeerClocks;
import io.gramme.http.probe.RingHttpClient;
import io.gramme.http.probe.RingProbe;
import io.gramme.node.Node;
import io.gramme.node.Protection;
import io.gramme.pb.PbConnection;
import io.gramme.pb.PbPort;
import io.gramme.redis.RedisConnection;
import io.gramme.redis.RedisPort;
import io.gramme.service.data.KeyValue;
import io.gramme.service.feed.Feeds;
import io.gramme.service.query.Queries;
import io.gramme.service.ring.RingAdmin;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A complete node with its ports in this process. Its id is ann, and it has its own ring. */
public final class WholeNode {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final PeerClocks clocks = new PeerClocks();
  private final Protection protection;
  private final HttpPeerProbe probe;
  private final AtomicReference<Config> source = new AtomicReference<>(ConfigFactory.empty());
  private final String address;
  private final Node node;
  private final PbPort pb;
  private final int redisPort;

  /**
   * Starts a node and waits until it is ready.
   *
   * @param directory the data directory
   * @param settings settings in addition to the addresses and the data directory
   */
  public static WholeNode start(Path directory, String settings) throws Exception {
    WholeNode started = withoutRing(directory, settings);
    await().atMost(TIMEOUT).until(() -> started.createRing(List.of(started.address)));
    await().atMost(TIMEOUT).until(() -> started.get("/health/ready").statusCode() == 200);
    return started;
  }

  /** Starts a node that waits for a ring. */
  public static WholeNode withoutRing(Path directory, String settings) throws Exception {
    return new WholeNode(directory, settings);
  }

  private WholeNode(Path directory, String settings) throws Exception {
    int port = freePort();
    Config config =
        ConfigFactory.parseString(settings)
            .withFallback(
                ConfigFactory.parseMap(
                    Map.of(
                        "gramme.node.id",
                        "ann",
                        "gramme.data-dir",
                        directory.toString(),
                        "gramme.ring.partitions",
                        8,
                        "gramme.ring.replicas",
                        1,
                        "gramme.http.port",
                        port,
                        "gramme.pb.port",
                        port + 1,
                        "gramme.redis.port",
                        port + 2,
                        "gramme.artery.base-port",
                        ReservedPorts.next())))
            .withFallback(Configuration.load());
    address = "127.0.0.1:" + config.getInt("gramme.http.port");
    protection = Protection.open(config);
    probe = new HttpPeerProbe(Duration.ofSeconds(20), Map.of(), protection.tls());
    RingHttpClient client = new RingHttpClient(probe);
    SteadyClock clock = Node.clock(config, clocks::latest);
    node =
        Node.start(
            config,
            new Node.PeerClients(ringProbe(), client, client, client, clock, protection),
            FrontEnd.CHANGE_KINDS);
    pb = FrontEnd.pbPort(config);
    redisPort = RedisSettings.from(config).port();
    new FrontEnd(
            new ReloadedSettings(config, () -> source.get().withFallback(config)),
            clocks,
            probe,
            protection.certificates(),
            new HttpPorts(),
            pb,
            new RedisPort(RedisSettings.from(config)))
        .open(node);
  }

  /** Sets the settings that the node finds when it reads its configuration again. */
  void rewrite(String settings) {
    source.set(ConfigFactory.parseString(settings));
  }

  /** The HTTP address of the node. */
  public String address() {
    return address;
  }

  /** The Protocol Buffers port; 0 if the node has none. */
  public int pbPort() {
    return pb.port();
  }

  /** Opens a connection to the Protocol Buffers port. */
  public PbConnection connect() {
    return new PbConnection(pb.port());
  }

  /** Opens a connection to the Redis port. */
  public RedisConnection connectRedis() {
    return new RedisConnection(redisPort);
  }

  /** The store that the ports use. */
  public KeyValue keyValue() {
    return node.services().keyValue();
  }

  public Feeds feeds() {
    return node.services().feeds();
  }

  public Queries queries() {
    return node.services().queries();
  }

  /** The probe with which the node reads its peers. */
  RingProbe ringProbe() {
    return new RingProbe(probe, clocks);
  }

  /**
   * @param headers names and texts in turn
   */
  public HttpResponse<String> get(String path, String... headers) throws Exception {
    return send(request(path), headers);
  }

  public HttpResponse<String> put(String path, String text, String... headers) throws Exception {
    return send(
        request(path).header("Content-Type", "text/plain").PUT(BodyPublishers.ofString(text)),
        headers);
  }

  public HttpResponse<String> delete(String path) throws Exception {
    return send(request(path).DELETE());
  }

  /** Sends a POST request with a JSON document. */
  public HttpResponse<String> post(String path, String order) throws Exception {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(order)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://" + address + path));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request, String... headers)
      throws IOException, InterruptedException {
    assertThat(headers.length % 2).as("number of names and texts").isZero();
    if (headers.length > 0) request.headers(headers);
    return CLIENT.send(request.build(), BodyHandlers.ofString());
  }

  /** Tries to create a ring, as its operator. Returns whether the node has one. */
  public boolean createRing(List<String> members) {
    RingAdmin ring = node.services().ringAdmin();
    ring.createRing(members.stream().map(Endpoint::new).toList()).toCompletableFuture().join();
    return node.services().admin().self().ringEpoch().orElse(0L) > 0;
  }

  /** Stops the node and waits until its data directory is closed. */
  public void stop() throws Exception {
    node.stop();
    node.whenEnded().toCompletableFuture().get(2, TimeUnit.MINUTES);
    probe.close();
    protection.close();
  }

  /** What the process derives from the settings of HTTP for the Protocol Buffers port. */
  public static ConnectionSettings connectionSettings(HttpSettings http) {
    return FrontEnd.connectionSettings(http);
  }

  /** A port of the loopback interface that no other test takes. */
  public static int freePort() {
    return ReservedPorts.next();
  }
}
