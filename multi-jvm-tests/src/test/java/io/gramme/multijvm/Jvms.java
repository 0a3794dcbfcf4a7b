package io.gramme.multijvm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * A cluster of real node processes, each with its own disk. Before each test, all nodes run, reach
 * each other, and have verified replicas. After a failed test, the next one gets a new cluster. All
 * processes end with the test class, or with its suite if the cluster is shared.
 */
final class Jvms
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

  /**
   * A setting for rings that repair or move data under load. Nodes that share few cores miss the
   * latency target, and would do five slices of this work in a second.
   */
  static final String QUICK_REPAIR = "gramme.admission.min-slices-per-second = 50";

  private static final int FOUNDED = 200;

  private final String name;
  private final int initialNodes;
  private final int maxNodes;
  private final List<String> settings;

  private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
  private final List<NodeProcess> members = new CopyOnWriteArrayList<>();
  private final List<Network> networks = new ArrayList<>();
  private final List<Ports> blocks = new ArrayList<>();
  private List<String> zones = List.of();
  private List<String> options = List.of();
  private Set<Integer> levelDbNodes = Set.of();
  private Supplier<NodeClasses> version = NodeClasses::ofThisBuild;
  private Optional<IssuedCertificates> certificates = Optional.empty();
  private int processors = 1;
  private boolean isShared;
  private boolean hasRedisPort;
  private boolean isOnMachines;
  private int clusterCount;
  private boolean hasRing;

  /**
   * A cluster of three nodes for one class.
   *
   * @param name the folder for disks and logs
   * @param settings additional lines of each configuration file
   */
  static Jvms three(String name, String... settings) {
    return new Jvms(name, 3, 3, List.of(settings));
  }

  /** A ring of one node for one class, with this folder for its disk and log. */
  static Jvms one(String name) {
    return new Jvms(name, 1, 1, List.of());
  }

  /**
   * A cluster of five nodes for one class. Each key has three replicas.
   *
   * @param name the folder for disks and logs
   * @param settings additional lines of each configuration file
   */
  static Jvms five(String name, String... settings) {
    return new Jvms(name, 5, 5, List.of(settings));
  }

  /** The same, and a test can start a sixth node. */
  static Jvms fiveAndSpare(String name, String... settings) {
    return new Jvms(name, 5, 6, List.of(settings));
  }

  /**
   * A cluster for one class that begins with three nodes. Tests can start more.
   *
   * @param name the folder for disks and logs
   * @param maxNodes the maximum number of nodes, including those without a ring
   * @param settings additional lines of each configuration file
   */
  static Jvms growing(String name, int maxNodes, String... settings) {
    return new Jvms(name, 3, maxNodes, List.of(settings));
  }

  /**
   * A cluster of three nodes for one class with a small heap.
   *
   * @param name the folder for disks and logs
   * @param heapMebibytes the heap of each node; a node that needs more ends
   */
  static Jvms small(String name, int heapMebibytes, String... settings) {
    return three(name, settings).withHeap(heapMebibytes);
  }

  /** This cluster with another heap for each node. A node that needs more ends. */
  Jvms withHeap(int heapMebibytes) {
    options = List.of("-Xmx" + heapMebibytes + "m", "-XX:+ExitOnOutOfMemoryError");
    return this;
  }

  /** This cluster for all classes of a suite. */
  Jvms shared() {
    isShared = true;
    return this;
  }

  /**
   * This cluster with several actor threads in each node. They cost more than one, and can race.
   */
  Jvms withProcessors(int count) {
    processors = count;
    return this;
  }

  /** This cluster with a certificate for each node from its first start. */
  Jvms withCertificates(IssuedCertificates issued) {
    certificates = Optional.of(issued);
    return this;
  }

  /** This cluster with an open Redis port on each node. */
  Jvms withRedisPort() {
    hasRedisPort = true;
    return this;
  }

  /** This cluster on machines whose disks can fail, and that can lose power. */
  Jvms onMachines() {
    isOnMachines = true;
    return this;
  }

  /** This cluster with a zone for each node. */
  Jvms inZones(String... all) {
    zones = List.of(all);
    return this;
  }

  /** This cluster with another version on all nodes. */
  Jvms running(Supplier<NodeClasses> other) {
    version = other;
    return this;
  }

  /** This cluster with LevelDB on the nodes with these numbers. The others have RocksDB. */
  Jvms withLevelDbOn(Integer... numbers) {
    levelDbNodes = Set.of(numbers);
    return this;
  }

  private Jvms(String name, int initialNodes, int maxNodes, List<String> settings) {
    this.name = name;
    this.initialNodes = initialNodes;
    this.maxNodes = maxNodes;
    this.settings = settings;
  }

  /** The network between the nodes. */
  Network network() {
    return networks.get(0);
  }

  /** A node; the first is 1. */
  NodeProcess node(int number) {
    return nodes.get(number - 1);
  }

  /** The Redis port of a node; the first is 1. */
  int redisPort(int number) {
    return blocks.get(blocks.size() - 1).redis(number - 1);
  }

  /** All members of the ring, running or not. */
  List<NodeProcess> all() {
    return List.copyOf(members);
  }

  /** Adds a node that has joined the ring. */
  void addMember(NodeProcess node) {
    members.add(node);
  }

  /** Removes a node that has left the ring. */
  void removeMember(NodeProcess node) {
    members.remove(node);
  }

  /** The clients of all members. */
  List<StoreClient> clients() {
    return members.stream().map(NodeProcess::client).toList();
  }

  /** The clients of some nodes. */
  static List<StoreClient> clientsOf(NodeProcess... nodes) {
    return List.of(nodes).stream().map(NodeProcess::client).toList();
  }

  /** Starts all stopped nodes, and waits until all nodes reach each other. */
  void startAll() {
    members.stream().filter(node -> !node.isRunning()).forEach(NodeProcess::start);
    members.forEach(NodeProcess::resume);
    if (!hasRing) createRing();
    awaitSettled();
  }

  /** Creates the ring as soon as all nodes respond. */
  private void createRing() {
    String addresses =
        members.stream()
            .map(node -> "\"" + node.client().address() + "\"")
            .collect(Collectors.joining(","));
    Waiting.that("the ring exists").until(() -> hasRing(addresses));
    hasRing = true;
  }

  private boolean hasRing(String addresses) {
    if (nodes.get(0).self().get("ring_epoch") instanceof Number epoch && epoch.longValue() > 0)
      return true;
    NodeProcess first = nodes.get(0);
    // A node with a certificate receives a ring only from its operator.
    StoreClient client =
        certificates
            .map(it -> RingUser.operatorOf(first, it.trusted()).at(first))
            .orElse(first.client());
    return client.post("/admin/ring/create", "{\"members\":[" + addresses + "]}").status()
        == FOUNDED;
  }

  /** Waits until all running members are ready, reach each other, and form one Pekko cluster. */
  void awaitSettled() {
    List<NodeProcess> running = members.stream().filter(NodeProcess::isRunning).toList();
    running.forEach(NodeProcess::awaitServing);
    Set<String> ids = running.stream().map(NodeProcess::id).collect(Collectors.toSet());
    Waiting.that(running + " reach each other")
        .until(() -> running.stream().allMatch(node -> reaches(node, ids)) && areOne(running));
  }

  /** Waits until a node reaches at most {@code reached} nodes, including itself. */
  void awaitNoticed(NodeProcess node, int reached) {
    Waiting.that(node + " reaches " + reached)
        .until(() -> Integer.valueOf(reached).equals(node.self().get("cluster_size")));
  }

  /** Pauses all other nodes during an action. */
  void withOnly(NodeProcess node, Runnable action) {
    List<NodeProcess> others =
        members.stream().filter(other -> other != node && other.isRunning()).toList();
    try {
      others.forEach(NodeProcess::pause);
      action.run();
    } finally {
      others.forEach(NodeProcess::resume);
    }
    awaitSettled();
  }

  /** Whether a node reaches exactly the nodes with these ids. */
  static boolean reaches(NodeProcess node, Set<String> ids) {
    Set<Object> reached = new HashSet<>();
    node.client().list("/admin/members").stream()
        .filter(member -> Boolean.TRUE.equals(member.get("reachable")))
        .forEach(member -> reached.add(member.get("id")));
    return reached.equals(ids);
  }

  /** Whether these nodes form one Pekko cluster without others. */
  static boolean areOne(List<NodeProcess> running) {
    Set<Object> clusters = new HashSet<>();
    for (NodeProcess node : running) {
      var self = node.self();
      if (!Integer.valueOf(running.size()).equals(self.get("cluster_size"))) return false;
      clusters.add(self.get("cluster_id"));
    }
    return clusters.size() == 1 && !clusters.contains("");
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    if (nodes.isEmpty()) create();
    if (isShared)
      context
          .getRoot()
          .getStore(Namespace.create(Jvms.class))
          .computeIfAbsent(this, key -> (AutoCloseable) this::close);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    network().heal();
    startAll();
    // Replicas must be verified, so that reads do not wait for a disk that an earlier test has
    // wiped.
    members.forEach(NodeProcess::awaitVerified);
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    if (context.getExecutionException().isEmpty()) return;
    close();
    create();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (!isShared) close();
  }

  private void create() throws IOException {
    Path folder =
        Path.of("target", "nodes", clusterCount++ == 0 ? name : name + "-" + clusterCount);
    new DataDirectory(folder).wipe();
    hasRing = false;
    Ports ports = Ports.free();
    blocks.add(ports);
    networks.add(Network.between(maxNodes, ports));
    for (int i = 1; i <= maxNodes; i++) nodes.add(node(i, folder.resolve("n" + i), ports));
    NodeClasses classes = version.get();
    nodes.forEach(node -> node.install(classes));
    if (isOnMachines) nodes.forEach(NodeProcess::preload);
    members.addAll(nodes.subList(0, initialNodes));
    if (clusterCount == 1)
      Runtime.getRuntime().addShutdownHook(new Thread(this::endAll, "end-of-tests"));
  }

  private void close() {
    endAll();
    for (NodeProcess node : nodes) if (node.isRunning()) node.jvm().exitCode();
    networks.forEach(Network::close);
    nodes.clear();
    members.clear();
    networks.clear();
  }

  private void endAll() {
    nodes.forEach(NodeProcess::end);
  }

  /** The advertised HTTP address of a node. Peers reach the test network there. */
  private static String advertised(int number, Ports ports) {
    return "127.0.0.1:" + ports.http(number - 1);
  }

  private NodeProcess node(int number, Path folder, Ports ports) throws IOException {
    Files.createDirectories(folder);
    List<String> overrides = new ArrayList<>();
    List<String> seeds = new ArrayList<>();
    for (int i = 1; i <= maxNodes; i++) {
      if (i == number) continue;
      if (i <= initialNodes) seeds.add("\"" + advertised(i, ports) + "\"");
      overrides.add(
          "\""
              + advertised(i, ports)
              + "\" = \""
              + Network.frontEnd(number, i)
              + ":"
              + ports.http(i - 1)
              + "\"");
    }
    List<String> lines = new ArrayList<>(settings);
    certificates.map(IssuedCertificates::setting).ifPresent(lines::add);
    lines.add("gramme.node.id = n" + number);
    lines.add("gramme.data-dir = \"" + folder.resolve("data").toAbsolutePath() + "\"");
    lines.add("gramme.http.port = " + ports.http(number - 1));
    lines.add("gramme.artery.host = \"" + Network.actors(number) + "\"");
    lines.add("gramme.artery.base-port = " + ports.artery(number - 1));
    lines.add("gramme.dev.faults = on");
    // The other nodes join through an operator.
    if (number <= initialNodes) lines.add("gramme.seeds = [" + String.join(", ", seeds) + "]");
    if (!zones.isEmpty()) lines.add("gramme.node.zone = " + zones.get(number - 1));
    if (levelDbNodes.contains(number)) lines.add("gramme.storage.engine = leveldb-jni");
    lines.add("gramme.dev.http-overrides = {" + String.join(", ", overrides) + "}");
    lines.add("pekko.remote.artery.bind.hostname = \"127.0.0.1\"");
    lines.add(
        "pekko.remote.artery.advanced.tcp.outbound-client-hostname = \""
            + Network.actors(number)
            + "\"");
    Path configuration = Files.write(folder.resolve("node.conf"), lines);
    List<String> all = new ArrayList<>(options);
    if (hasRedisPort) all.add("-Dgramme.redis.port=" + ports.redis(number - 1));
    all.add("-XX:ActiveProcessorCount=" + processors);
    return new NodeProcess("n" + number, folder, configuration, ports, number - 1, all);
  }
}
