package io.gramme.multijvm;

import io.gramme.client.ClientSettings;
import io.gramme.client.Credentials;
import io.gramme.client.Tls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A cluster with one network namespace per node. It has the same life cycle as {@link Jvms}. If the
 * machine does not support namespaces, the tests fail with the reason. All processes and namespaces
 * end with the test class.
 */
final class NamespaceCluster
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

  private static final int HTTP_PORT = 8_098;
  private static final int ACTORS_PORT = 25_520;
  private static final int REACHED_MILLIS = 5_000;

  private final String name;
  private final int size;
  private final List<String> settings;
  private final Namespaces namespaces;
  private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
  private final Map<NodeProcess, MemberHost> hosts = new HashMap<>();
  private int clusterCount;
  private boolean hasRing;

  private NamespaceCluster(String name, int size, List<String> settings) {
    this.name = name;
    this.settings = settings;
    this.size = size;
    this.namespaces = Namespaces.of(size, Namespaces.thisMachine());
  }

  /**
   * Three nodes for one class.
   *
   * @param name the folder for disks and logs
   * @param settings additional lines of each configuration file
   */
  static NamespaceCluster three(String name, String... settings) {
    return new NamespaceCluster(name, 3, List.of(settings));
  }

  /** The network between the nodes. */
  Namespaces network() {
    return namespaces;
  }

  /** A node; the first is 1. */
  NodeProcess node(int number) {
    return nodes.get(number - 1);
  }

  /** The host of a node. */
  MemberHost hostOf(NodeProcess node) {
    return hosts.get(node);
  }

  /** The settings of a Java client that uses all nodes over https, as a user. */
  ClientSettings https(RingUser user, Path authorities) {
    return ClientSettings.of(
            nodes.stream().map(node -> "https://" + node.client().address()).toArray(String[]::new))
        .with(Tls.trusting(authorities))
        .with(Credentials.of(user.name(), user.secret()));
  }

  /** All nodes, running or not. */
  List<NodeProcess> all() {
    return List.copyOf(nodes);
  }

  /** Waits until all nodes are ready, reach each other, and form one Pekko cluster. */
  void awaitSettled() {
    nodes.forEach(NodeProcess::awaitServing);
    Set<String> ids = nodes.stream().map(NodeProcess::id).collect(Collectors.toSet());
    Waiting.that(nodes + " reach each other")
        .until(
            () -> nodes.stream().allMatch(node -> Jvms.reaches(node, ids)) && Jvms.areOne(nodes));
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "end-of-" + name));
    try {
      namespaces.setUp();
      for (int node = 1; node <= size; node++) reach(node);
    } catch (UncheckedIOException e) {
      close();
      throw new AssertionError(
          "Network namespaces need Linux, ip and root. -DexcludedGroups=root omits this test.", e);
    }
    create();
  }

  /** Checks the connection, because a local firewall can block it. */
  private void reach(int node) {
    String address = namespaces.clientsAddress(node);
    try {
      if (!InetAddress.getByName(address).isReachable(REACHED_MILLIS))
        throw new IOException(address + " cannot be reached");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    namespaces.heal();
    nodes.stream().filter(node -> !node.isRunning()).forEach(NodeProcess::start);
    if (!hasRing) createRing();
    awaitSettled();
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    if (context.getExecutionException().isEmpty()) return;
    end();
    create();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close();
  }

  private void close() {
    end();
    namespaces.close();
  }

  /** Ends the processes first, because a namespace exists as long as its processes. */
  private void end() {
    nodes.forEach(NodeProcess::end);
    for (NodeProcess node : nodes) if (node.isRunning()) node.jvm().exitCode();
    nodes.clear();
    hosts.clear();
  }

  private void createRing() {
    String members =
        IntStream.rangeClosed(1, size)
            .mapToObj(this::advertised)
            .collect(Collectors.joining(",", "{\"members\":[", "]}"));
    NodeProcess first = nodes.get(0);
    Waiting.that("the ring exists")
        .until(() -> {
          StoreClient client = first.client();
          client.send(
              client
                  .request("/admin/ring/create")
                  .header("Content-Type", "application/json")
                  .POST(BodyPublishers.ofString(members)));
          return first.self().get("ring_epoch") instanceof Number epoch && epoch.longValue() > 0;
        });
    hasRing = true;
  }

  private void create() throws IOException {
    Path folder =
        Path.of("target", "nodes", clusterCount++ == 0 ? name : name + "-" + clusterCount);
    new DataDirectory(folder).wipe();
    hasRing = false;
    for (int i = 1; i <= size; i++) nodes.add(node(i, folder.resolve("n" + i)));
  }

  private NodeProcess node(int number, Path folder) throws IOException {
    Path run = Files.createDirectories(folder.resolve("run")).toAbsolutePath();
    String id = "n" + number;
    String seeds =
        IntStream.rangeClosed(1, size)
            .filter(other -> other != number)
            .mapToObj(this::advertised)
            .collect(Collectors.joining(", "));
    List<String> lines =
        List.of(
            "gramme.node.id = " + id,
            "gramme.data-dir = \"" + folder.resolve("data").toAbsolutePath() + "\"",
            "gramme.http.host = \"0.0.0.0\"",
            "gramme.http.port = " + HTTP_PORT,
            "gramme.http.advertised = " + advertised(number),
            "gramme.artery.host = \"" + namespaces.peersAddress(number) + "\"",
            "gramme.artery.base-port = " + ACTORS_PORT,
            "gramme.dev.faults = on",
            "gramme.seeds = [" + seeds + "]");
    Path configuration = Files.write(folder.resolve("node.conf"), lines);
    MemberHost host = new MemberHost(namespaces.launcher(number), run);
    StoreClient client = new StoreClient(namespaces.clientsAddress(number), HTTP_PORT);
    NodeProcess node = new NodeProcess(id, folder, configuration, client, host);
    node.configure(settings.toArray(String[]::new));
    hosts.put(node, host);
    return node;
  }

  /** The advertised HTTP address of a node, in quotation marks. */
  private String advertised(int number) {
    return "\"" + namespaces.peersAddress(number) + ":" + HTTP_PORT + "\"";
  }
}
