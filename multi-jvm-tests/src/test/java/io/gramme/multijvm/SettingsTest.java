package io.gramme.multijvm;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Installation.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node starts with the files of an operator, or reports their error in one line. */
@Tag("tools")
final class SettingsTest {

  private static final Path ROOM = Path.of("target", "settings").toAbsolutePath();
  private static final Ports PORTS = Ports.free();

  private static Installation installation;

  @BeforeAll
  static void install() throws IOException {
    new DataDirectory(ROOM).wipe();
    installation = Installation.unpack(ROOM.resolve("gramme"));
    installation.preventArchive();
  }

  @AfterEach
  void stop() throws Exception {
    for (int node = 0; node < 2; node++) {
      type("scripts/gramme stop --force --run " + folder(node));
      new DataDirectory(folder(node)).wipe();
    }
  }

  private static Path folder(int node) {
    return ROOM.resolve("n" + node);
  }

  /** Writes the configuration files of a node with a line end and a character set. */
  private static void write(int node, String host, String more, String lineEnd, Charset charset)
      throws IOException {
    String settings =
        """
        gramme {
        \tnode.id = "n%d"
          data-dir = "%s"
          http { host = "%s", port = %d }
          artery { host = "%s", base-port = %d }, pb.port = %d
        }
        %s
        """
            .formatted(
                node,
                folder(node).resolve("data"),
                host,
                PORTS.http(node),
                host,
                PORTS.artery(node),
                PORTS.pb(node),
                more);
    Files.createDirectories(folder(node));
    Map<String, String> texts =
        Map.of(
            "application.conf",
            settings,
            "jvm.options",
            "# Heap\n-Xmx256m\n",
            "logback.xml",
            Files.readString(installation.folder().resolve("conf/logback.xml")));
    for (Map.Entry<String, String> each : texts.entrySet()) {
      String text = (charset.equals(UTF_8) ? "\uFEFF" : "") + each.getValue();
      Files.write(
          folder(node).resolve(each.getKey()), text.replace("\n", lineEnd).getBytes(charset));
    }
  }

  private static Outcome type(String line) throws IOException, InterruptedException {
    return installation.type(line, Map.of());
  }

