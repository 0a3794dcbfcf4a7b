package io.gramme.cli.keys;

import static io.gramme.cli.CommandRunner.ABSENT;
import static io.gramme.cli.CommandRunner.response;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.ScriptedNodes;
import io.gramme.cli.session.ObjectResponse;
import java.io.IOException;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

class KeyWatchTest {

  private static final ObjectResponse BREAD = response(200, "bread", "etag", "\"1\"");
  private static final ObjectResponse MILK = response(200, "milk\n", "etag", "\"2\"");
  private static final String KEY = "/types/default/buckets/b/keys/k";

  private final ScriptedNodes nodes = new ScriptedNodes();

  @Test
  void printsEachStateOnceAndContinuesAtAnotherMember() {
    nodes.respond(BREAD, response(304, ""), ScriptedNodes.DOWN, ABSENT, ABSENT, MILK);
    assertThat(nodes.run("get", "--watch", "b/k")).isEqualTo(1);
    assertThat(nodes.out()).isEqualTo("bread\nmilk\n");
    assertThat(nodes.err()).containsOnlyOnce("There is nothing at b/k.");
    assertThat(nodes.requests.subList(2, 5))
        .containsExactly(
            "h1:8098" + KEY + "?wait=10000\"1\"",
            "h2:1" + KEY + "?wait=10000\"1\"",
            "h2:1" + KEY + "?wait=10000");
  }

  @Test
  void pausesWhenNodeIgnoresWaitAndCondition() {
    ObjectResponse untagged = response(200, "7");
    nodes.respond(untagged, untagged, untagged, response(200, "8"));
    long begun = System.nanoTime();
    nodes.run("get", "--watch", "b/k");
    assertThat(nodes.out()).isEqualTo("7\n8\n");
    assertThat(System.nanoTime() - begun).as("two pauses").isGreaterThan(450_000_000L);
  }

  @Test
  void printsOneLineOfJsonForEachState() {
    nodes.respond(ABSENT, BREAD);
    nodes.run("get", "--watch", "--json", "b/k");
    assertThat(nodes.out().lines())
        .containsExactly(
            "{\"context\":\"\",\"siblings\":[]}",
            "{\"context\":\"\",\"siblings\":[{\"tag\":\"1\",\"value\":\"bread\"}]}");
  }

  @Test
  void endsWhenOutputIsClosed() throws IOException {
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();
    nodes.respond(BREAD, MILK);
    nodes.run(closed, "get", "--watch", "b/k");
    assertThat(nodes.requests).hasSize(1);
  }

  @Test
  void endsAtOnceForUnknownTypeWrongAddressAndOptionsOfOneRead() {
    nodes.respond(response(404, "Unknown bucket type: t"), ScriptedNodes.DOWN);
    assertThat(nodes.run("get", "--watch", "--type", "t", "b/k")).isEqualTo(1);
    assertThat(nodes.run("get", "--watch", "b/k")).isEqualTo(3);
    assertThat(nodes.run("get", "--watch", "-o", "file", "b/k")).isEqualTo(2);
    assertThat(nodes.requests).hasSize(2);
  }
}
