package io.gramme.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.CommandRunner;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListCommandTest {

  private static final String KEYS =
      "GET h1:8098/types/default/buckets/b/keys?keys=true&quorum=true&encoded=true&max=1000";

  @TempDir private Path directory;

  private final CommandRunner runner = new CommandRunner();

  private void respondWithTwoPages(boolean isComplete) {
    runner.nodes.respond(KEYS, 200, "{\"keys\":[\"a+1\",\"%FF\"],\"continuation\":\"x+y\"}");
    runner.nodes.respond(
        KEYS + "&continuation=x%2By", 200, "{\"keys\":[\"c\"],\"complete\":" + isComplete + "}");
  }

  @Test
  void listsAllPagesWithoutNameThatIsNoText() {
    respondWithTwoPages(true);
    assertThat(runner.run("ls", "b")).isEqualTo(1);
    assertThat(runner.out()).isEqualTo("a 1\nc\n");
    assertThat(runner.err()).contains("lacks 1 of 3", "no UTF-8", "--encoded");
    assertThat(runner.run("ls", "b", "--json")).isEqualTo(1);
    assertThat(runner.out()).contains("{\"keys\":[\"a 1\",\"c\"],\"complete\":false,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%0A", "%0D", "%00", "%0C", "%E2%80%A8"})
  void omitsNameWithLineEndAndFails(String end) {
    runner.nodes.respond(KEYS, 200, "{\"keys\":[\"a%09b\",\"guest" + end + "admin\",\"z\"]}");
    assertThat(runner.run("ls", "b")).isEqualTo(1);
    assertThat(runner.out()).isEqualTo("a\tb\nz\n");
    assertThat(runner.err()).contains("lacks 1 of 3", "--encoded");
    Path file = directory.resolve("keys");
    assertThat(runner.run("ls", "b", "-o", file.toString())).isEqualTo(1);
    assertThat(file).hasContent("a\tb\nz\n");
    assertThat(runner.run("ls", "b", "--encoded")).isZero();
    assertThat(runner.run("ls", "b", "--json")).isZero();
  }

  @Test
  void omitsPairWithTab() {
    runner.nodes.respond(KEYS, 200, "{\"keys\":[{\"x%09admin\":\"guest\"},{\"y\":\"z\"}]}");
    assertThat(runner.run("ls", "b")).isEqualTo(1);
    assertThat(runner.out()).isEqualTo("y\tz\n");
  }

  @Test
  void printsEncodedNames() {
    respondWithTwoPages(true);
    assertThat(runner.run("ls", "b", "--encoded")).isZero();
    assertThat(runner.out()).isEqualTo("a+1\n%FF\nc\n");
    assertThat(runner.err()).isEmpty();
  }

  @Test
  void returnsThreeWhenListIsIncomplete() {
    respondWithTwoPages(false);
    assertThat(runner.run("ls", "b", "--json")).isEqualTo(3);
    assertThat(runner.out())
        .isEqualTo(
            "{\"keys\":[\"a 1\",\"c\"],\"complete\":false,\"error\":\"The list is not"
                + " complete: some partitions could not be read from a quorum of replicas.\"}\n");
    assertThat(runner.err()).contains("The list is not complete");
  }

  @Test
  void closesDocumentWhenNodeEndsBetweenPages() throws IOException {
    runner.nodes.respond(KEYS, 200, "{\"keys\":[\"a\"],\"continuation\":\"x\"}");
    assertThat(runner.run("ls", "b", "--json")).isEqualTo(3);
    JsonNode document = new ObjectMapper().readTree(runner.out());
    assertThat(document.path("keys")).hasSize(1);
    assertThat(document.path("complete").asBoolean(true)).isFalse();
    assertThat(document.path("error").asText()).contains("h1:8098 does not answer");
  }

  @Test
  void writesNamesToFile() {
    respondWithTwoPages(true);
    Path file = directory.resolve("keys");
    assertThat(runner.run("ls", "b", "--encoded", "-o", file.toString())).isZero();
    assertThat(file).hasContent("a+1\n%FF\nc\n");
    assertThat(runner.out()).isEmpty();
  }

  @Test
  void listsBucketsWhenNoneIsGiven() {
    runner.nodes.respond(
        "GET h1:8098/types/siblings/buckets?buckets=true&quorum=true&encoded=true&max=1000",
        200,
        "{\"buckets\":[\"carts\"],\"complete\":true}");
    assertThat(runner.run("ls", "--type", "siblings")).isZero();
    assertThat(runner.out()).isEqualTo("carts\n");
  }
}
