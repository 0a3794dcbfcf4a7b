package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Installation.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The hosts of {@code conf/sample-three-hosts}, and a fourth. Each has a network namespace, an
 * unpacked distribution and its own {@code /var/lib}. The machine of the test is another host of
 * their network.
 */
final class SampleHosts implements BeforeAllCallback, AfterAllCallback {

  private static final int COUNT = 4;
  private static final String SAMPLE = "conf/sample-three-hosts/";
  private static final Pattern ADDRESS = Pattern.compile("10\\.0\\.0\\.1([1-4])\\b");

  private final Path folder = Path.of("target", "nodes", "sample-hosts").toAbsolutePath();
  private final Namespaces network = Namespaces.of(COUNT, Namespaces.thisMachine());
  private final List<Installation> installations = new ArrayList<>();
  private final String options;

  /**
   * @param settings further settings of all nodes, as options of Java
   */
  SampleHosts(String settings) {
    options = "-XX:TieredStopAtLevel=1 -Dgramme.backup.dir=" + backups() + " " + settings;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "end-of-sample-hosts"));
    new DataDirectory(folder).wipe();
    network.setUp();
    for (int host = 1; host <= COUNT; host++) {
      network.routeToPeersAddress(host);
      installations.add(Installation.unpack(home(host)));
      installations.get(host - 1).preventArchive();
      Files.createDirectories(data(host));
      String first = Files.readString(home(host).resolve(SAMPLE + "node1.conf"));
      Path own = home(host).resolve(SAMPLE + "node" + host + ".conf");
      if (!Files.exists(own))
        Files.writeString(own, first.replace("n1", "n4").replace("10.0.0.11", "10.0.0.14"));
      Files.writeString(own, withOwnAddresses(Files.readString(own)));
    }
  }

  /** The folder of the distribution. */
  Path home(int host) {
    return folder.resolve("h" + host);
  }

  /** What the host knows as {@code /var/lib/gramme}. */
  Path data(int host) {
    return folder.resolve("var" + host).resolve("gramme");
  }

  /** The folder for backups that all hosts share. */
  Path backups() {
    return folder.resolve("backups");
  }

  String address(int host) {
    return network.peersAddress(host);
  }

  /** Replaces the addresses of the sample, as its first step says. */
  private String withOwnAddresses(String text) {
    return ADDRESS.matcher(text).replaceAll(found -> address(Integer.parseInt(found.group(1))));
  }

  /** Runs a command line on a host. */
  Outcome type(int host, String line) {
    String shell = "unshare -m bash -c 'mount --bind \"$VAR\" /var/lib && eval \"$LINE\"'";
    try {
      return installations
          .get(host - 1)
          .type(
              String.join(" ", network.launcher(host)) + " " + shell,
              Map.of(
                  "VAR", data(host).getParent().toString(),
                  "LINE", withOwnAddresses(line),
                  "GRAMME_JVM_OPTIONS", options));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Runs a command line that must succeed, and returns its output. */
  String typed(int host, String line) {
    Outcome outcome = type(host, line);
    assertThat(outcome.exitCode()).as("h%d$ %s%n%s", host, line, outcome.text()).isZero();
    return outcome.text();
  }

  /** Repeats a command line until it succeeds. */
  void await(int host, String line) {
    Waiting.that("h" + host + "$ " + line).untilAsserted(() -> typed(host, line));
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close();
  }

  /** Ends the processes first, because a namespace exists as long as its processes. */
  private synchronized void close() {
    for (int host = 1; host <= installations.size(); host++) network.endProcesses(host);
    installations.clear();
    network.close();
  }
}
