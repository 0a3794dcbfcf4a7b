package io.gramme.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The node processes, which {@code scripts/dev-cluster} starts and ends.
 *
 * @param script the path of that script
 * @param state the directory of the cluster
 * @param log the file for the output of the script
 * @param library the library of each {@link Machine}
 */
record DevCluster(Path script, Path state, Path log, Path library) {

  /** The script has short timeouts for a busy machine. */
  private static final int ATTEMPTS = 3;

  private static final String PAUSE =
      "seconds=$1; shift; kill -STOP \"$@\" && sleep \"$seconds\" && kill -CONT \"$@\"";

  /** Runs a command that can be repeated, until it succeeds. */
  void run(String command, Object... arguments) throws InterruptedException {
    for (int i = 0; i < ATTEMPTS; i++) if (succeeds(begin(command, arguments))) return;
    throw new RunFailedException("dev-cluster " + command + " failed; see " + log);
  }

  /** Starts a command, and does not wait. */
  Process begin(String command, Object... arguments) {
    List<String> words = new ArrayList<>(List.of(script.toString(), command));
    for (Object argument : arguments) words.add(argument.toString());
    return start(words);
  }

  /** Runs {@code scripts/gramme} once, at the address of a node. */
  boolean commandSucceeds(String address, String command, Object... arguments)
      throws InterruptedException {
    String program = script.resolveSibling("gramme").toString();
    List<String> words = new ArrayList<>(List.of(program, command, "--node", address));
    for (Object argument : arguments) words.add(argument.toString());
    return succeeds(start(words));
  }

  /** Pauses nodes. Two calls of the script would take longer than a short pause. */
  void pause(List<Integer> nodes, int millis) throws InterruptedException {
    String seconds = Double.toString(millis / 1000.0);
    List<String> words = new ArrayList<>(List.of("bash", "-c", PAUSE, "pause", seconds));
    for (int node : nodes) words.add(Long.toString(pid(node)));
    if (!succeeds(start(words))) throw new RunFailedException("a pause failed; see " + log);
  }

  /** Kills nodes at the same moment, and waits until they have ended. */
  void killAtOnce(List<Integer> nodes) throws InterruptedException {
    for (long pid : nodes.stream().map(this::pid).toList())
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    for (int node : nodes) run("kill", node);
  }

  Machine machine(int node) {
    return new Machine(state.resolve(Nodes.id(node)));
  }

  /** Deletes the data directory of a node that does not run, if it has one. */
  void deleteDisk(int node) {
    Path data = state.resolve(Nodes.id(node)).resolve("data");
    if (Files.notExists(data)) return;
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    // The new logs have the names of the old ones.
    machine(node).boot();
  }

  /** The Redis port of a node, after {@code start --redis} has stored the first one. */
  InetSocketAddress redisAddress(int node) {
    try {
      int first = Integer.parseInt(Files.readString(state.resolve("redis")).strip());
      return new InetSocketAddress("127.0.0.1", first + node - 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The id of a node's process. Another program can have that of a node that has ended. */
  private long pid(int node) {
    Path run = state.resolve(Nodes.id(node));
    try {
      return ProcessHandle.of(Long.parseLong(Files.readString(run.resolve("pid")).strip()))
          .filter(process -> process.info().commandLine().orElse("").contains(run.toString()))
          .orElseThrow(() -> new RunFailedException(Nodes.id(node) + " has ended by itself"))
          .pid();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Process start(List<String> words) {
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(log.toFile()));
    builder.environment().put("GRAMME_DEV_STATE", state.toString());
    builder.environment().put("LD_PRELOAD", library.toString());
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean succeeds(Process process) throws InterruptedException {
    if (process.waitFor(Deadline.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
      return process.exitValue() == 0;
    process.destroyForcibly().waitFor();
    return false;
  }
}
