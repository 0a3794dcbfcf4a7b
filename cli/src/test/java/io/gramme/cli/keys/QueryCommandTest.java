package io.gramme.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryCommandTest {

  private static final String INDEX = "GET h1:8098/types/default/buckets/b/index/";
  private static final String KEYS = "?return_terms=false&quorum=true&encoded=true&max_results=";
  private static final String TERMS = "?return_terms=true&quorum=true&encoded=true&max_results=";
  private static final String FIRST = "{\"keys\":[\"a+1\",\"b\"],\"continuation\":\"x\"}";

  private final CommandRunner runner = new CommandRunner();

  @Test
  void printsKeysOfAllPages() {
    runner.nodes.respond(INDEX + "c_bin/a%2Fb" + KEYS + 1000, 200, FIRST);
    runner.nodes.respond(
        INDEX + "c_bin/a%2Fb" + KEYS + "1000&continuation=x", 200, "{\"keys\":[\"c\"]}");
    assertThat(runner.run("query", "b", "c_bin", "a/b")).isZero();
    assertThat(runner.out()).isEqualTo("a 1\nb\nc\n");
  }

  @Test
  void printsTermsOfRangeWithNegativeEnd() {
    runner.nodes.respond(
        INDEX + "n_int/-5/9" + TERMS + 1000, 200, "{\"results\":[{\"-2\":\"a+1\"}]}");
    assertThat(runner.run("query", "b", "n_int", "-5", "9", "--terms")).isZero();
    assertThat(runner.out()).isEqualTo("-2\ta 1\n");
  }

  @Test
  void printsTermsOfExactQueryAsJson() {
    runner.nodes.respond(
        INDEX + "c_bin/x/x" + TERMS + 1000, 200, "{\"results\":[{\"x\":\"a\"},{\"x\":\"%22\"}]}");
    assertThat(runner.run("query", "b", "c_bin", "x", "--terms", "--json")).isZero();
    assertThat(runner.out())
        .isEqualTo("{\"results\":[{\"x\":\"a\"},{\"x\":\"\\\"\"}],\"complete\":true}\n");
  }

  @Test
  void sendsExpressionAndQuorum() {
    runner.run("query", "b", "$key", "a", "z", "--regex", "^a+", "--r", "1", "--terms");
    assertThat(runner.nodes.requests())
        .containsExactly(
            INDEX
                + "%24key/a/z?r=1&return_terms=false&term_regex=%5Ea%2B"
                + "&encoded=true&max_results=1000");
  }

  @Test
  void readsNoMoreThanLimit() {
    runner.nodes.respond(INDEX + "%24bucket/_" + KEYS + 2, 200, FIRST);
    assertThat(runner.run("query", "b", "$bucket", "--limit", "2")).isZero();
    assertThat(runner.out()).isEqualTo("a 1\nb\n");
  }

  @Test
  void readsSmallerPagesWhenOneIsTooLarge() {
    runner.nodes.rejectAll(413, "too large");
    runner.nodes.respond(INDEX + "c_bin/x" + KEYS + 250, 200, "{\"keys\":[\"a\"]}");
    assertThat(runner.run("query", "b", "c_bin", "x")).isZero();
    assertThat(runner.run("query", "b", "c_bin", "y")).isEqualTo(1);
  }

  @Test
  void returnsThreeWhenLaterPageFails() {
    runner.nodes.rejectAll(503, "insufficient_vnodes_available");
    runner.nodes.respond(INDEX + "c_bin/x" + KEYS + 1000, 200, FIRST);
    assertThat(runner.run("query", "b", "c_bin", "x", "--json")).isEqualTo(3);
    assertThat(runner.out())
        .isEqualTo(
            "{\"keys\":[\"a 1\",\"b\"],\"complete\":false,"
                + "\"error\":\"insufficient_vnodes_available\"}\n");
    assertThat(runner.err()).contains("insufficient_vnodes_available");
  }

  @Test
  void returnsOneWhenResponseIsNoList() {
    runner.nodes.rejectAll(200, "<html>");
    assertThat(runner.run("query", "b", "c_bin", "x")).isEqualTo(1);
    assertThat(runner.err()).contains("no list of keys");
  }

  @Test
  void explainsNamesWhenIndexHasNoKind() {
    assertThat(runner.run("query", "b", "customer", "7")).isEqualTo(2);
    assertThat(runner.err()).contains("_num or _text, as in customer_bin.");
  }

  @ParameterizedTest
  @CsvSource({
    "query b c_bin, needs a term",
    "query b/k c_bin x, needs BUCKET",
    "query b c_bin x --limit 0, --limit is a number above 0"
  })
  void returnsTwoWhenArgumentIsInvalid(String command, String reason) {
    assertThat(runner.run(command.split(" "))).isEqualTo(2);
    assertThat(runner.err()).contains(reason);
    assertThat(runner.nodes.requests()).isEmpty();
  }
}
