package io.gramme.cli.keys;

import static io.gramme.cli.CommandRunner.response;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PatchCommandsTest {

  private static final String KEY = "PATCH h1:8098/types/default/buckets/b/keys/k";

  private final CommandRunner runner = new CommandRunner();

  @Test
  void renewStatesTheLifetimeThatTheValueHasAndWarnings() {
    runner.nodes.respond(
        KEY, response(204, "", "x-gramme-expires-in", "12", "x-gramme-warning", "not renewed"));
    assertThat(runner.run("renew", "b/k", "--ttl", "1800")).isZero();
    assertThat(runner.nodes.requests()).containsExactly(KEY + " X-Gramme-Expires-In: 1800");
    assertThat(runner.out()).contains("It expires in 12 s.");
    assertThat(runner.err()).contains("not renewed");
  }

  @Test
  void renewFailsWithoutQuorum() {
    runner.nodes.respond(
        KEY, response(204, "", "x-gramme-warning", "the TTL may not be extended: w"));
    assertThat(runner.run("renew", "b/k")).isEqualTo(3);
  }

  @Test
  void renewStillPrintsTheValueWithoutMajority() {
    runner.nodes.respond(KEY + "?returnbody=true", response(503, "no majority"));
    runner.nodes.respond(KEY.replace("PATCH", "GET"), response(200, "ann"));
    assertThat(runner.run("renew", "b/k", "--print")).isZero();
    assertThat(runner.out()).isEqualTo("ann");
    assertThat(runner.err()).contains("the TTL may not be extended: no majority");
  }

  @Test
  void conditionInOrdinaryBucketStatesTheOutcome() {
    Map.of("not_ready", 4, "outcome_unknown", 3)
        .forEach((reason, exit) -> {
          runner.nodes.respond(
              KEY.replace("PATCH", "DELETE"), response(503, reason, "x-gramme-reason", reason));
          assertThat(runner.run("del", "b/k", "--if-match", "a")).isEqualTo(exit);
        });
    assertThat(runner.err())
        .contains("not_ready. Nothing was changed.", "outcome_unknown. The outcome is unknown");
  }

  @Test
  void patchPrintsTheNewValue() {
    runner.nodes.respond(KEY + "?returnbody=true", response(200, "{\"a\":1,\"b\":2}"));
    assertThat(runner.run("patch", "b/k", "{\"a\":1}", "--print")).isZero();
    assertThat(runner.nodes.requests().get(0))
        .endsWith("Content-Type: application/merge-patch+json {\"a\":1}");
    assertThat(runner.out()).isEqualTo("{\"a\":1,\"b\":2}");
  }

  @Test
  void incrementPrintsTheExactSum() {
    runner.nodes.respond(KEY, response(200, "9007199254740993"));
    assertThat(runner.run("increment", "b/k", "-3")).isZero();
    assertThat(runner.run("increment", "b/k")).isZero();
    String request = KEY + " Content-Type: application/vnd.gramme.increment ";
    assertThat(runner.nodes.requests()).containsExactly(request + "-3", request + "1");
    assertThat(runner.out().lines()).containsExactly("9007199254740993", "9007199254740993");
  }

  @Test
  void sendsNothingForInvalidArguments() {
    assertThat(runner.run("increment", "b/k", "1.5")).isEqualTo(2);
    assertThat(runner.run("increment", "b/k", "9223372036854775808")).isEqualTo(2);
    assertThat(runner.run("patch", "b/k", "")).isEqualTo(2);
    assertThat(runner.nodes.requests()).isEmpty();
  }

  @Test
  void exitCodeStatesTheOutcome() {
    runner.nodes.respond(KEY, response(404, "not found", "x-gramme-reason", "not_found"));
    assertThat(runner.run("renew", "b/k")).isEqualTo(1);
    runner.nodes.respond(KEY, response(503, "timed out", "x-gramme-consistent", "true"));
    assertThat(runner.run("increment", "b/k")).isEqualTo(3);
    runner.nodes.respond(
        KEY, response(503, "no majority", "x-gramme-consistent", "true", "retry-after", "1"));
    assertThat(runner.run("increment", "b/k")).isEqualTo(4);
    assertThat(runner.err()).contains("There is nothing at b/k.", "The outcome is unknown");
  }
}