  private static Outcome start(int node, String options) throws Exception {
    return type(
        "scripts/gramme start --wait 200 --conf %s --run %s %s"
            .formatted(folder(node), folder(node), options));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-Dgramme.http.port=99999 | gramme.http.port = 99999 (option -D) is not a whole number",
        "-Dgramme.log.to=nowhere | gramme.log.to = nowhere is not an appender of"
      })
  void reportsInvalidOptionInOneLine(String option, String text) throws Exception {
    write(0, "127.0.0.1", "", "\n", UTF_8);
    isRefused(start(0, "--no-wait " + option), text);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-Dgramme.storage.engin=rocksdb | the nearest is gramme.storage.engine",
        "-Dgramme.storage.engine=foo | gramme.storage.engine = foo (option -D) is not one of auto,",
        "-Dgramme.artery.host=1::2::3 | gramme.artery.host: '1::2::3' is not a host name",
        "-Dgramme.log.level=LOUD | gramme.log.level = LOUD (option -D) is not one of all, trace,",
        "-Dgramme.backup.dir=~/backups | only a shell replaces ~",
        "-Dpekko.remote.artery.advanced.maximum-frame-size=2MiB | gramme.limits.object-bytes",
        "-Dpekko.cluster.gossip-interval=soon | pekko.cluster.gossip-interval = soon (option -D)",
        "-Dpekko.actor.provider=nonsense | pekko.actor.provider = nonsense (option -D)",
        "-Dgramme.vnode-dispatcher.type=nonsense | gramme.vnode-dispatcher.type = nonsense"
      })
  void reportsEachKindOfInvalidOptionInOneLine(String option, String text) throws Exception {
    reportsInvalidOptionInOneLine(option, text);
  }

  @Test
  void sizesHeapAroundIncludedMemorySettings() throws Exception {
    write(0, "127.0.0.1", "include \"sizes.conf\"", "\n", UTF_8);
    Files.writeString(
        folder(0).resolve("sizes.conf"), "gramme { memory = 1 GiB, storage.cache-bytes = 512m }");
    isRefused(start(0, ""), "has 1024 MiB (gramme.memory). Give it more memory, or lower");
    Files.writeString(folder(0).resolve("jvm.options"), "-XX:ActiveProcessorCount=2\n");
    assertThat(
            type("scripts/gramme doctor --conf %s --run %s".formatted(folder(0), folder(0))).text())
        .containsPattern("ok +memory: .* \\(gramme.memory\\): heap 1\\d\\d MiB, cache 512 MiB");
  }

  @Test
  void reportsLineOfErrorInFile() throws Exception {
    write(0, "127.0.0.1", "gramme.http.prot = 1", "\r\n", UTF_8);
    isRefused(start(0, ""), folder(0) + "/application.conf, line 7) is not a setting");
    write(0, "127.0.0.1", "gramme.node {", "\n", UTF_8);
    isRefused(start(0, ""), folder(0) + "/application.conf: ");
  }

  @Test
  void reportsWrongEncodingOfFile() throws Exception {
    write(0, "127.0.0.1", "", "\n", UTF_16);
    isRefused(start(0, ""), "jvm.options is saved as UTF-16; save it as UTF-8");
    Files.delete(folder(0).resolve("jvm.options"));
    isRefused(start(0, ""), "logback.xml is saved as UTF-16; save it as UTF-8");
  }

  @Test
  void reportsPortInUse() throws Exception {
    write(0, "127.0.0.1", "", "\n", UTF_8);
    try (ServerSocket other =
        new ServerSocket(PORTS.http(0), 1, InetAddress.getByName("127.0.0.1"))) {
      isRefused(start(0, ""), "cannot listen at 127.0.0.1:" + other.getLocalPort());
    }
  }

  private static void isRefused(Outcome outcome, String text) {
    assertThat(outcome.exitCode()).as(outcome.text()).isEqualTo(1);
    assertThat(outcome.text().lines()).singleElement().asString().contains(text);
    assertThat(folder(0).resolve("pid")).doesNotExist();
  }

  @Test
  void startsWithFilesOfWindowsEditor() throws Exception {
    write(0, "127.0.0.1", "", "\r\n", UTF_8);
    Path settings = folder(0).resolve("application.conf");
    Files.writeString(settings, Files.readString(settings).substring(1), UTF_16);
    assertThat(start(0, "--alone -Dgramme.memory=900MiB")).matches(it -> it.exitCode() == 0);
    assertThat(type("scripts/gramme doctor --run " + folder(0)).text())
        .containsPattern("memory: .*900 MiB \\(gramme.memory\\)");
    assertThat(type("scripts/gramme status --run " + folder(0)))
        .matches(it -> it.exitCode() == 0)
        .extracting(Outcome::text)
        .asString()
        .contains("http://127.0.0.1:" + PORTS.http(0) + "\n");
  }

  @Test
  void createsRingAtIpv6Addresses() throws Exception {
    assertThat(hasIpv6()).as("this machine has the address ::1").isTrue();
    String first = "[::1]:" + PORTS.http(0);
    String second = "[::1]:" + PORTS.http(1);
    write(0, "::1", "", "\n", UTF_8);
    write(1, "0:0:0:0:0:0:0:1", "gramme.seeds = [\"" + first + "\"]", "\n", UTF_8);
    assertThat(start(0, "--alone")).matches(it -> it.text().contains("http://" + first));
    assertThat(start(1, "--no-wait --http " + second)).matches(it -> it.exitCode() == 0);
    String command = "scripts/gramme --node " + first;
    Waiting.that("the second node requests to join")
        .until(() -> type(command + " changes").text().contains("n1"));
    assertThat(type(command + " commit")).matches(it -> it.exitCode() == 0);
    assertThat(type(command + " members").text()).contains(first, second);
    assertThat(start(1, "")).matches(it -> it.exitCode() == 0);
    Waiting.that("the second node is ready")
        .until(() -> type("scripts/gramme status --run " + folder(1)).exitCode() == 0);
    assertThat(type(command + " put carts/ann apples")).matches(it -> it.exitCode() == 0);
    assertThat(type("scripts/gramme --node " + second + " get carts/ann").text())
        .contains("apples");
  }

  private static boolean hasIpv6() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("::1"))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
