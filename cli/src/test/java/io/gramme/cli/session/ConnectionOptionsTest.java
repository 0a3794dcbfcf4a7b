package io.gramme.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionOptionsTest {

  private final CommandRunner runner = new CommandRunner();

  private ConnectionOptions run(String command) {
    runner.nodes.rejectAll(409, "not now");
    assertThat(runner.run(command.split(" "))).as(runner.err()).isEqualTo(1);
    return runner.nodes.options();
  }

  @Test
  void usesHttpWithoutOptions() {
    assertThat(run("ring")).isEqualTo(ConnectionOptions.NONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--node https://h1:8098 ring",
        "ring --node https://h1:8098/",
        "ring --ca ca.pem",
        "--ca ca.pem backup",
        "backup --ca ca.pem --node h1:8098",
        "--user shop --secret-file s ring"
      })
  void usesHttpsWhenAnOptionNeedsIt(String command) {
    assertThat(run(command).isEncrypted(false)).isTrue();
    assertThat(runner.nodes.requests()).isNotEmpty().allMatch(each -> each.contains(" h1:8098/"));
  }

  @Test
  void readsUserAndFiles() {
    assertThat(run("ring --ca ca.pem --user shop --secret-file s"))
        .isEqualTo(
            new ConnectionOptions(
                Optional.of("https"),
                Optional.of(Path.of("ca.pem")),
                Optional.of("shop"),
                Optional.of("s"),
                Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--node http://h1:8098 --user shop ring",
        "--secret-file s ring",
        "backup --secret-file s",
        "--node ftp://h1:8098 ring",
        "--node https://h1 ring"
      })
  void returnsTwoWhenOptionsContradict(String command) {
    assertThat(runner.run(command.split(" "))).isEqualTo(2);
    assertThat(runner.err()).isNotBlank();
    assertThat(runner.nodes.requests()).isEmpty();
  }
}
