package io.gramme.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataTypeCommandsTest {

  private static final String KEY = "h1:8098/types/t/buckets/b/datatypes/a%2Fk";

  private final CommandRunner runner = new CommandRunner();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "counter increment b/a/k 5 | {\"increment\":5}",
        "counter decrement b/a/k 2 | {\"decrement\":2}",
        "counter increment b/a/k -5 | {\"increment\":-5}",
        "counter increment b/a/k -- -5 | {\"increment\":-5}",
        "counter decrement b/a/k +007 | {\"decrement\":7}",
        "set add b/a/k news sport  | {\"add_all\":[\"news\",\"sport\"]}",
        "set add b/a/k news --node h1:8098 sport | {\"add_all\":[\"news\",\"sport\"]}",
        "set add b/a/k -- -news | {\"add_all\":[\"-news\"]}",
        "set remove b/a/k sport    | {\"remove_all\":[\"sport\"]}",
        "map update b/a/k {\"remove\":\"x_set\"} | {\"remove\":\"x_set\"}"
      })
  void sendsOperation(String command, String operation) {
    runner.nodes.respond("POST " + KEY, CommandRunner.response(204, ""));
    assertThat(runner.run(command.replaceFirst(" ", " --type t ").split(" "))).isZero();
    assertThat(runner.nodes.requests())
        .containsExactly("POST " + KEY + " Content-Type: application/json " + operation);
    assertThat(runner.out()).isEqualTo("Updated b/a%2Fk.\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "counter increment b/k",
        "counter add b/k 1",
        "counter increment b/k x",
        "counter increment b/k 1.5",
        "counter increment b/k 1 000",
        "map update b/k {\"remove\": \"x_set\"}",
        "set add"
      })
  void explainsUsage(String command) {
    assertThat(runner.run(command.split(" "))).isEqualTo(2);
    assertThat(runner.nodes.requests()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"counter increment b/a/k 5", "set add b/a/k x", "map update b/a/k {}"})
  void sendsLifetime(String command) {
    runner.nodes.respond("POST " + KEY, CommandRunner.response(204, ""));
    assertThat(runner.run((command + " --type t --expires-in 60").split(" "))).isZero();
    assertThat(runner.nodes.requests())
        .singleElement()
        .asString()
        .contains("X-Gramme-Expires-In: 60");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "counter increment b/k 1 | default has no datatype. Name a type for counters with --type: likes, visits",
        "set add b/k x | and name it with --type: gramme types create sets datatype=set",
        "counter increment b/k 1 --type visits | refused by the node"
      })
  void namesTypesThatFit(String command, String advice) {
    runner.nodes.rejectAll(403, "refused by the node");
    runner.nodes.respond(
        "GET h1:8098/admin/bucket-types",
        200,
"""
{"types":[{"name":"default","props":{}},{"name":"visits","props":{"datatype":"counter"}},
 {"name":"likes","props":{"datatype":"counter"}},{"name":"users","props":{"datatype":"map"}}]}
""");
    assertThat(runner.run(command.split(" "))).isEqualTo(1);
    assertThat(runner.err().replace("scripts/", "")).endsWith(advice + "\n");
  }

  @Test
  void showsRefusalOfNode() {
    runner.nodes.rejectAll(403, "the bucket type has no datatype");
    assertThat(runner.run("set", "add", "b/k", "x")).isEqualTo(1);
  }
}
