package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class GrammeTest {

  private static final String START = "Example: scripts/gramme ";
  private static final String DONE = "{\"done\":\"It is done.\"}";

  private final RecordedNodes nodes = new RecordedNodes();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... arguments) {
    CommandLine line = new Gramme(nodes, "h1:8098").commandLine();
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return line.execute(arguments);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "leave n2 | changes {\"change\":\"leave\",\"node\":\"n2\"}",
        "replace n2 h4:1 | changes {\"change\":\"replace\",\"node\":\"n2\",\"by\":\"h4:1\"}",
        "force-remove n2 | changes {\"change\":\"force-remove\",\"node\":\"n2\"}",
        "capacity n2 200 | changes {\"change\":\"capacity\",\"node\":\"n2\",\"capacity\":200}",
        "capacity n2 much | changes"
            + " {\"change\":\"capacity\",\"node\":\"n2\",\"capacity\":\"much\"}",
        "zone n2 east | changes {\"change\":\"zone\",\"node\":\"n2\",\"zone\":\"east\"}",
        "join h4:1 | join {\"seed\":\"h4:1\"}",
        "commit abc | commit {\"plan\":\"abc\",\"force\":false}",
        "commit abc --force | commit {\"plan\":\"abc\",\"force\":true}"
      })
  void sendsChange(String command, String request) {
    String path = request.substring(0, request.indexOf(' '));
    nodes.respond("POST h1:8098/admin/ring/" + path, 200, DONE);
    assertThat(run(command.split(" "))).isZero();
    assertThat(nodes.requests()).containsExactly("POST h1:8098/admin/ring/" + request);
    assertThat(out.toString()).isEqualTo("It is done.\n");
    assertThat(err.toString()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "changes orders, gramme feed BUCKET",
    "changes --type sets orders --follow, gramme feed BUCKET",
    "keys orders, gramme ls BUCKET",
    "list, gramme ls",
    "restart, gramme stop && ",
    "set greeting hello, gramme put BUCKET/KEY VALUE",
    "watch config/limits, gramme get --watch BUCKET/KEY",
    "--node h2:1 watch config/limits, gramme get --watch BUCKET/KEY"
  })
  void namesCommandThatUserMeans(String command, String advice) {
    assertThat(run(command.split(" "))).isEqualTo(2);
    assertThat(err.toString()).contains(advice).doesNotContain("upgrade-check");
    assertThat(out.toString()).isEmpty();
    assertThat(nodes.requests()).isEmpty();
  }

  @Test
  void createsRingAtItsFirstNode() {
    nodes.respond("POST h7:1/admin/ring/create", 200, DONE);
    assertThat(run("create", "h7:1", "h8:1", "h9:1")).isZero();
    assertThat(nodes.requests())
        .containsExactly("POST h7:1/admin/ring/create {\"members\":[\"h7:1\",\"h8:1\",\"h9:1\"]}");
  }

  @Test
  void createsRingAtGivenNodeWhenItIsAMember() {
    nodes.respond("POST h8:1/admin/ring/create", 200, DONE);
    assertThat(run("--node", "h8:1", "create", "h7:1", "h8:1")).isZero();
  }

  @Test
  void commitsCurrentPlanWhenNoneIsGiven() {
    nodes.respond("GET h1:8098/admin/plan", 200, "{\"plan\":\"f00\"}");
    nodes.respond("POST h1:8098/admin/ring/commit", 200, DONE);
    assertThat(run("commit")).isZero();
    assertThat(nodes.requests())
        .containsExactly(
            "GET h1:8098/admin/plan",
            "POST h1:8098/admin/ring/commit {\"plan\":\"f00\",\"force\":false}");
  }

  @Test
  void acceptsNodeBeforeAndAfterCommand() {
    nodes.respond("DELETE h2:1/admin/ring/changes", 200, DONE);
    assertThat(run("--node", "h2:1", "clear")).isZero();
    assertThat(run("clear", "--node=h2:1")).isZero();
    assertThat(nodes.requests()).hasSize(2);
  }

  @Test
  void printsReasonsAndReturnsOneWhenRefused() {
    nodes.respond("GET h1:8098/admin/plan", 409, "{\"refused\":[\"n2 is away\",\"no room\"]}");
    assertThat(run("plan")).isEqualTo(1);
    assertThat(err.toString()).isEqualTo("n2 is away\nno room\n");
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void printsJsonOfNodeWhenRefused() {
    nodes.respond("GET h1:8098/admin/plan", 409, "{\"refused\":[\"n2 is away\"]}");
    assertThat(run("--json", "plan")).isEqualTo(1);
    assertThat(out.toString())
        .isEqualTo("{\n  \"refused\" : [ \"n2 is away\" ],\n  \"error\" : \"n2 is away\"\n}\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "dance",
        "leave",
        "leave n2 n3",
        "replace n2",
        "join",
        "join h4",
        "plan --dance",
        "plan --node h1",
        "leave n2 --force"
      })
  void returnsTwoWhenArgumentsAreInvalid(String command) {
    assertThat(run(command.isEmpty() ? new String[0] : command.split(" "))).isEqualTo(2);
    assertThat(err.toString()).isNotBlank().doesNotContain("\tat ");
    assertThat(nodes.requests()).isEmpty();
  }

  @Test
  void returnsTwoWhenNodeFindsArgumentsInvalid() {
    nodes.respond("POST h1:8098/admin/ring/changes", 400, "'h4' is not host:port\n");
    assertThat(run("replace", "n2", "h4")).isEqualTo(2);
    assertThat(err.toString()).isEqualTo("'h4' is not host:port\n");
  }

  @Test
  void returnsThreeWhenNodeDoesNotAnswer() {
    assertThat(run("ring")).isEqualTo(3);
    assertThat(err.toString()).isEqualTo("The node at h1:8098 does not answer\n");
    nodes.respond("GET h1:8098/admin/plan", 503, "the ring did not answer\n");
    assertThat(run("plan")).isEqualTo(3);
  }

  @Test
  void showsTransfersOfReachableMembersAndErrorsOfOthers() {
    nodes.respond(
        "GET h1:8098/admin/members",
        200,
        "[{\"id\":\"n1\",\"http\":\"h1:8098\"},{\"id\":\"n2\",\"http\":\"h2:1\"},"
            + "{\"id\":\"n3\",\"http\":\"h3:1\"}]");
    nodes.respond("GET h1:8098/admin/transfers", 200, "{\"paused\":true,\"transfers\":[]}");
    nodes.respond(
        "GET h2:1/admin/transfers",
        200,
        "{\"transfers\":[{\"partition\":7,\"from\":\"n1\",\"stage\":\"fetching\",\"keys\":120,"
            + "\"bytes\":3400000,\"bytes_per_second\":910000,\"eta_seconds\":75,"
            + "\"last_error\":\"\"}]}");
    assertThat(run("transfers")).isEqualTo(3);
    assertThat(out.toString())
        .isEqualTo(
            "to  partition  from  stage     keys   bytes      rate  left        last error\n"
                + "n2          7  n1    fetching   120  3.4 MB  910 kB/s  1 min 15 s\n"
                + "n1 is paused.\n"
                + "n3: The node at h3:1 does not answer\n");
    assertThat(err.toString()).isEqualTo("not every member answered\n");
  }

  /** Only its own node knows the operator, who needs no user there. */
  @Test
  void namesOptionsWhenOtherMembersNeedUser() {
    nodes.setTwoMembers();
    nodes.respond("GET h1:8098/admin/transfers", 200, "{\"paused\":true,\"transfers\":[]}");
    nodes.respond("GET h2:1/admin/transfers", 401, "the request needs a user\n");
    assertThat(run("transfers")).isEqualTo(1);
    assertThat(out.toString()).contains("n1 is paused.", "n2: needs a user");
    assertThat(err.toString())
        .isEqualTo(
            "Other members do not know the operator of this node.\n"
                + "Name a user with --user NAME --secret-file FILE.\n");
  }

  @Test
  void pausesAllMembers() {
    nodes.setTwoMembers();
    nodes.respond("POST h1:8098/admin/transfers/pause", 200, DONE);
    nodes.respond("POST h2:1/admin/transfers/pause", 200, DONE);
    assertThat(run("pause")).isZero();
    assertThat(out.toString()).isEqualTo("n1: It is done.\nn2: It is done.\n");
  }

  @Test
  void parsesExamplesOfAllCommands() {
    CommandLine line = new Gramme(nodes, "h1:8098").commandLine();
    line.getSubcommands()
        .values()
        .forEach(command -> {
          String name = command.getCommandName();
          String[] footer = command.getCommandSpec().usageMessage().footer();
          assertThat(footer).hasSizeGreaterThan(1);
          for (int i = 1; i < footer.length; i++) {
            assertThat(footer[i]).startsWith(START).contains(name);
            String[] arguments = footer[i].substring(START.length()).split(" > ")[0].split(" ");
            assertThat(line.parseArgs(arguments).subcommand().commandSpec().name()).isEqualTo(name);
          }
        });
  }

  @Test
  void printsHelpWithoutRequests() {
    assertThat(run("--help")).isZero();
    assertThat(out.toString())
        .contains("create", "force-remove", "transfers", "Exit codes: 0 done");
    assertThat(run("commit", "--help")).isZero();
    assertThat(out.toString()).contains("--force", "Example: scripts/gramme commit");
    assertThat(nodes.requests()).isEmpty();
  }
}
