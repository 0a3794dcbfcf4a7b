package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.Gramme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The data directories, backups and exports of each release open whole. {@code src/test/releases}
 * has the samples, and its README describes them.
 */
@Tag("formats")
class StoredDataTest {

  private static final Path SAMPLES = Path.of("src", "test", "releases");
  private static final Path FOLDER = Path.of("target", "nodes", "stored").toAbsolutePath();
  private static final String SUFFIX = ".tar.xz";

  /** The HTTP port of n1 in the journals of the samples. Those of n2 and n3 follow. */
  private static final int RECORDED_PORT = 18_500;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Ports PORTS = Ports.free();

  private final List<NodeProcess> nodes = new ArrayList<>();

  @AfterEach
  void end() {
    nodes.forEach(NodeProcess::kill);
  }

  private static List<String> releases() throws IOException {
    return namesIn(SAMPLES).stream()
        .filter(name -> name.endsWith(SUFFIX))
        .map(name -> name.replace(SUFFIX, ""))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void stoppedRingReturnsAllKeys(String release) throws Exception {
    Path sample = unpack(release, "started");
    startAll(sample.resolve("nodes"));
    assertAllReturn(linesOf(sample.resolve("nodes.jsonl")), sample);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void restoredRingReturnsAllKeysOfItsBackups(String release) throws Exception {
    Path sample = unpack(release, "restored");
    Path ring = sample.resolve("restored");
    for (String id : namesIn(sample.resolve("backups"))) {
      String from = "--from=" + sample.resolve("backups").resolve(id);
      String data = "--data=" + ring.resolve(id).resolve("data");
      assertThat(Gramme.run("restore", "--whole-cluster", from, data)).as(id).isZero();
    }
    startAll(ring);
    assertAllReturn(linesOf(sample.resolve("backups.jsonl")), sample);
  }

  /** All releases with exports write them in one format. */
  @Test
  void newRingReturnsAllKeysOfExport() throws Exception {
    Path sample = unpack("0.6.0", "imported");
    NodeProcess node = start(Files.createDirectory(sample.resolve("n1")), 0);
    String address = node.client().address();
    String members = "{\"members\":[\"" + address + "\"]}";
    Waiting.that("the ring exists")
        .until(() -> node.client().post("/admin/ring/create", members).status() == 200);
    node.awaitServing();

    String file = sample.resolve("export.jsonl").toString();
    assertThat(
            Gramme.run("import", file, "--node=" + address, "--state=" + sample.resolve("state")))
        .isZero();

    assertThat(timelessBuckets(new RingContent(node.client()).read()))
        .containsExactlyInAnyOrderElementsOf(
            timelessBuckets(linesOf(sample.resolve("backups.jsonl"))));
  }

  /** An export has no users, and an import gives consistent keys new times. */
  private static List<JsonNode> timelessBuckets(List<JsonNode> lines) {
    for (JsonNode line : lines)
      for (JsonNode sibling : line.path("siblings")) ((ObjectNode) sibling).remove("last-modified");
    return lines.stream().filter(line -> line.has("bucket")).toList();
  }

  private static Path unpack(String release, String use) throws Exception {
    Path folder = FOLDER.resolve(release + "-" + use);
    new DataDirectory(folder).wipe();
    Files.createDirectories(folder);
    String archive = SAMPLES.resolve(release + SUFFIX).toString();
    Process tar = new ProcessBuilder("tar", "xf", archive, "-C", folder.toString()).start();
    String errors = new String(tar.getErrorStream().readAllBytes());
    assertThat(tar.waitFor()).as(errors).isZero();
    return folder;
  }

  private static List<JsonNode> linesOf(Path file) throws IOException {
    List<JsonNode> lines = new ArrayList<>();
    for (String line : Files.readAllLines(file)) lines.add(JSON.readTree(line));
    return lines;
  }

  /** Starts a node in each folder of a ring. */
  private void startAll(Path ring) throws IOException {
    List<String> ids = namesIn(ring);
    for (String id : ids) start(ring.resolve(id), ids.indexOf(id));
    nodes.forEach(NodeProcess::awaitServing);
    nodes.forEach(NodeProcess::awaitNoHints);
  }

  private void assertAllReturn(List<JsonNode> expected, Path sample) {
    for (NodeProcess node : nodes) {
      Waiting.that(node + " returns the content of " + sample)
          .untilAsserted(() -> assertReturns(node, expected, sample.resolve("found.jsonl")));
      // The other replicas would hide a database or a journal that this node has dropped.
      assertThat(node.jvm().output()).doesNotContain("damaged");
      assertThat(node.disk().setAside()).isEmpty();
    }
  }

  private static void assertReturns(NodeProcess node, List<JsonNode> expected, Path record)
      throws IOException {
    List<JsonNode> found = new RingContent(node.client()).read();
    Files.write(record, found.stream().map(JsonNode::toString).toList());
    assertThat(expected).filteredOn(line -> !found.contains(line)).as("missing").isEmpty();
    assertThat(found).filteredOn(line -> !expected.contains(line)).as("unexpected").isEmpty();
  }

  private NodeProcess start(Path folder, int index) throws IOException {
    String id = folder.getFileName().toString();
    List<String> lines = new ArrayList<>();
    lines.add("gramme.node.id = " + id);
    lines.add("gramme.data-dir = \"" + folder.resolve("data") + "\"");
    lines.add("gramme.http.port = " + PORTS.http(index));
    lines.add("gramme.artery.base-port = " + PORTS.artery(index));
    if (index > 0) lines.add("gramme.seeds = [\"127.0.0.1:" + PORTS.http(0) + "\"]");
    lines.add(Jvms.QUICK_REPAIR);
    // The recorded ports can belong to another program on this machine.
    for (int i = 0; i < 3; i++)
      lines.add(
          "gramme.dev.http-overrides { \"127.0.0.1:%d\" = \"127.0.0.1:%d\" }"
              .formatted(RECORDED_PORT + i, PORTS.http(i)));
    Path configuration = Files.write(folder.resolve("node.conf"), lines);
    List<String> options = List.of("-XX:ActiveProcessorCount=1");
    NodeProcess node = new NodeProcess(id, folder, configuration, PORTS, index, options);
    node.start();
    nodes.add(node);
    return node;
  }

  private static List<String> namesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.map(each -> each.getFileName().toString()).sorted().toList();
    }
  }
}
