package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.terminal.Console;
import io.gramme.process.WholeNode;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code resize} and {@code /health/settled} on whole nodes, which join through seeds. */
@Tag("ports")
class ResizeTest {

  private static final int KEYS = 40;

  @TempDir private Path folder;
  private final List<Integer> ports =
      new ArrayList<>(Stream.generate(WholeNode::freePort).limit(5).toList());
  private final Map<Integer, WholeNode> nodes = new HashMap<>();

  @AfterEach
  void stop() throws Exception {
    for (WholeNode node : nodes.values()) node.stop();
  }

  @Test
  @Timeout(value = 6, unit = TimeUnit.MINUTES)
  void createsGrowsAndShrinksRingWithoutLoss() throws Exception {
    for (int node = 0; node < 2; node++) start(node, "first");
    assertThat(resize(3, 0, 1)).contains(address(2) + " does not answer");
    assertThat(nodes.get(0).get("/health/settled").statusCode()).isEqualTo(503);
    start(2, "first");
    assertThat(resize(3, 120, 0)).contains("created the ring");
    for (int node = 0; node < 3; node++) awaitSettled(node);
    for (int key = 0; key < KEYS; key++) {
      ObjectRequest put = LocalRing.put("/buckets/b/keys/" + key, "tea");
      LocalRing.until(() -> LocalRing.CLIENT.exchange(address(0), put).isDone());
    }

    for (int node = 3; node < 5; node++) start(node, "first");
    assertThat(resize(5, 1, 1)).contains("The same command continues");
    assertThat(resize(5, 180, 0)).contains("n0, n1, n2, n3, n4.");
    assertThat(resize(3, 180, 0)).containsSubsequence("n4 leaves", "n3 leaves");
    assertThat(resize(3, 0, 0)).isEqualTo("Members of the ring: n0, n1, n2.\n");
    for (int node = 2; node < 5; node++) nodes.remove(node).stop();

    start(2, "empty");
    awaitSettled(2);
    // An unverified replica would fail this query.
    assertThat(nodes.get(2).get("/buckets/b/index/$bucket/_?count=true&r=3").body())
        .isEqualTo("{\"count\":" + KEYS + "}");
    rejoin(3);
  }

  /** The test performs the restart, as the process of a node does. */
  private void rejoin(int node) throws Exception {
    start(node, "first");
    LocalRing.until(() -> nodes.get(node).get("/health/ready").body().contains("not a member"));
    assertThat(nodes.get(0).get("/admin/ring/changes").body()).doesNotContain("joins");
    LocalRing.until(() -> {
      resize(4, 0, 1);
      return Files.exists(folder.resolve("first" + node).resolve("outdated"));
    });
    nodes.remove(node).stop();
    // The ports of a node that restarts stay open.
    ports.set(node, WholeNode.freePort());
    start(node, "first");
    assertThat(resize(4, 180, 0)).contains("n0, n1, n2, n3.");
  }

  private void start(int node, String disk) throws Exception {
    String settings =
        "gramme { node.id = n%d, http.port = %d, ring.partitions = 8, seeds = [\"%s\"] }"
            .formatted(node, ports.get(node), address(0));
    nodes.put(node, WholeNode.withoutRing(folder.resolve(disk + node), settings));
  }

  private void awaitSettled(int node) {
    LocalRing.until(() -> nodes.get(node).get("/health/settled").statusCode() == 200);
  }

  private String resize(int members, int seconds, int exit) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    var streams =
        new Gramme.Streams(
            InputStream.nullInputStream(), OutputStream.nullOutputStream(), Console.Screen.NONE);
    String[] arguments =
        Stream.concat(
                Stream.of("resize", "--drain", "1", "--timeout", Integer.toString(seconds)),
                IntStream.range(0, members).mapToObj(this::address))
            .toArray(String[]::new);
    CommandLine line = new Gramme(LocalRing.CLIENT, address(0), Map.of(), streams).commandLine();
    assertThat(line.setOut(out).setErr(out).execute(arguments)).as(text::toString).isEqualTo(exit);
    return text.toString();
  }

  private String address(int node) {
    return "127.0.0.1:" + ports.get(node);
  }
}
