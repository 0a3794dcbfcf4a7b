package io.gramme.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import io.gramme.cli.session.Explanation;
import io.gramme.cli.session.ObjectResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyCommandsTest {

  private static final String CART = "h1:8098/types/siblings/buckets/carts/keys/ann";
  private static final String NOTE = "h1:8098/types/default/buckets/notes/keys/monday";
  private static final String ACCEPT = " Accept: multipart/mixed, */*;q=0.9";
  private static final String PARTS =
      "\r\n--xyz\r\nContent-Type: text/plain\r\nEtag: t1\r\nLast-Modified: then\r\n\r\nmilk"
          + "\r\n--xyz\r\nContent-Type: text/plain\r\nEtag: t2\r\n\r\nbread"
          + "\r\n--xyz\r\nContent-Type: text/plain\r\nEtag: t3\r\nX-Riak-Deleted: true\r\n\r\n"
          + "\r\n--xyz--\r\n";

  @TempDir private Path directory;

  private final CommandRunner runner = new CommandRunner();

  @ParameterizedTest
  @ValueSource(strings = {"put b/k v", "renew b/k", "counter increment b/k 1"})
  void namesOptionAndUnitOfInvalidTtl(String command) {
    assertThat(runner.run((command + " --ttl 30m").split(" "))).isEqualTo(2);
    assertThat(runner.err()).contains("--ttl", "seconds", "not 30m");
    assertThat(runner.nodes.requests()).isEmpty();
  }

  private void respondWithSiblings() {
    runner.nodes.respond(
        "GET " + CART,
        CommandRunner.response(
            300,
            PARTS,
            "content-type",
            "multipart/mixed; boundary=xyz",
            "x-riak-vclock",
            "the-context"));
  }

  @Test
  void printsValueByteForByte() {
    byte[] stored = {(byte) 0xFF, 0, '\r', '\n'};
    runner.nodes.respond("GET " + NOTE, new ObjectResponse(200, Map.of("etag", "\"t\""), stored));
    assertThat(runner.run("get", "notes/monday")).isZero();
    assertThat(runner.bytes.toByteArray()).isEqualTo(stored);
    assertThat(runner.nodes.requests()).containsExactly("GET " + NOTE + ACCEPT);
  }

  @Test
  void writesValueToFile() throws IOException {
    runner.nodes.respond("GET " + NOTE, CommandRunner.response(200, "bread"));
    Path file = directory.resolve("note");
    assertThat(runner.run("get", "notes/monday", "-o", file.toString())).isZero();
    assertThat(file).hasContent("bread");
    assertThat(runner.out()).isEqualTo("Wrote 5 B to " + file + ".\n");
  }

  @Test
  void returnsOneWhenKeyHasSiblings() {
    respondWithSiblings();
    assertThat(runner.run("get", "--type", "siblings", "carts/ann")).isEqualTo(1);
    assertThat(runner.out()).isEmpty();
    assertThat(runner.err()).contains("carts/ann has 3 siblings", "--siblings");
  }

  @Test
  void showsSiblingsWithTheirTags() {
    respondWithSiblings();
    assertThat(runner.run("get", "--type", "siblings", "--siblings", "carts/ann")).isZero();
    assertThat(runner.out())
        .isEqualTo(
            "--- t1  text/plain  then\nmilk\n--- t2  text/plain  \nbread\n--- t3  deleted  \n");
  }

  @Test
  void readsSiblingByTag() {
    runner.nodes.respond("GET " + CART + "?vtag=t2", CommandRunner.response(200, "bread"));
    assertThat(runner.run("get", "--type=siblings", "--tag", "t2", "carts/ann")).isZero();
    assertThat(runner.out()).isEqualTo("bread");
  }

  @Test
  void sendsContextOfReadWithWriteAndDelete() {
    respondWithSiblings();
    runner.nodes.respond("PUT " + CART, CommandRunner.response(204, ""));
    runner.nodes.respond("DELETE " + CART, CommandRunner.response(204, ""));
    String file = directory.resolve("context").toString();
    assertThat(runner.run("get", "--siblings", "--type=siblings", "--context", file, "carts/ann"))
        .isZero();
    assertThat(runner.run("put", "--type=siblings", "--context", file, "carts/ann", "both"))
        .isZero();
    assertThat(runner.run("del", "--type=siblings", "--context", file, "carts/ann")).isZero();
    assertThat(runner.nodes.requests())
        .endsWith(
            "PUT " + CART + " Content-Type: text/plain X-Riak-Vclock: the-context both",
            "DELETE " + CART + " X-Riak-Vclock: the-context");
  }

  @Test
  void writesWithoutContextWhenNoneIsGiven() {
    runner.nodes.respond("PUT " + CART, CommandRunner.response(204, ""));
    assertThat(runner.run("put", "--type", "siblings", "carts/ann", "milk")).isZero();
    assertThat(runner.nodes.requests())
        .containsExactly("HEAD " + CART, "PUT " + CART + " Content-Type: text/plain milk");
    assertThat(runner.out()).isEqualTo("Stored carts/ann.\n");
  }

  @Test
  void sendsNoReadForWarningsWhenUserMayOnlyWrite() throws IOException {
    runner.nodes.rejectAll(204, "");
    Path secret = Files.writeString(directory.resolve("secret"), "secret");
    assertThat(runner.run("put", "a/b/c", "x", "--user=shop", "--secret-file=" + secret)).isZero();
    assertThat(runner.nodes.requests()).singleElement().asString().startsWith("PUT");
  }

  @Test
  void returnsTwoWhenContextFileIsMissing() {
    String missing = directory.resolve("missing").toString();
    assertThat(runner.run("put", "--context", missing, "notes/monday", "x")).isEqualTo(2);
    assertThat(runner.err()).contains(missing + " cannot be read");
    assertThat(runner.nodes.requests()).isEmpty();
  }

  @Test
  void sendsFileOrInputWithItsContentType() throws IOException {
    runner.nodes.respond("PUT " + NOTE, CommandRunner.response(204, ""));
    Path page = Files.writeString(directory.resolve("page.html"), "<p>");
    assertThat(runner.run("put", "notes/monday", "@" + page)).isZero();
    assertThat(runner.withInput("piped").run("put", "notes/monday", "-")).isZero();
    assertThat(runner.run("put", "notes/monday", "{}", "--content-type", "application/json"))
        .isZero();
    assertThat(runner.nodes.requests())
        .filteredOn(request -> request.startsWith("PUT"))
        .containsExactly(
            "PUT " + NOTE + " Content-Type: text/html <p>",
            "PUT " + NOTE + " Content-Type: application/octet-stream piped",
            "PUT " + NOTE + " Content-Type: application/json {}");
  }

  @Test
  void sendsOptionsAsParametersAndHeaders() {
    runner.nodes.respond(
        "PUT " + NOTE + "?w=3&pw=2&dw=all&timeout=900", CommandRunner.response(412, "no\n"));
    int exit =
        runner.run(
            "put",
            "notes/monday",
            "x",
            "--w=3",
            "--pw=2",
            "--dw=all",
            "--timeout=900",
            "--if-none-match",
            "--expires-in=60");
    assertThat(exit).isEqualTo(1);
    assertThat(runner.err()).isEqualTo("no\n");
    assertThat(runner.nodes.requests().get(0))
        .endsWith("Content-Type: text/plain If-None-Match: * X-Gramme-Expires-In: 60 x");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a b/c d | a+b/keys/c+d",
        "b/k/1 | b/keys/k%2F1",
        "b/. | b/keys/%2E",
        "b/.. | b/keys/%2E%2E",
        "é/% | %C3%A9/keys/%25"
      })
  void encodesNames(String argument, String path) {
    String request = "h1:8098/types/default/buckets/" + path;
    runner.nodes.respond("GET " + request, CommandRunner.response(200, "x"));
    assertThat(runner.run("get", argument)).isZero();
  }

  @Test
  void acceptsEncodedNames() {
    runner.nodes.respond(
        "GET h1:8098/types/default/buckets/a%2Fb/keys/%FF", CommandRunner.response(200, "x"));
    assertThat(runner.run("get", "--encoded", "a%2Fb/%FF")).isZero();
    assertThat(runner.run("get", "--encoded", "b/%F")).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"get notes", "get /k", "del notes/", "get b/k --r=1&w=2", "put b/k"})
  void returnsTwoWhenArgumentsAreInvalid(String command) {
    assertThat(runner.run(command.split(" "))).isEqualTo(2);
    assertThat(runner.err()).isNotBlank().doesNotContain("\tat ");
    assertThat(runner.nodes.requests()).isEmpty();
  }

  @Test
  void returnsOneWhenKeyIsMissing() {
    runner.nodes.respond("GET " + NOTE, CommandRunner.ABSENT);
    runner.nodes.respond("DELETE " + NOTE, CommandRunner.ABSENT);
    assertThat(runner.run("get", "notes/monday")).isEqualTo(1);
    assertThat(runner.run("del", "notes/monday")).isEqualTo(1);
    assertThat(runner.out()).isEmpty();
    assertThat(runner.err())
        .isEqualTo(
            "There is nothing at notes/monday. The bucket type is default; --type selects another.\n"
                .repeat(2));
  }

  @Test
  void returnsThreeWhenQuorumIsOutOfReach() {
    runner.nodes.respond(
        "GET " + NOTE + "?r=3", CommandRunner.response(503, "R-value unsatisfied: 2/3\n"));
    assertThat(runner.run("get", "notes/monday", "--r", "3")).isEqualTo(3);
    assertThat(runner.err()).isEqualTo("R-value unsatisfied: 2/3\n");
  }

  @Test
  void printsSiblingsAsJson() {
    respondWithSiblings();
    assertThat(runner.run("--json", "get", "--type", "siblings", "carts/ann")).isZero();
    assertThat(runner.out())
        .contains("\"context\" : \"the-context\"", "\"tag\" : \"t1\"", "\"value\" : \"bread\"")
        .contains("\"deleted\" : true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | The node sent no explanation.",
        "junk{ | junk{",
        "{\"by\":\"n1\",\"asked\":[{\"node\":\"n2\",\"ms\":0.3}]} | by: n1;asked:;  node n2, ms 0.3"
      })
  void showsExplanationInUnknownFormat(String header, String lines) {
    assertThat(new Explanation(header).lines()).containsExactly(lines.split(";"));
  }

  @Test
  void printsExplanationToErrorStream() {
    String header =
        "{\"events\":[{\"ms\":0.3,\"type\":\"asked\",\"node\":\"n2\"},"
            + "{\"ms\":1.25,\"type\":\"answered\",\"node\":\"n2\",\"detail\":\"1 version\"}],"
            + "\"cut\":4}";
    runner.nodes.respond(
        "GET " + NOTE, CommandRunner.response(200, "bread", "x-gramme-explain", header));
    assertThat(runner.run("get", "--explain", "notes/monday")).isZero();
    assertThat(runner.out()).isEqualTo("bread");
    assertThat(runner.err())
        .isEqualTo(
            "  ms  event     node  detail\n"
                + " 0.3  asked     n2\n"
                + "1.25  answered  n2    1 version\n"
                + "… and 4 events more.\n");
    assertThat(runner.nodes.requests().get(0)).endsWith("X-Gramme-Explain: true");
  }
}
