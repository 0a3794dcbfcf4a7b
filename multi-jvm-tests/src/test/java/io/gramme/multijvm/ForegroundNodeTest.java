package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.multijvm.Installation.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that a supervisor runs by {@code gramme run}. */
@Tag("tools")
final class ForegroundNodeTest {

  private static final Path FOLDER = Path.of("target", "foreground").toAbsolutePath();
  private static final Ports PORTS = Ports.free();
  private static final String ADDRESS = "127.0.0.1:" + PORTS.http(0);
  private static final String RUN =
      "scripts/gramme run --alone --http "
          + ADDRESS
          + " -Dgramme.artery.base-port="
          + PORTS.artery(0)
          + " -Dgramme.ring.partitions=8";

  private static Installation installation;
  private Process node;

  @BeforeEach
  void install() throws IOException {
    if (installation == null) installation = Installation.unpack(FOLDER);
    installation.preventArchive();
    new DataDirectory(FOLDER.resolve("data")).wipe();
  }

  @AfterEach
  void end() {
    if (node != null) node.destroyForcibly();
  }

  /** Starts a node whose output goes to a file. */
  private StoreClient start() throws IOException {
    return start(Map.of());
  }

  private StoreClient start(Map<String, String> environment) throws IOException {
    // A program that runs in the background of a script ignores SIGINT, and so do its children.
    ProcessBuilder shell =
        new ProcessBuilder("env", "--default-signal=INT", "bash", "-c", "exec " + RUN)
            .directory(FOLDER.toFile())
            .redirectErrorStream(true)
            .redirectOutput(FOLDER.resolve("log").toFile());
    shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
    shell.environment().put("GRAMME_JVM_OPTIONS", "-XX:TieredStopAtLevel=1 -Xmx256m");
    shell.environment().putAll(environment);
    node = shell.start();
    StoreClient client = new StoreClient(PORTS.http(0));
    Waiting.that("the node has an open port").until(() -> !RawConnection.isRefused(PORTS.http(0)));
    Waiting.that("the node is ready")
        .until(() -> client.send(client.request("/health/ready")).status() == 200);
    return client;
  }

  private List<String> log() throws IOException {
    return Files.readAllLines(FOLDER.resolve("log"), StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TERM", "INT"})
  void stopsCleanlyOnSignal(String signal) throws Exception {
    start();
    new ProcessBuilder("kill", "-" + signal, String.valueOf(node.pid())).start().waitFor();
    assertThat(node.waitFor()).isZero();
    assertThat(log()).anyMatch(line -> line.contains("Serving HTTP at " + ADDRESS));
    assertThat(FOLDER.resolve("run/gramme.log")).doesNotExist();
    assertThat(installation.type("scripts/gramme status", Map.of()).text())
        .startsWith("Not running");
  }

  @Test
  void losesNoAcknowledgedWriteWhenKilled() throws Exception {
    ObjectPath path = ObjectPath.plain("b", "k");
    assertThat(start().put(path, "value").status()).isEqualTo(204);
    node.destroyForcibly().waitFor();
    assertThat(start().get(path).values()).containsExactly("value");
  }

  @Test
  void statesTheVersionOfTheBuildEverywhere() throws Exception {
    String pom = Files.readString(Path.of("..", "pom.xml"));
    String version = pom.replaceFirst("(?s).*?<version>(.*?)</version>.*", "$1");
    String field = "\"version\":\"" + version + "\"";
    StoreClient client = start();
    assertThat(log().get(0)).contains(" Gramme " + version + " ");
    assertThat(body(client, "/stats")).contains("\"gramme_" + field.substring(1));
    assertThat(body(client, "/internal/self")).contains(field);
    assertThat(body(client, "/admin/members")).contains(field);
    String commit = (String) client.object("/internal/self").get("commit");
    assertThat(commit).matches("[0-9a-f]{7,}");
    assertThat(body(client, "/metrics"))
        .contains("\ngramme_build_info{commit=\"%s\",version=\"%s\"} 1".formatted(commit, version));
    assertThat(body(client, "/openapi.json")).contains(field.replace(":", ": "));
    assertThat(installation.type("scripts/gramme --version", Map.of()).text())
        .startsWith("Gramme " + version + " (" + commit + ")");
    assertThat(installation.type("scripts/gramme members", Map.of()).text()).contains(version);
  }

  private static String body(StoreClient client, String path) {
    return client.send(client.request(path)).body();
  }

  @Test
  void takesZoneFromEnvironmentAndForgetsNamesSoon() throws Exception {
    StoreClient client = start(Map.of("GRAMME_NODE_ZONE", "rack-b"));
    assertThat(client.list("/admin/members").get(0)).containsEntry("zone", "rack-b");
    assertThat(node.info().commandLine().orElseThrow())
        .contains("-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1");
  }

  @Test
  void writesEachLineAsJsonObject() throws Exception {
    start(Map.of("GRAMME_LOG_FORMAT", "json"));
    node.destroy();
    assertThat(node.waitFor()).isZero();
    ObjectMapper json = new ObjectMapper();
    for (String line : log()) assertThat(json.readTree(line).isObject()).as(line).isTrue();
    assertThat(json.readTree(log().get(log().size() - 1)).path("node").asText()).isEqualTo("n1");
  }

  @Test
  void doctorFindsLowLimitAndWrongSetting() throws Exception {
    Outcome low =
        installation.type("ulimit -n 256; scripts/gramme doctor --http " + ADDRESS, Map.of());
    assertThat(low.exitCode()).isEqualTo(1);
    assertThat(low.text()).contains("ok       settings", "PROBLEM  open files: limit 256");
    Outcome wrong = installation.type("scripts/gramme doctor -Dgramme.http.prot=1", Map.of());
    assertThat(wrong.exitCode()).isEqualTo(1);
    assertThat(wrong.text()).contains("the nearest is gramme.http.port");
    Outcome ofPort =
        installation.type("scripts/gramme doctor -Dgramme.http.shutdown-timeout=soon", Map.of());
    assertThat(ofPort.text()).containsPattern("PROBLEM +settings: .*gramme.http.shutdown-timeout");
  }

  @Test
  void endsWithTheReasonOnTheLastLine() throws Exception {
    Outcome invalid = installation.type(RUN + " -Dgramme.ring.partitions=7", Map.of());
    assertThat(invalid.exitCode()).isEqualTo(1);
    assertThat(invalid.text().lines().toList())
        .last()
        .asString()
        .contains("gramme.ring.partitions");
    start();
    Outcome inUse = installation.type(RUN + " --run second --data second", Map.of());
    assertThat(inUse.exitCode()).isEqualTo(1);
    assertThat(inUse.text().lines().toList()).last().asString().contains(ADDRESS);
  }

  /** A supervisor starts the next node at once. Its pid belongs to a script until Java runs. */
  @Test
  void failedStartKeepsThePidOfTheNext() throws Exception {
    // The pipe ends after the processes that the failed start has left behind.
    installation.type(
        "{ " + RUN + " -Dgramme.ring.partitions=7; echo $$ >run/pid; } 2>&1 | cat", Map.of());
    assertThat(FOLDER.resolve("run/pid")).exists();
  }

  @Test
  void stopKeepsThePidOfTheNextStart() throws Exception {
    installation.type("mkdir -p run; echo $$ >run/pid; scripts/gramme stop; true", Map.of());
    assertThat(FOLDER.resolve("run/pid")).exists();
    installation.type("scripts/gramme stop", Map.of());
    assertThat(FOLDER.resolve("run/pid")).doesNotExist();
  }
}
