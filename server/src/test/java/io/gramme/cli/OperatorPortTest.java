package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.session.HttpNodeClient;
import io.gramme.process.WholeNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Commands and nodes find the operator ports of a ring by themselves. */
@Tag("cluster")
class OperatorPortTest {

  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir Path directory;

  private final List<WholeNode> nodes = new ArrayList<>();
  private final StringWriter printed = new StringWriter();

  private String started(String id) throws Exception {
    String settings =
        "gramme { node.id = " + id + ", operators.port = " + WholeNode.freePort() + " }";
    WholeNode node = WholeNode.withoutRing(directory.resolve(id), settings);
    nodes.add(node);
    return node.address();
  }

  @AfterEach
  void stop() throws Exception {
    for (WholeNode node : nodes) node.stop();
  }

  /** Types a command, and returns its exit code. */
  private int execute(String node, String... words) {
    printed.getBuffer().setLength(0);
    CommandLine line = new Gramme(HttpNodeClient.withTimeout(LONG), node).commandLine();
    line.setOut(new PrintWriter(printed, true)).setErr(new PrintWriter(printed, true));
    return line.execute(words);
  }

  /** Types a command that must succeed, and returns what it prints. */
  private String run(String node, String... words) {
    int code = execute(node, words);
    assertThat(code).as(String.join(" ", words) + ": " + printed).isZero();
    return printed.toString();
  }

  private boolean isReady(int node) throws Exception {
    return nodes.get(node).get("/health/ready").statusCode() == 200;
  }

  @Test
  void sendsNoCommandToOperatorPortOfAnotherNode() throws Exception {
    int port = WholeNode.freePort();
    String settings = "gramme.operators { port = " + port + ", host = \"127.0.0.%d\" }";
    nodes.add(WholeNode.withoutRing(directory.resolve("named"), settings.formatted(2)));
    nodes.add(WholeNode.withoutRing(directory.resolve("other"), settings.formatted(1)));

    assertThat(execute(nodes.get(0).address(), "reload")).isEqualTo(3);
    assertThat(printed.toString()).contains(port + " leads to another node");
  }

  @Test
  void aRingIsMadeAndGrows() throws Exception {
    String ann = started("ann");
    String bob = started("bob");
    String cat = started("cat");
    run(ann, "create", ann, bob);
    await().atMost(LONG).until(() -> isReady(0) && isReady(1));

    run(cat, "join", ann);
    await().atMost(LONG).until(() -> run(bob, "changes").contains("cat"));
    run(ann, "plan");
    await().atMost(LONG).until(() -> execute(bob, "commit") == 0);
    await().atMost(LONG).until(() -> isReady(2));

    assertThat(run(cat, "members")).contains("ann", "bob", "cat");
    execute(ann, "status", "--cluster", "--json");
    JsonNode own = new ObjectMapper().readTree(printed.toString()).path("members").path(0);
    assertThat(own.path("id").asText()).isEqualTo("ann");
    assertThat(own.path("operator_port").asInt()).isPositive();
    for (String command : List.of("ring", "transfers", "hints", "anti-entropy", "pause", "resume"))
      run(ann, command);
    run(ann, "put", "--w", "1", "b/k", "v");
    assertThat(nodes.get(0).get("/admin/members").statusCode()).isEqualTo(404);
  }
}
