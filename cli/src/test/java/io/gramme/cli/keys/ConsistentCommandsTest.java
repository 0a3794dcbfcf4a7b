package io.gramme.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for consistent types and their keys. */
class ConsistentCommandsTest {

  private static final String KEY = " h1:8098/types/names/buckets/users/keys/ann";
  private static final String OVERVIEW = "GET h1:8098/admin/overview";

  private final CommandRunner runner = new CommandRunner();

  @Test
  void sendsRevisionAsCondition() {
    respond("PUT", 204, "", "x-gramme-revision", "9");
    respond("DELETE", 204, "");
    assertThat(run("put --type names --if-match 7 users/ann 18")).isZero();
    assertThat(runner.out()).isEqualTo("Stored users/ann with revision 9.\n");
    assertThat(run("del --type names --if-match 9 users/ann")).isZero();
    assertThat(runner.nodes.requests())
        .containsExactly(
            "HEAD" + KEY,
            "PUT" + KEY + " Content-Type: text/plain If-Match: \"7\" 18",
            "DELETE" + KEY + " If-Match: \"9\"");
  }

  @Test
  void printsRevisionOfReadValue(@TempDir Path directory) {
    respond("GET", 200, "17", "x-gramme-revision", "7");
    Path file = directory.resolve("value");
    assertThat(runner.run("get", "--type", "names", "--revision", "-o", "" + file, "users/ann"))
        .isZero();
    assertThat(runner.out()).isEqualTo("7\n");
    assertThat(file).hasContent("17");
  }

  @Test
  void printsRevisionOfWrite() {
    respond("GET", 404, "not found\n", "x-gramme-reason", "not_found");
    respond("PUT", 204, "", "x-gramme-revision", "9");
    assertThat(run("put --type names --if-none-match --revision users/ann 17")).isZero();
    assertThat(runner.out()).isEqualTo("9\n");
  }

  @Test
  void writesNothingWhenOptionsDoNotFit() {
    runner.nodes.respond("GET" + KEY, CommandRunner.ABSENT);
    assertThat(run("put --type names --revision users/ann 17")).isEqualTo(2);
    assertThat(run("put --type names --if-match= users/ann 17")).isEqualTo(2);
    assertThat(run("put --type names --if-match 7 --if-none-match users/ann 17")).isEqualTo(2);
    assertThat(runner.nodes.requests()).containsExactly("GET" + KEY);
  }

  @ParameterizedTest
  @CsvSource({
    "412, exists, date, 1, users/ann has a value. Nothing was changed.",
    "412, changed, date, 1, users/ann has changed",
    "503, no_quorum, retry-after, 4, no_quorum. Nothing was changed.",
    "503, timed_out, date, 3, The outcome is unknown",
    "504, <html>, date, 3, The outcome is unknown"
  })
  void distinguishesFailuresAndSendsWriteOnce(
      int status, String reason, String header, int exit, String sentence) {
    respond("PUT", status, reason, header, "1", "x-gramme-reason", reason);
    assertThat(run("put --type names users/ann 17")).isEqualTo(exit);
    assertThat(runner.err()).contains(sentence);
    assertThat(runner.nodes.requests()).filteredOn(it -> it.startsWith("PUT")).hasSize(1);
  }

  @Test
  void reportsNewTypeWhenAllReplicasVote() {
    runner.nodes.respond("POST h1:8098/types/names", CommandRunner.response(204, ""));
    runner.nodes.respond(OVERVIEW, 200, "{\"ring\":{\"missing_votes\":0}}");
    assertThat(run("types create names gramme_consistent=true")).isZero();
    assertThat(runner.out()).isEqualTo("Created the bucket type names. All its replicas vote.\n");
  }

  @Test
  void namesReasonWhenReplicasStillEnrolAfterWait() {
    runner.nodes.respond("POST h1:8098/types/names", CommandRunner.response(204, ""));
    runner.nodes.respond(
        OVERVIEW,
        200,
        "{\"ring\":{},\"problems\":[{\"kind\":\"replicas_enrolling\",\"text\":\"n2 is down.\"}]}");
    assertThat(run("types create names consistent=true --wait 0 --json")).isZero();
    assertThat(runner.out())
        .contains("Replicas still enrol.", "n2 is down.", "\"enrolled\" : false");
  }

  private int run(String command) {
    return runner.run(command.split(" "));
  }

  private void respond(String method, int status, String body, String... headers) {
    String[] all =
        Stream.concat(Stream.of("x-gramme-consistent", "true"), Stream.of(headers))
            .toArray(String[]::new);
    runner.nodes.respond(method + KEY, CommandRunner.response(status, body, all));
  }
}
