package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.PbSettings;
import io.gramme.soak.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.AddressFromURIString;

/** One node of a test: its data directory, its ports, and its current process. */
final class NodeProcess {

  private final String id;
  private final Path configuration;
  private final Path folder;
  private final int pbPort;
  private List<String> launcher;
  private final List<String> options;
  private volatile StoreClient client;
  private NodeClasses classes = NodeClasses.ofThisBuild();
  private Optional<Jvm> running = Optional.empty();
  private boolean paused;
  private volatile boolean isStopping;

  /** The end of the last {@link #stop}, as {@link System#nanoTime}. */
  private volatile long stoppedNanos = System.nanoTime();

  /**
   * A node on this machine.
   *
   * @param index the position of the node's ports in their block
   * @param options additional Java options
   */
  NodeProcess(
      String id, Path folder, Path configuration, Ports ports, int index, List<String> options) {
    this(
        id,
        folder,
        configuration,
        new StoreClient(ports.http(index)),
        ports.pb(index),
        List.of(),
        options);
  }

  /**
   * A node in a network namespace.
   *
   * @param client the client that reaches the node
   */
  NodeProcess(String id, Path folder, Path configuration, StoreClient client, MemberHost host) {
    this(
        id,
        folder,
        configuration,
        client,
        PbSettings.DEFAULT_PORT,
        host.launcher(),
        host.nodeOptions());
  }

  private NodeProcess(
      String id,
      Path folder,
      Path configuration,
      StoreClient client,
      int pbPort,
      List<String> launcher,
      List<String> options) {
    this.id = id;
    this.folder = folder;
    this.configuration = configuration;
    this.client = client;
    this.pbPort = pbPort;
    this.launcher = List.copyOf(launcher);
    this.options = List.copyOf(options);
  }

  String id() {
    return id;
  }

  /** A client of this node. */
  StoreClient client() {
    return client;
  }

  /** Sends all later requests of {@link #client} as a user. */
  void logIn(RingUser user) {
    client = user.at(this);
  }

  /** The port for Protocol Buffers on the loopback interface. */
  int pbPort() {
    return pbPort;
  }

  /** The data directory. */
  DataDirectory disk() {
    return new DataDirectory(folder.resolve("data"));
  }

  /** Its machine, whose faults need {@link #preload}. */
  Machine machine() {
    return new Machine(folder);
  }

  /** Boots the {@link #machine}, and gives its library to all later starts. */
  void preload() {
    Path library = Machine.compileLibrary(Path.of(".."), folder);
    launcher = List.of("env", "LD_PRELOAD=" + library);
    machine().boot();
  }

  /** The current process. */
  Jvm jvm() {
    return running.orElseThrow(() -> new IllegalStateException(id + " does not run"));
  }

  /** Whether the node has a process. */
  boolean isRunning() {
    return running.filter(jvm -> jvm.process().isAlive()).isPresent();
  }

  /** Whether the node has a process that is not paused. */
  boolean isServing() {
    return isRunning() && !paused;
  }

  /** Sets the version of the program for the next start. */
  void install(NodeClasses version) {
    classes = version;
  }

