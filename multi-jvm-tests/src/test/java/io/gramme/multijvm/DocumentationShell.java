package io.gramme.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A shell that runs documented commands at the root of the source tree. Their nodes belong to a
 * development cluster with its own ports and state, which runs this build.
 *
 * @param root the root of the source tree
 * @param ports the ports of the cluster
 * @param room the directory for the state of the cluster and the shell
 */
record DocumentationShell(Path root, Ports ports, Path room) {

  private static final int FIRST_PORT = 8098;
  private static final Pattern NODE = Pattern.compile("127\\.0\\.0\\.1:(809[89]|810[0-9])");
  private static final Pattern HOST = Pattern.compile("\\b(?:h|10\\.0\\.0\\.1)([1-6]):8098");
  private static final Pattern RETRY =
      Pattern.compile("503:? Service Unavailable|-value unsatisfied|not ready: this node");
  private static final long TIMEOUT_SECONDS = 400;
  private static final int DEEPEST_RUN = 3;

  /**
   * The result of a command.
   *
   * @param command the command
   * @param exit the exit code
   * @param text the standard output and standard error
   */
  record Outcome(String command, int exit, String text) {

    boolean isDone() {
      return exit == 0;
    }

    boolean isDoneOrSays(String words) {
      return isDone() || text.contains(words);
    }

    /** Whether the node asks the client to retry, which can happen on a busy machine. */
    boolean isTooEarly() {
      return RETRY.matcher(text).find();
    }

    @Override
    public String toString() {
      return "$ " + command + "\n" + text + "[exit " + exit + "]";
    }
  }

  /** Runs a command, and repeats it while the node asks for a retry. */
  Outcome typeWithRetries(String line) {
    AtomicReference<Outcome> last = new AtomicReference<>();
    Waiting.that("the node accepts: " + line)
        .until(() -> {
          last.set(type(line));
          return !last.get().isTooEarly();
        });
    return last.get();
  }

  /** Runs a command. Later commands see its variables, as in one shell. */
  Outcome type(String line) {
    Path memory = room.resolve("variables");
    Path output = room.resolve("output");
    String script =
        """
        set -eu
        [ ! -f '%1$s' ] || . '%1$s'
        %2$s
        declare -p cart context keys revision token 2>/dev/null >'%1$s' || true
        """
            .formatted(memory, atOurPorts(line));
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-c", script)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    shell.environment().putAll(environment());
    try {
      Process process = shell.start();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        throw new AssertionError("no end after " + TIMEOUT_SECONDS + " s: " + line);
      }
      return new Outcome(line, process.exitValue(), Files.readString(output));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private Map<String, String> environment() {
    return Map.of(
        "GRAMME_DEV_BUILD", "never",
        "GRAMME_DEV_STATE", room.resolve("cluster").toString(),
        "GRAMME_DEV_HTTP_PORT", Integer.toString(ports.http(0)),
        "GRAMME_DEV_PB_PORT", Integer.toString(ports.pb(0)),
        "GRAMME_DEV_ARTERY_PORT", Integer.toString(ports.artery(0)),
        "GRAMME_NODE", "127.0.0.1:" + ports.http(0),
        // Several nodes share few cores, and run for a few minutes.
        "GRAMME_JVM_OPTIONS", "-XX:TieredStopAtLevel=1",
        "JAVA_HOME", System.getProperty("java.home"),
        "PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"),
        "CURL_HOME", room.toString());
  }

  /** Replaces the documented addresses and the directory by those of this cluster. */
  private String atOurPorts(String line) {
    String here =
        NODE.matcher(line.replace("target/dev-cluster", room.resolve("cluster").toString()))
            .replaceAll(found -> http(Integer.parseInt(found.group(1)) - FIRST_PORT));
    return HOST.matcher(here).replaceAll(found -> http(Integer.parseInt(found.group(1)) - 1));
  }

  /** The HTTP address of a node. */
  String http(int node) {
    return "127.0.0.1:" + ports.http(node);
  }

  /** Ends all remaining processes of the cluster, and of the nodes in the directory. */
  void endAll() {
    try (Stream<Path> files = Files.walk(room, DEEPEST_RUN)) {
      files
          .filter(each -> each.getFileName().toString().equals("pid"))
          .forEach(DocumentationShell::end);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends a process only if it is the node of this directory. */
  private static void end(Path pid) {
    try {
      ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
          .filter(each -> each.info().commandLine().orElse("").contains(pid.getParent().toString()))
          .ifPresent(ProcessHandle::destroyForcibly);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
