package io.gramme.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of {@code resize} to a ring of n1 and n2. At first, the leave of n2 is staged. */
class ResizeCommandTest {

  private final CommandRunner runner = new CommandRunner();

  @BeforeEach
  void stageLeave() {
    respond("GET 127.0.0.1:1/internal/self", "{'id':'n1','ring_epoch':1,'membership':'member'}");
    respond(
        "GET 127.0.0.1:1/admin/members",
        "[{'id':'n1','http':'127.0.0.1:1','reachable':true},{'id':'n2','http':'127.0.0.1:2','reachable':true}]");
    respond("GET 127.0.0.1:1/admin/ring", "{'replicas':1,'members':['n1','n2'],'settled':true}");
    for (String node : List.of("GET 127.0.0.1:1", "GET 127.0.0.1:2"))
      respond(
          node + "/admin/ring/changes",
          "{'changes':[{'node':'n2','kind':'leave','text':'n2 leaves'}]}");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 200, 0, n2 still delivers hints",
    "0, 200, 1, replicas enrol",
    "0, 503, 0, after 0 s: the node at 127.0.0.1:1 rejects a request: busy. The same",
    "0, 200, 0, Warning: slow",
    "0, 200, 0, committed: n2 leaves"
  })
  void commitsOnlyWithoutHintsAndMissingVotes(
      int hints, int status, int missingVotes, String state) {
    respond("GET 127.0.0.1:2/admin/hints", "{'counted':true,'hints':" + hints + "}");
    runner.nodes.respond(
        "GET 127.0.0.1:1/admin/overview",
        status,
        status == 200 ? "{\"ring\":{\"missing_votes\":" + missingVotes + "}}" : "busy.");
    respond(
        "GET 127.0.0.1:1/admin/plan",
        "{'plan':'p','changes':['n2 leaves'],'refusals':[],'warnings':['slow']}");
    respond("POST 127.0.0.1:1/admin/ring/commit", "{}");

    assertThat(runner.run("resize", "--timeout", "0", "--drain", "0", "127.0.0.1:1")).isOne();
    assertThat(runner.err()).contains(state);
  }

  @ParameterizedTest
  @CsvSource({"true, 10", "false, 0"})
  void commitsNoLeaveBeforeItsNodeWasUnreadyForTheDrain(boolean hasArrived, String drain) {
    if (!hasArrived) respond("GET 127.0.0.1:2/admin/ring/changes", "{}");
    respond("GET 127.0.0.1:2/admin/hints", "{'counted':true}");
    respond("GET 127.0.0.1:1/admin/overview", "{}");
    respond("GET 127.0.0.1:1/admin/plan", "{'plan':'p','changes':['n2 leaves']}");

    assertThat(runner.run("resize", "--timeout", "0", "--drain", drain, "127.0.0.1:1")).isOne();
    assertThat(runner.err()).contains("n2 still serves, while its clients move");
    assertThat(runner.nodes.requests()).noneMatch(it -> it.contains("/commit"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, 200, 0, ''",
    "true, true, 503, 1, 127.0.0.1:2 must not stop: n1 has hints. The same",
    "true, false, 503, 0, ''",
    "false, true, 200, 1, the member at 127.0.0.1:1 is down",
    "false, false, 200, 1, the member at 127.0.0.1:1 is down"
  })
  void permitsUpdateIfEachMemberMayStopOrOnlyTheLastIsDown(
      boolean isFirstUp, boolean isLastUp, int mayStop, int exit, String reason) {
    respond("GET 127.0.0.1:2/internal/self", "{'id':'n2','ring_epoch':1,'membership':'member'}");
    respond(
        "GET 127.0.0.1:1/admin/members",
        "[{'id':'n1','reachable':%b},{'id':'n2','reachable':%b}]".formatted(isFirstUp, isLastUp));
    respond("GET 127.0.0.1:1/health/may-stop", "{}");
    runner.nodes.respond(
        "GET 127.0.0.1:2/health/may-stop", mayStop, "{\"reasons\":[\"n1 has hints.\"]}");

    // The third node is no member yet, and has no pod.
    String line =
        "resize --shrink-only --before-update --timeout 0 127.0.0.1:1 127.0.0.1:2 127.0.0.1:3";
    assertThat(runner.run(line.split(" "))).as(runner::err).isEqualTo(exit);
    assertThat(runner.err()).contains(reason);
  }

  @Test
  void printsObjectionAndCommitsNothing() {
    respond("GET 127.0.0.1:2/admin/hints", "{'counted':true}");
    respond("GET 127.0.0.1:1/admin/overview", "{}");
    respond("GET 127.0.0.1:1/admin/plan", "{'changes':['n2 leaves'],'refusals':['no space']}");

    assertThat(runner.run("resize", "--timeout", "0", "127.0.0.1:1")).isOne();
    assertThat(runner.err()).contains("not resized after 0 s: no space");
  }

  /** An older ring comes from a node that lacks the last commit. */
  @ParameterizedTest
  @CsvSource({
    "6, 30, another command has removed the listed member n2",
    "4, 1, not resized after 1 s: partitions move"
  })
  void endsWhenListedMemberLeavesInNewerRing(int laterEpoch, String seconds, String state) {
    respond("GET 127.0.0.1:2/internal/self", "{'id':'n2','ring_epoch':1,'membership':'member'}");
    respond("GET 127.0.0.1:1/admin/ring/changes", "{}");
    respond("GET 127.0.0.1:1/admin/ring", "{'epoch':5,'members':['n1','n2']}");
    runner.nodes.respondLater(
        "GET 127.0.0.1:1/admin/ring", "{\"epoch\":" + laterEpoch + ",\"members\":[\"n1\"]}");

    assertThat(runner.run("resize", "--timeout", seconds, "127.0.0.1:1", "127.0.0.1:2")).isOne();
    assertThat(runner.err()).contains(state);
  }

  @Test
  void refusesNodesOfRingsThatWereCreatedAlike() {
    respond("GET 127.0.0.1:1/internal/self", "{'id':'n1','ring_epoch':1,'ring_id':'a'}");
    respond("GET 127.0.0.1:2/internal/self", "{'id':'n2','ring_epoch':1,'ring_id':'b'}");

    assertThat(runner.run("resize", "--timeout", "0", "127.0.0.1:1", "127.0.0.1:2")).isOne();
    assertThat(runner.err()).contains("have different rings");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 1"})
  void findsNothingToShrinkOnlyIfOtherNodesHaveNoRing(int epoch, int exit) {
    respond("GET 127.0.0.1:1/internal/self", "{'id':'n1','ring_epoch':0}");
    respond("GET 127.0.0.1:2/internal/self", "{'id':'n2','ring_epoch':" + epoch + "}");
    String line = "resize --shrink-only --unlisted 127.0.0.1:2 --timeout 0 127.0.0.1:1";

    assertThat(runner.run(line.split(" "))).as(runner::err).isEqualTo(exit);
  }

  private void respond(String request, String json) {
    runner.nodes.respond(request, 200, json.replace('\'', '"'));
  }
}
