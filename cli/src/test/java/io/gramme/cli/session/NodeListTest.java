package io.gramme.cli.session;

import static io.gramme.cli.CommandRunner.response;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gramme.cli.CommandRunner;
import io.gramme.cli.Gramme;
import io.gramme.cli.terminal.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeListTest {

  private static final String KEY = "/types/default/buckets/b/keys/k";
  private static final String BOTH = "--node=h1:1,h2:2";
  private static final ObjectResponse UNKNOWN =
      response(503, "timed out", "x-gramme-consistent", "true");

  private final CommandRunner runner = new CommandRunner();

  @Test
  void continuesAtNextNodeWithoutConnectionAndStaysThere() {
    runner.nodes.respond("HEAD h2:2" + KEY, CommandRunner.ABSENT);
    runner.nodes.respond("PUT h2:2" + KEY, response(204, ""));
    assertThat(runner.run("put", "b/k", "v", BOTH)).isZero();
    assertThat(requests()).containsExactly("HEAD h1:1", "HEAD h2:2", "PUT h2:2");
    assertThat(runner.err()).contains("h1:1 does not answer. Continuing at h2:2.");
  }

  @Test
  void movesIncrementOnlyIfNothingHasChanged() {
    runner.nodes.respond("PATCH h2:2" + KEY, response(200, "7"));
    runner.nodes.respond("PATCH h1:1" + KEY, UNKNOWN);
    assertThat(runner.run("increment", "b/k", BOTH)).isEqualTo(3);
    assertThat(requests()).containsExactly("PATCH h1:1");
    for (ObjectResponse unchanged :
        List.of(
            response(503, "no majority", "x-gramme-consistent", "true", "retry-after", "1"),
            response(503, "starting", "x-gramme-reason", "not_ready"))) {
      runner.nodes.respond("PATCH h1:1" + KEY, unchanged);
      assertThat(runner.run("increment", "b/k", BOTH)).isZero();
    }
  }

  @Test
  void repeatsRenewalOnceAtEachNode() {
    runner.nodes.respond("PATCH h1:1" + KEY, UNKNOWN).respond("PATCH h2:2" + KEY, UNKNOWN);
    assertThat(runner.run("renew", "b/k", BOTH + ",h1:1")).isEqualTo(3);
    assertThat(requests()).containsExactly("PATCH h1:1", "PATCH h2:2");
  }

  @Test
  void repeatsOnlyReadAfterLostResponse() {
    for (String method : List.of("GET", "PUT", "POST", "DELETE")) {
      Silent nodes = new Silent(new ArrayList<>());
      NodeSession session = session(nodes);
      assertThatExceptionOfType(NodeUnreachableException.class)
          .isThrownBy(() -> session.exchange(ObjectRequest.of(method, KEY)))
          .matches(NodeUnreachableException::isSent);
      assertThat(nodes.asked()).as(method).hasSize(method.equals("GET") ? 2 : 1);
    }
  }

  @Test
  void neverMovesRequestForOneMember() {
    Silent nodes = new Silent(new ArrayList<>());
    assertThatExceptionOfType(NodeUnreachableException.class)
        .isThrownBy(() -> session(nodes).client().exchange("h1:1", ObjectRequest.of("GET", "/")));
    assertThat(nodes.asked()).containsExactly("h1:1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "upgrade-check",
        "join h3:3",
        "backup",
        "reload",
        "hints",
        "pause",
        "commit",
        "secure"
      })
  void rejectsListForCommandThatConcernsOneNode(String command) {
    assertThat(runner.run((command + " " + BOTH).split(" "))).isEqualTo(2);
    assertThat(runner.err()).contains("needs one particular node");
    assertThat(requests()).isEmpty();
  }

  @Test
  void ignoresListForCommandWithoutRequests() {
    assertThat(runner.run("completion", BOTH)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"h1:1,", "h1:1,h2", "https://h1:1,http://h2:2"})
  void rejectsInvalidList(String nodes) {
    assertThat(runner.run("get", "b/k", "--node", nodes)).isEqualTo(2);
    assertThat(requests()).isEmpty();
  }

  @Test
  void namesOnlyCommandsThatExist() {
    assertThat(new Gramme(runner.nodes, "h1:1").commandLine().getSubcommands().keySet())
        .containsAll(NodeList.COMMANDS_FOR_ANY_NODE);
  }

  private static NodeSession session(NodeClient nodes) {
    return NodeList.parse("--node", "h1:1,h2:2")
        .session("put", new Action.ParsedArguments(List.of(), Map.of()), nodes, Console.silent());
  }

  private List<String> requests() {
    return runner.nodes.requests().stream().map(it -> it.split("/")[0]).toList();
  }

  /** Nodes that receive each request, and send no response. */
  private record Silent(List<String> asked) implements NodeClient {

    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      asked.add(node);
      throw new NodeUnreachableException(node + " does not answer", true);
    }
  }
}
