package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes with new addresses find each other after a restart. */
@Tag("histories")
class MovedNodesTest {

  private static final Path FOLDER = Path.of("target", "nodes", "moved");
  private static final ObjectPath PATH = ObjectPath.plain("pages", "written before the move");

  private final Ports ports = Ports.free();
  private final List<NodeProcess> started = new ArrayList<>();

  @AfterEach
  void end() {
    started.forEach(NodeProcess::end);
  }

  @Test
  void membersFindEachOtherAtNewAddresses() throws IOException {
    new DataDirectory(FOLDER).wipe();
    List<NodeProcess> before = List.of(start("n1", 0), start("n2", 1), start("n3", 2));
    createRing(before);
    assertThat(before.get(0).client().put(PATH.with("w", 3), "stays").isAcknowledged()).isTrue();
    stop(before);

    String seed = "-Dgramme.seeds.0=" + address(3);
    List<NodeProcess> moved =
        List.of(start("n1", 3, seed), start("n2", 4, seed), start("n3", 5, seed));
    awaitTogether(moved);
    stop(moved);

    // Two nodes swap their addresses. The address of the third belongs to a node of another ring.
    NodeProcess otherRing = start("n3", FOLDER.resolve("stranger"), 5);
    createRing(List.of(otherRing));
    List<NodeProcess> swapped = List.of(start("n1", 4), start("n2", 3));
    awaitTogether(swapped);
    Waiting.that("the node of the other ring is rejected")
        .until(() ->
            member(swapped.get(0), "n3").get("remark").toString().contains("of another ring"));
    assertThat(otherRing.client().get(PATH).status()).isEqualTo(404);
    stop(swapped);

    List<NodeProcess> lost = List.of(start("n1", 0), start("n2", 1));
    lost.forEach(NodeProcess::awaitServing);
    assertThat(lost.get(0).health()).contains("reaches no quorum").contains("n2, n3");
    assertThat(lost.get(0).client().get(PATH.with("r", 1)).values()).containsExactly("stays");
    NodeResponse joined =
        lost.get(0).client().post("/admin/ring/join", "{\"seed\":\"" + address(1) + "\"}");
    assertThat(joined.status()).as("%s", joined).isEqualTo(200);
    awaitTogether(lost);
  }

  private static void awaitTogether(List<NodeProcess> nodes) {
    nodes.forEach(NodeProcess::awaitServing);
    Set<String> ids = nodes.stream().map(NodeProcess::id).collect(Collectors.toSet());
    Waiting.that(nodes + " reach each other")
        .until(() -> nodes.stream().allMatch(node -> Jvms.reaches(node, ids)));
    for (NodeProcess node : nodes) {
      NodeResponse read =
          StoreClient.retrying(() -> node.client().get(PATH.with("r", nodes.size())));
      assertThat(read.values()).as("read at %s", node).containsExactly("stays");
    }
  }

  private static Map<String, Object> member(NodeProcess node, String id) {
    return node.client().list("/admin/members").stream()
        .filter(member -> id.equals(member.get("id")))
        .findFirst()
        .orElseThrow();
  }

  private static void createRing(List<NodeProcess> nodes) {
    String members =
        nodes.stream()
            .map(node -> "\"" + node.client().address() + "\"")
            .collect(Collectors.joining(",", "{\"members\":[", "]}"));
    StoreClient first = nodes.get(0).client();
    Waiting.that("the ring exists")
        .until(() -> first.post("/admin/ring/create", members).status() == 200);
    nodes.forEach(NodeProcess::awaitServing);
  }

  private static void stop(List<NodeProcess> nodes) {
    nodes.forEach(node -> node.jvm().askToStop());
    for (NodeProcess node : nodes) assertThat(node.jvm().exitCode()).as("%s", node).isZero();
  }

  private String address(int index) {
    return "127.0.0.1:" + ports.http(index);
  }

  private NodeProcess start(String id, int index, String... options) throws IOException {
    return start(id, FOLDER.resolve(id), index, options);
  }

  private NodeProcess start(String id, Path folder, int index, String... options)
      throws IOException {
    Files.createDirectories(folder);
    List<String> lines =
        List.of(
            "gramme.node.id = " + id,
            "gramme.data-dir = \"" + folder.resolve("data").toAbsolutePath() + "\"",
            "gramme.http.port = " + ports.http(index),
            "gramme.artery.base-port = " + ports.artery(index),
            "gramme.ring.partitions = 16");
    Path configuration = Files.write(folder.resolve("node.conf"), lines);
    NodeProcess node = new NodeProcess(id, folder, configuration, ports, index, List.of(options));
    node.start();
    started.add(node);
    return node;
  }
}
