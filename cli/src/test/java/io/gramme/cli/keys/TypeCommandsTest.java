package io.gramme.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypeCommandsTest {

  private static final String PROPS = "h1:8098/types/default/buckets/b/props";

  private final CommandRunner runner = new CommandRunner();

  @Test
  void showsTypesInTable() {
    runner.nodes.respond(
        "GET h1:8098/admin/bucket-types",
        200,
        "{\"types\":[{\"name\":\"siblings\",\"props\":{\"n_val\":3,\"r\":\"quorum\",\"w\":2,"
            + "\"dw\":\"quorum\",\"allow_mult\":true,\"last_write_wins\":false,"
            + "\"gramme_durability\":\"os\"}},{\"name\":\"visits\",\"props\":{\"n_val\":3,\"r\":2,"
            + "\"w\":2,\"dw\":1,\"allow_mult\":true,\"last_write_wins\":false,"
            + "\"gramme_durability\":\"os\",\"datatype\":\"counter\"}},"
            + "{\"name\":\"default\",\"props\":{\"n_val\":3,\"r\":2,\"w\":2,\"allow_mult\":false,"
            + "\"last_write_wins\":false,\"gramme_durability\":\"os\"}},"
            + "{\"name\":\"redis\",\"props\":{\"n_val\":3,\"r\":1,\"w\":1,"
            + "\"gramme_consensus\":\"paxos\",\"gramme_durability\":\"os\"}}]}");
    assertThat(runner.run("types")).isZero();
    assertThat(runner.out().lines().skip(1).map(line -> line.replaceAll(" +", " ")))
        .containsExactly(
            "siblings values kept as siblings 3 quorum 2 os",
            "visits counter merged 3 2 2 os",
            "default values last one wins 3 2 2 os",
            "redis values one at a time 3 majority majority sync");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "types create logs n_val=2 allow_mult=false | POST h1:8098/types/logs"
            + " | {\"props\":{\"n_val\":2,\"allow_mult\":false}}",
        "types create logs | POST h1:8098/types/logs | {\"props\":{}}",
        "props b w=3 gramme_durability=sync | PUT h1:8098/types/default/buckets/b/props"
            + " | {\"props\":{\"w\":3,\"gramme_durability\":\"sync\"}}",
        "props --type logs w=quorum | PUT h1:8098/types/logs/props"
            + " | {\"props\":{\"w\":\"quorum\"}}",
        "props b precommit=[] | PUT h1:8098/types/default/buckets/b/props"
            + " | {\"props\":{\"precommit\":[]}}",
        "types create s data_type=set | POST h1:8098/types/s"
            + " | {\"props\":{\"data_type\":\"set\"}}",
        "types create s datatype=set type=cart | POST h1:8098/types/s"
            + " | {\"props\":{\"datatype\":\"set\",\"type\":\"cart\"}}"
      })
  void sendsProperties(String command, String request, String body) {
    runner.nodes.respond(request, CommandRunner.response(204, ""));
    assertThat(runner.run(command.split(" "))).isZero();
    assertThat(runner.nodes.requests())
        .containsExactly(request + " Content-Type: application/json " + body);
    assertThat(runner.err()).isEmpty();
  }

  @Test
  void saysThatItHasCreatedType() {
    runner.nodes.respond("POST h1:8098/types/logs", 204, "");
    assertThat(runner.run("types", "create", "logs")).isZero();
    assertThat(runner.out()).isEqualTo("Created the bucket type logs.\n");
  }

  @ParameterizedTest
  @CsvSource({"consistent, gramme_consistent=true", "counter, datatype=counter"})
  void namesPropertyForSingleWord(String word, String property) {
    assertThat(runner.run("types", "create", "locks", word)).isEqualTo(2);
    assertThat(runner.err()).contains(property);
    assertThat(runner.nodes.requests()).isEmpty();
  }

  @Test
  void resetsABucket() {
    runner.nodes.respond("DELETE " + PROPS, 204, "");
    assertThat(runner.run("props", "b", "--reset")).isZero();
    assertThat(runner.nodes.requests()).containsExactly("DELETE " + PROPS);
  }

  @Test
  void printsTheWarningsOfTheNode() {
    runner.nodes.respond(
        "PUT " + PROPS, CommandRunner.response(204, "", "x-gramme-warning", "a ends | b ends"));
    assertThat(runner.run("props", "b", "a=1", "b=2")).isZero();
    assertThat(runner.out()).isEqualTo("Changed, but see the warnings.\n");
    assertThat(runner.err()).isEqualTo("Warning: a ends.\nWarning: b ends.\n");
    assertThat(runner.run("props", "b", "a=1", "b=2", "--json")).isZero();
    assertThat(runner.out()).contains("\"warnings\" : [ \"a ends\", \"b ends\" ]");
  }

  @Test
  void printsTheReasonOfARejectedChange() {
    runner.nodes.respond(
        "PUT " + PROPS,
        CommandRunner.response(400, "{\"r\":\"x\",\"error\":\"r accepts 0 to 3\"}"));
    assertThat(runner.run("props", "b", "r=9")).isEqualTo(2);
    assertThat(runner.err()).isEqualTo("r accepts 0 to 3\n");
  }

  @Test
  void showsProperties() {
    runner.nodes.respond(
        "GET h1:8098/types/default/buckets/b/props",
        200,
        "{\"props\":{\"n_val\":3,\"precommit\":[],\"chash\":{\"mod\":\"m\"}}}");
    assertThat(runner.run("props", "b")).isZero();
    assertThat(runner.out()).isEqualTo("n_val: 3\nprecommit: \nchash:\n  mod: m\n");
  }

  @ParameterizedTest
  @CsvSource({
    "types make logs",
    "types create",
    "props b w",
    "types create logs w",
    "props b w=1 w=2",
    "props b w=1 --reset"
  })
  void returnsTwoWhenArgumentsAreInvalid(String command) {
    assertThat(runner.run(command.split(" "))).isEqualTo(2);
    assertThat(runner.nodes.requests()).isEmpty();
  }
}
