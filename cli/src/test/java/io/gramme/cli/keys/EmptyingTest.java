package io.gramme.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code empty} when a delete does not succeed. */
class EmptyingTest {

  private static final String BUCKET = " h1:8098/types/default/buckets/b/";

  private final CommandRunner runner = new CommandRunner();

  @ParameterizedTest
  @CsvSource({
    "412, keeps 1 key that a client has written",
    "403, The key bob cannot be deleted",
    "500, The key bob cannot be deleted"
  })
  void failsAndKeepsPropertiesUnlessEveryKeyIsDeleted(int status, String reason) {
    listTwoKeys();
    respond(
        "POST" + BUCKET + "batch?encoded=true&pr=quorum",
        "{'results':[{'key':'ann','status':204},{'key':'bob','status':" + status + "}]}");

    runner.nodes.respondLater(
        "POST" + BUCKET + "batch?encoded=true&pr=quorum&timeout=10000",
        "{\"results\":[{\"status\":200}]}");

    assertThat(runner.run("empty", "b", "--yes", "--reset-properties")).isNotZero();
    assertThat(runner.err()).contains(reason, "Deleted 1 key so far");
    assertThat(runner.nodes.requests())
        .anyMatch(
            it -> it.endsWith("\"context\":\"b\",\"delete\":true,\"if_not_modified\":\"b\"}]}"))
        .noneMatch(it -> it.startsWith("DELETE"));
  }

  @Test
  void repeatsUnavailableDeletesForNineteenSeconds() {
    listTwoKeys();
    respond(
        "POST" + BUCKET + "batch?encoded=true&pr=quorum",
        "{'results':[{'key':'ann','status':503},{'key':'bob','status':503}]}");
    List<Duration> pauses = new ArrayList<>();

    assertThat(runner.withPauses(pauses::add).run("empty", "b", "--yes")).isEqualTo(3);
    assertThat(runner.err()).contains("The key ann cannot be deleted");
    assertThat(pauses.stream().reduce(Duration::plus)).contains(Duration.ofSeconds(19));
  }

  @Test
  void failsWhenADeleteHasTakenEffectAtTooFewReplicas() {
    listTwoKeys();
    String batch = "POST" + BUCKET + "batch?encoded=true&pr=quorum";
    respond(batch, "{'results':[{'key':'ann','status':204},{'key':'bob','status':503}]}");
    for (String result :
        List.of("'status':412", "'status':404,'context':'tombstone'", "'status':503"))
      runner.nodes.respondLater(
          batch + "&timeout=10000",
          ("{'results':[{'key':'bob'," + result + "}]}").replace('\'', '"'));
    assertThat(runner.withPauses(pause -> {}).run("empty", "b", "--yes")).isEqualTo(3);
    assertThat(runner.err()).contains("The key bob cannot be deleted");
    assertThat(runner.nodes.requests()).anyMatch(it -> it.contains("\"context\":\"tombstone\""));
  }

  private void listTwoKeys() {
    String list = "GET" + BUCKET + "index/%24bucket/_?quorum=true&";
    respond(list + "count=true&encoded=true&max_results=10000", "{'count':2}");
    respond(
        list + "values=true&encoded=true&max_results=1000",
        "{'results':[{'key':'ann','context':'a'},{'key':'bob','context':'b'}]}");
  }

  private void respond(String request, String json) {
    runner.nodes.respond(
        request + "&timeout=10000", CommandRunner.response(200, json.replace('\'', '"')));
  }
}
