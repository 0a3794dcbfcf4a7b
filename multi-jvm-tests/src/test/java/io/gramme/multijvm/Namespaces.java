package io.gramme.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Network namespaces for nodes. Each has one cable to a switch with its peers, and another to the
 * machine of the test with its clients. Tests can thus disconnect peers, and clients still reach
 * all nodes. All names are unique to the test run. Requires Linux, the command {@code ip}, and the
 * right to change the network.
 */
final class Namespaces implements AutoCloseable {

  /** Runs commands and returns their output. */
  @FunctionalInterface
  interface Console {
    /**
     * Runs a command and waits for its end.
     *
     * @throws UncheckedIOException if the command does not exist or fails
     */
    String run(List<String> command);
  }

  private static final long COMMAND_SECONDS = 30;
  private static final int NAME_BITS = 24;
  private static final int BLOCKS = 256;
  private static final String UNUSED_MAC = "02:00:00:00:00:01";

  private final Console console;
  private final int nodes;
  private final String run;
  private final Deque<List<String>> removals = new ArrayDeque<>();
  private final Deque<List<String>> repairs = new ArrayDeque<>();
  private String block = "";
  private boolean retriesSoon = true;
  private boolean closed;

  private Namespaces(int nodes, Console console) {
    this.nodes = nodes;
    this.console = console;
    int name = ThreadLocalRandom.current().nextInt(1 << NAME_BITS);
    this.run = "g" + HexFormat.of().toHexDigits(name, NAME_BITS / 4);
  }

  /** Namespaces for nodes 1 to {@code nodes}. {@link #setUp} creates them. */
  static Namespaces of(int nodes, Console console) {
    return new Namespaces(nodes, console);
  }

  /** Runs commands on this machine. */
  static Console thisMachine() {
    return Namespaces::runHere;
  }

  /**
   * Creates all namespaces.
   *
   * @throws UncheckedIOException if this machine does not support them; nothing is left then
   */
  synchronized void setUp() {
    try {
      block = freeBlock();
      namespace(switchName());
      execute(List.of(), "ip", "-n", switchName(), "link", "add", "switch", "type", "bridge");
      execute(List.of(), "ip", "-n", switchName(), "link", "set", "switch", "up");
      for (int node = 1; node <= nodes; node++) node(node);
      checkCommands();
    } catch (UncheckedIOException e) {
      try {
        close();
      } catch (UncheckedIOException leftover) {
        // The failed command has often created nothing to remove.
        e.addSuppressed(leftover);
      }
      throw e;
    }
  }

  /** The beginning of a command that runs in the namespace of a node. */
  List<String> launcher(int node) {
    return List.of("ip", "netns", "exec", name(node));
  }

  /** The address of a node for its peers. */
  String peersAddress(int node) {
    return block + ".0." + node;
  }

  /** The address of a node for clients. */
  String clientsAddress(int node) {
    return block + ".1." + (4 * node + 2);
  }

  /** Lets the machine of the test reach the address for peers, through the cable for clients. */
  void routeToPeersAddress(int node) {
    // The route ends with its cable.
    execute(List.of(), "ip", "route", "add", peersAddress(node), "via", clientsAddress(node));
  }

  /** Whether TCP retries at least every second after a long disconnect. */
  boolean retriesSoon() {
    return retriesSoon;
  }

  /** Disconnects the cable between a node and its peers. Both ends detect it. */
  void unplug(int node) {
    List<String> port = List.of("ip", "-n", switchName(), "link", "set", "port" + node);
    cut(plus(port, "down"), plus(port, "up"));
  }

  /** Drops the packets of one node to another. The kernel reports an error to the sender. */
  void blackhole(int from, int to) {
    List<String> route = List.of("ip", "-n", name(from), "route");
    String hole = peersAddress(to) + "/32";
    cut(plus(route, "add", "blackhole", hole), plus(route, "del", "blackhole", hole));
  }

  /** Loses the packets of one node to another without an error. */
  void lose(int from, int to) {
    List<String> neighbour = List.of("ip", "-n", name(from), "neigh");
    String[] target = {peersAddress(to), "dev", "peers"};
    cut(
        plus(plus(plus(neighbour, "replace"), target), "lladdr", UNUSED_MAC, "nud", "permanent"),
        plus(plus(neighbour, "del"), target));
  }

