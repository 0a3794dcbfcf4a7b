package io.gramme.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexEntriesTest {

  private static final String KEY = "h1:8098/types/default/buckets/b/keys/k";

  @TempDir private Path directory;

  private final CommandRunner runner = new CommandRunner();

  @Test
  void putSendsOneHeaderPerIndex() {
    runner.nodes.respond("PUT " + KEY, CommandRunner.response(204, ""));
    assertThat(
            runner.run("put --index A_bin=x,y=z b/k --index n_int=-1 v --index a_bin=w".split(" ")))
        .isZero();
    assertThat(runner.nodes.requests())
        .containsExactly(
            "HEAD " + KEY,
            "PUT "
                + KEY
                + " Content-Type: text/plain"
                + " x-riak-index-a_bin: x,y=z, w x-riak-index-n_int: -1 v");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a_bin", "a=x", "a b_bin=x", "n_int=x", "a_bin=", "a_bin=Doe, Jo", "a_bin=x\ny"})
  void putRejectsInvalidEntry(String entry) {
    assertThat(runner.run("put", "b/k", "v", "--index", entry)).isEqualTo(2);
    assertThat(runner.nodes.requests()).isEmpty();
  }

  @Test
  void getNamesEntriesThatWriteWithContextWouldDrop() {
    String parts =
        "\r\n--X\r\nEtag: t1\r\nx-riak-index-a_bin: x\r\nx-riak-index-a_bin: é\r\n\r\nmilk"
            + "\r\n--X\r\nEtag: t2\r\nx-riak-index-a_bin: x\r\n\r\ntea\r\n--X--\r\n";
    runner.nodes.respond(
        "GET " + KEY,
        CommandRunner.response(300, parts, "content-type", "multipart/mixed; boundary=X"));
    assertThat(runner.run("get", "b/k", "--siblings", "--context", directory + "/seen")).isZero();
    assertThat(runner.out()).contains("  a_bin=x  a_bin=é\nmilk");
    assertThat(runner.err()).contains("--index").endsWith(": a_bin=x, a_bin=é\n");
  }
}
