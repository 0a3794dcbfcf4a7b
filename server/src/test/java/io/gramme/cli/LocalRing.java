package io.gramme.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.HttpNodeClient;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.pb.PbConnection;
import io.gramme.process.WholeNode;
import io.gramme.redis.RedisConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A ring of whole nodes in this process. Requests go to its first member, which never stops. */
public final class LocalRing {

  private static final List<String> IDS = List.of("ann", "bob", "cat", "dan", "eve");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  public static final NodeClient CLIENT = HttpNodeClient.withTimeout(TIMEOUT);

  private final Path folder;
  private final int partitions;
  private final int replicas;
  private final List<Integer> ports;
  private final String furtherSettings;
  private final SortedMap<Integer, WholeNode> running = new TreeMap<>();

  private LocalRing(
      Path folder, int partitions, int replicas, List<Integer> ports, String furtherSettings)
      throws Exception {
    this.folder = folder;
    this.partitions = partitions;
    this.replicas = replicas;
    this.ports = ports;
    this.furtherSettings = furtherSettings;
    for (int member = 0; member < ports.size(); member++) start(member);
    List<String> members = running.values().stream().map(WholeNode::address).toList();
    until(() -> running.get(0).createRing(members));
    awaitSettled();
  }

  /** A ring whose consistent types have one replica. */
  public static LocalRing create(Path folder, int members, int partitions) throws Exception {
    return create(folder, members, partitions, 1);
  }

  public static LocalRing create(Path folder, int members, int partitions, int replicas)
      throws Exception {
    return create(folder, members, partitions, replicas, "");
  }

  /** A ring whose members have further settings. */
  static LocalRing create(Path folder, int members, int partitions, int replicas, String settings)
      throws Exception {
    List<Integer> ports = IntStream.range(0, members).mapToObj(i -> WholeNode.freePort()).toList();
    return new LocalRing(folder, partitions, replicas, ports, settings);
  }

  /** Stops this ring, and returns an empty one at the same addresses. */
  public LocalRing createAgain() throws Exception {
    stop();
    return new LocalRing(folder.resolve("again"), partitions, replicas, ports, furtherSettings);
  }

  public void start(int member) throws Exception {
    String settings =
        "gramme { node.id = %s, http.port = %d, ring.partitions = %d, ring.replicas = %d, backup.dir = \"%s\", dev.faults = on }"
            .formatted(IDS.get(member), ports.get(member), partitions, replicas, backups());
    // The fifth member shows that a node runs the changes of a port that it does not open.
    if (member == 4) settings += "\ngramme.redis.port = 0";
    settings += "\n" + furtherSettings;
    running.put(member, WholeNode.withoutRing(folder.resolve(IDS.get(member)), settings));
  }

  /** Stops a member, and waits until the first one has noticed. */
  public void stop(int member) throws Exception {
    running.remove(member).stop();
    until(() -> read(0, "/stats").path("connected_nodes").size() < running.size());
  }

  /** Starts a member again with an empty data directory. */
  void loseDisk(int member) throws Exception {
    stop(member);
    Files.move(folder.resolve(IDS.get(member)), folder.resolve("lost"));
    start(member);
    awaitSettled();
  }

  public void stop() throws Exception {
    while (!running.isEmpty()) running.remove(running.lastKey()).stop();
  }

  /** Separates a member from exactly these others, and waits until it has noticed. */
  public void separate(int member, Integer... others) throws Exception {
    List<Integer> apart = List.of(others);
    for (int each : running.keySet()) {
      List<Integer> blocked =
          each == member ? apart : apart.contains(each) ? List.of(member) : List.of();
      String peers = blocked.stream().map(IDS::get).collect(Collectors.joining(","));
      assertThat(
              CLIENT
                  .exchange(address(each), ObjectRequest.of("PUT", "/internal/cut?peers=" + peers))
                  .isDone())
          .isTrue();
    }
    until(() ->
        read(member, "/stats").path("connected_nodes").size() == running.size() - 1 - apart.size());
  }

