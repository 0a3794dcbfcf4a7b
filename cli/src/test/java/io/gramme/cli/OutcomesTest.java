package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** All commands have the same exit codes and the same JSON for failures. */
@Tag("cluster")
class OutcomesTest {

  private static final String START = "Example: scripts/gramme ";

  /** Commands that send no request, or only after they have read a backup. */
  private static final Set<String> WITHOUT_NODE =
      Set.of("cert", "completion", "convert", "doctor", "restore");

  private final CommandRunner runner = new CommandRunner();

  @TempDir private Path folder;

  /**
   * Returns the first example of each command that sends requests, and does not wait for its nodes.
   */
  static Stream<String> commands() {
    return new Gramme(new RecordedNodes(), "h1:8098")
        .commandLine().getSubcommands().entrySet().stream()
            .filter(each -> !WITHOUT_NODE.contains(each.getKey()))
            .filter(each -> !each.getKey().equals("resize"))
            .map(each -> each.getValue().getCommandSpec().usageMessage().footer()[1])
            .map(footer -> footer.substring(START.length()));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void returnsOneWhenNodeRefuses(String command) throws IOException {
    runner.nodes.rejectAll(409, "not now");
    assertOutcome(command, 1, "not now");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void returnsTwoWhenNodeFindsRequestInvalid(String command) throws IOException {
    runner.nodes.rejectAll(400, "no such thing");
    assertOutcome(command, 2, "no such thing");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void returnsThreeWhenNodeIsUnavailable(String command) throws IOException {
    runner.withPauses(time -> {}).nodes.rejectAll(503, "too busy");
    assertOutcome(command, 3, "too busy");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void returnsThreeWhenNodeDoesNotAnswer(String command) throws IOException {
    assertOutcome(command, 3, "does not answer");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void returnsTwoWhenNodeAddressIsInvalid(String command) throws IOException {
    String option = command.startsWith("mirror") ? "--into" : "--node";
    String withoutNode = command.replaceFirst(option + " \\S+ ?", "");
    assertOutcome(
        option.equals("--node") ? "--node nowhere " + withoutNode : withoutNode + "--into nowhere",
        2,
        option + " is host:port, as 10.0.0.7:8098 or [::1]:8098, not nowhere");
    assertThat(runner.nodes.requests()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void returnsTwoWhenOptionIsUnknown(String command) throws IOException {
    assertOutcome(command + " --dance", 2, "--dance");
  }

  @Test
  void resizeWaitsForNodesButNotForPermission() throws IOException {
    assertOutcome("resize h1:8098 --timeout 0", 1, "does not answer");
    runner.bytes.reset();
    runner.nodes.rejectAll(403, "no grant");
    assertOutcome(
        "resize h1:8098 --timeout 5",
        1,
        "Cannot resize the ring: the node at h1:8098 rejects a request: no grant");
  }

  @Test
  void returnsOneWhenNodeIsNotReady() throws IOException {
    runner.nodes.respond("GET h1:8098/internal/self", 200, "{\"id\":\"n1\"}");
    runner.nodes.respond("GET h1:8098/health/ready", 503, "{\"reasons\":[\"no ring\"]}");
    assertOutcome("status", 1, "not ready");
    assertThat(runner.run("status")).isEqualTo(1);
    assertThat(runner.out()).contains("ready    no", "no ring");
  }

  @Test
  void returnsOneWhenNodeCannotServeAllRequests() throws IOException {
    runner.nodes.respond("GET h1:8098/internal/self", 200, "{\"id\":\"n1\"}");
    runner.nodes.respond("GET h1:8098/health/ready", 200, "{\"warnings\":[\"no quorum\"]}");
    assertThat(runner.run("status")).isEqualTo(1);
    assertThat(runner.out()).contains("ready    in part", "no quorum");
  }

  @Test
  void returnsTwoWhenBackupIsMissing() throws IOException {
    assertOutcome("restore --from /no/such.backup --data x", 2, "there is no /no/such.backup");
  }

  /** Moves the files of an example into the folder of the test. */
  private String withFiles(String command) throws IOException {
    Path rows = Files.writeString(folder.resolve("orders.csv"), "id,customer\n1,7\n");
    return command
        .replace("orders.csv", rows + " --state " + folder.resolve("state"))
        .replace("setup.conf", Files.writeString(folder.resolve("setup.conf"), "{}") + " --wait 0")
        .replace("all.jsonl.gz", folder.resolve("all.jsonl.gz").toString());
  }

  private void assertOutcome(String command, int exit, String reason) throws IOException {
    String[] arguments =
        Stream.concat(Arrays.stream(withFiles(command).split(" ")), Stream.of("--json"))
            .toArray(String[]::new);
    assertThat(runner.run(arguments)).as("%s: %s", command, runner.err()).isEqualTo(exit);
    JsonNode document = new ObjectMapper().readTree(runner.out());
    assertThat(document.path("error").asText()).contains(reason);
    assertThat(runner.err()).contains(reason);
  }
}