  /** Adds lines to the configuration file for the next start. Later lines override earlier ones. */
  void configure(String... lines) {
    try {
      Files.write(configuration, List.of(lines), StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Changes a setting of the running node. */
  void reload(String setting) {
    configure(setting);
    NodeResponse response = client.post("/admin/reload", "{}");
    assertThat(response.body()).contains("\"after_restart\":[]", setting.split(" ")[0]);
  }

  /** Starts a process, and does not wait. */
  void start() {
    startBy(launcher);
  }

  /**
   * Starts a process through another launcher, and does not wait.
   *
   * @param other the beginning of its command
   */
  void startBy(List<String> other) {
    launch(other, id, options);
  }

  private void launch(List<String> by, String name, List<String> given) {
    if (isRunning()) throw new IllegalStateException(id + " runs already");
    List<String> all = new ArrayList<>(given);
    all.add("-Dgramme.pb.port=" + pbPort);
    // The test network needs two settings of Pekko, and their trial takes a quarter of a start.
    all.add("-Dgramme.dev.trial-start=off");
    Path log = folder.resolve("log.txt");
    running = Optional.of(Jvm.startBy(by, classes, name, configuration, log, all));
    paused = false;
  }

  /**
   * Starts a process whose actors use the port of an earlier start. This can happen after the disk
   * was wiped.
   *
   * @param before the response of {@code /internal/self} in the earlier start
   */
  void startAtThePortOf(Map<String, Object> before) {
    int port = AddressFromURIString.parse((String) before.get("address")).getPort().get();
    int offset = (disk().portOffset() + 1) % Ports.PER_NODE;
    launch(launcher, id, List.of("-Dgramme.artery.base-port=" + (port - offset)));
  }

  /** Starts a process with the ports of this node and the id of another. */
  void startAs(NodeProcess other, NodeProcess seed) {
    launch(
        launcher,
        id + " as " + other.id(),
        List.of("-Dgramme.node.id=" + other.id(), "-Dgramme.seeds.0=" + seed.client().address()));
  }

  /** The reason why the node is not ready. */
  String health() {
    return client.send(client.request("/health/ready").GET()).body();
  }

  /** Starts a second process with the same data directory and other ports. */
  Jvm startSecondProcess() {
    Ports ports = Ports.free();
    return Jvm.start(
        id + "'s intruder",
        configuration,
        folder.resolve("intruder.txt"),
        "-Dgramme.http.port=" + ports.http(1),
        "-Dgramme.pb.port=" + ports.pb(1),
        "-Dgramme.artery.base-port=" + ports.artery(1));
  }

  /** Kills the process (SIGKILL). */
  void kill() {
    jvm().kill();
  }

  /** Stops the process (SIGTERM), and returns its exit code. */
  int stop() {
    isStopping = true;
    try {
      jvm().askToStop();
      return jvm().exitCode();
    } finally {
      stoppedNanos = System.nanoTime();
      isStopping = false;
    }
  }

  /** Whether a {@link #stop} has run at any moment since a {@link System#nanoTime}. */
  boolean wasStoppingSince(long nanos) {
    return isStopping || stoppedNanos - nanos > 0;
  }

  void pause() {
    jvm().pause();
    paused = true;
  }

  /** Resumes a paused process. */
  void resume() {
    if (paused && isRunning()) jvm().resume();
    paused = false;
  }

  /** Ends the process in any state. */
  void end() {
    running.ifPresent(jvm -> jvm.process().destroyForcibly());
  }

  /** Waits until the node is ready. */
  void awaitServing() {
    Waiting.that(jvm() + " is ready")
        .untilOrFailing(
            () -> client.send(client.request("/health/ready").GET()).status() == 200,
            jvm() + " has ended",
            () -> !isRunning());
  }

  /** Waits until all replicas of the node are verified. */
  void awaitVerified() {
    Waiting.that(this + " has verified all replicas")
        .until(() ->
            client.object("/admin/anti-entropy").get("pending_repair_starts").equals(List.of()));
  }

  /** Waits until the node accepts only peers with a certificate. */
  void awaitRequiresTls() {
    Waiting.that(this + " has the level require").until(() -> tls("level").equals("require"));
  }

  /** Asserts that the node has decoded all messages of other nodes. */
  void assertReadsAllMessages() {
    assertThat(jvm().output().lines())
        .as("messages that %s cannot decode", this)
        .noneMatch(line -> line.contains("Failed to deserialize"));
  }

  /** Waits until the node has no hints. */
  void awaitNoHints() {
    Waiting.that(this + " has no hints").until(() -> metric("gramme_hints") == 0);
  }

  /** The value of a metric. */
  long metric(String name) {
    return ((Number) stats().get(name)).longValue();
  }

  /** The number of watches and pages that wait for a change. */
  long waitingRequests() {
    return Metrics.of(client).samples().get("gramme_http_requests_waiting").longValue();
  }

  /** Whether the node reaches a peer. */
  boolean reaches(NodeProcess peer) {
    return client.list("/admin/members").stream()
        .anyMatch(member ->
            peer.id().equals(member.get("id")) && Boolean.TRUE.equals(member.get("reachable")));
  }

  /** The response of {@code /internal/self}. */
  Map<String, Object> self() {
    return client.object("/internal/self");
  }

  /** A field of the report about TLS in {@code /internal/self}. */
  Object tls(String field) {
    return ((Map<?, ?>) self().get("tls")).get(field);
  }

  /** The response of {@code /stats}. */
  Map<String, Object> stats() {
    return client.object("/stats");
  }

  @Override
  public String toString() {
    return running.map(Jvm::toString).orElse(id);
  }
}