  /** Waits until all members serve, reach each other, and have no hints or repairs. */
  public void awaitSettled() {
    for (int member : running.keySet())
      until(() -> {
        JsonNode hints = read(member, "/admin/hints");
        return running.get(member).get("/health/ready").statusCode() == 200
            && read(member, "/stats").path("connected_nodes").size() == running.size() - 1
            && hints.path("hints").asLong() == 0
            && hints.path("partitions_pending_repair").isEmpty();
      });
  }

  public String address() {
    return address(0);
  }

  public String address(int member) {
    return "127.0.0.1:" + ports.get(member);
  }

  /** Opens a connection to the port for Protocol Buffers. */
  PbConnection connect() {
    return running.get(0).connect();
  }

  /** Opens a connection to the Redis port of a member. */
  public RedisConnection connectRedis(int member) {
    return running.get(member).connectRedis();
  }

  /** The folder with the backups of all members. */
  public Path backups() {
    return folder.resolve("backups");
  }

  /** Backs up the members that run, as a part of the {@code backup --all} with this start. */
  public void backUp(Instant run) throws Exception {
    for (int member : running.keySet()) {
      ObjectRequest begin = json("POST", "/admin/backups", "{'run':'" + run + "'}");
      assertThat(CLIENT.exchange(running.get(member).address(), begin).isDone()).isTrue();
      until(() -> !read(member, "/admin/backups").path("state").asText().equals("running"));
      assertThat(read(member, "/admin/backups").path("state").asText()).isEqualTo("done");
    }
  }

  public JsonNode read(String path) throws NodeUnreachableException {
    return read(0, path);
  }

  public JsonNode read(int member, String path) throws NodeUnreachableException {
    return new NodeSession(CLIENT, running.get(member).address()).get(path).tree();
  }

  public ObjectResponse get(String path) throws NodeUnreachableException {
    return send(ObjectRequest.of("GET", path));
  }

  public ObjectResponse send(ObjectRequest request) throws NodeUnreachableException {
    return CLIENT.exchange(address(), request);
  }

  /** Sends a request that must succeed. */
  public void change(ObjectRequest request) throws NodeUnreachableException {
    ObjectResponse response = send(request);
    assertThat(response.isDone()).as("%s: %s", request.path(), response.text()).isTrue();
  }

  /** Creates a type. The properties are the fields of a JSON object, with single quotes. */
  public void createType(String type, String properties) throws NodeUnreachableException {
    change(json("POST", "/types/" + type, "{'props':{" + properties + "}}"));
  }

  /** Turns the siblings of a type or bucket on or off, also if it has keys. */
  public void forceSiblings(String path, boolean areKept) throws NodeUnreachableException {
    change(json("PUT", path + "/props?force=true", "{'props':{'allow_mult':" + areKept + "}}"));
  }

  /** Changes the properties of a type or bucket, like {@link #createType}. */
  public void configure(String path, String properties) throws NodeUnreachableException {
    change(json("PUT", path + "/props", "{'props':{" + properties + "}}"));
  }

  /** Changes a type without keys as an import does, which also stores properties without effect. */
  void importProperties(String type, String properties) throws NodeUnreachableException {
    change(json("PUT", "/admin/restore/properties?type=" + type, "{'props':{" + properties + "}}"));
  }

  static ObjectRequest json(String method, String path, String document) {
    return ObjectRequest.of(method, path)
        .with("Content-Type", "application/json")
        .with(document.replace('\'', '"').getBytes(UTF_8));
  }

  public static ObjectRequest put(String path, String text) {
    return ObjectRequest.of("PUT", path)
        .with("Content-Type", "text/plain")
        .with(text.getBytes(UTF_8));
  }

  public static void until(Callable<Boolean> condition) {
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .until(condition);
  }
}