  /** Kills the processes in the namespace of a node, which only this test can have started. */
  void endProcesses(int node) {
    console
        .run(List.of("ip", "netns", "pids", name(node)))
        .lines()
        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
        .forEach(ProcessHandle::destroyForcibly);
  }

  /** Restores all connections. */
  synchronized void heal() {
    while (!repairs.isEmpty()) console.run(repairs.pop());
  }

  /**
   * Removes all namespaces. Their processes must have ended.
   *
   * @throws UncheckedIOException if a part could not be removed; all others are removed
   */
  @Override
  public synchronized void close() {
    closed = true;
    IOException failure = new IOException("not all of " + run + " was removed");
    while (!removals.isEmpty()) {
      try {
        console.run(removals.pop());
      } catch (UncheckedIOException e) {
        failure.addSuppressed(e);
      }
    }
    if (failure.getSuppressed().length > 0) throw new UncheckedIOException(failure);
  }

  private void namespace(String name) {
    execute(List.of("ip", "netns", "del", name), "ip", "netns", "add", name);
    execute(List.of(), "ip", "-n", name, "link", "set", "lo", "up");
  }

  private void node(int node) {
    String name = name(node);
    String port = "port" + node;
    namespace(name);
    execute(
        List.of(),
        ("ip -n " + switchName() + " link add " + port + " type veth peer name peers netns " + name)
            .split(" "));
    execute(List.of(), "ip", "-n", switchName(), "link", "set", port, "master", "switch", "up");
    address(List.of("ip", "-n", name), "peers", peersAddress(node) + "/24");
    String cable = run + "c" + node;
    execute(
        List.of("ip", "link", "del", cable),
        ("ip link add " + cable + " type veth peer name clients netns " + name).split(" "));
    address(List.of("ip", "-n", name), "clients", clientsAddress(node) + "/30");
    address(List.of("ip"), cable, block + ".1." + (4 * node + 1) + "/30");
    // By default, a waiting connection doubles its retry interval up to two minutes.
    tryTo(node, "echo 1000 > /proc/sys/net/ipv4/tcp_rto_max_ms");
  }

  private void address(List<String> ip, String device, String address) {
    execute(List.of(), plus(ip, "addr", "add", address, "dev", device).toArray(String[]::new));
    execute(List.of(), plus(ip, "link", "set", device, "up").toArray(String[]::new));
  }

  private void tryTo(int node, String command) {
    try {
      console.run(plus(launcher(node), "sh", "-c", command));
    } catch (UncheckedIOException e) {
      retriesSoon = false;
    }
  }

  /** Runs each command once, so that an unsupported one fails before the test. */
  private void checkCommands() {
    for (int node = 1; node <= nodes; node++) console.run(plus(launcher(node), "true"));
    unplug(1);
    lose(1, nodes);
    blackhole(1, nodes);
    heal();
  }

  private void execute(List<String> removal, String... command) {
    if (closed) throw new UncheckedIOException(new IOException(run + " is closed"));
    // Before the command, because a failed command can have an effect.
    if (!removal.isEmpty()) removals.push(removal);
    console.run(List.of(command));
  }

  private synchronized void cut(List<String> command, List<String> repair) {
    console.run(command);
    repairs.push(repair);
  }

  /** The first two bytes of a network that this machine does not use. */
  private String freeBlock() {
    String routes = console.run(List.of("ip", "-4", "route", "show", "table", "all"));
    int first = ThreadLocalRandom.current().nextInt(BLOCKS);
    for (int i = 0; i < BLOCKS; i++) {
      String free = "10." + (first + i) % BLOCKS;
      if (!(" " + routes.replace('\n', ' ')).contains(" " + free + ".")) return free;
    }
    throw new UncheckedIOException(new IOException("no block of addresses is free"));
  }

  private String switchName() {
    return run + "-switch";
  }

  private String name(int node) {
    return run + "-n" + node;
  }

  private static List<String> plus(List<String> command, String... more) {
    return Stream.concat(command.stream(), Stream.of(more)).toList();
  }

  private static String runHere(List<String> command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes()).strip();
      if (!process.waitFor(COMMAND_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IOException(command + " did not end");
      }
      if (process.exitValue() != 0) throw new IOException(command + " failed: " + output);
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
