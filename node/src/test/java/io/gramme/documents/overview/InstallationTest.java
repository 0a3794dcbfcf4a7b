package io.gramme.documents.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.service.overview.findings.CommandLine;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InstallationTest {

  @Test
  void defaultNodeNeedsNoOptions() {
    assertThat(Installation.DEFAULT.start()).isEqualTo("scripts/gramme start");
    assertThat(CommandLine.beside(Installation.DEFAULT, "h1:8098")).isEqualTo(CommandLine.DEFAULT);
    assertThat(Reports.of(Map.of()).installation()).isEqualTo(Installation.DEFAULT);
  }

  @Test
  void otherNodeNeedsItsRunDirectory() {
    Installation second = new Installation("gramme", "/srv/n2", "");
    assertThat(second.restart())
        .isEqualTo("gramme stop --force --run /srv/n2 && gramme start --run /srv/n2");
    assertThat(CommandLine.beside(second, "h1:8099"))
        .isEqualTo(new CommandLine("gramme", " --node h1:8099", ""));
  }

  @Test
  void serviceManagerStartsItsNode() {
    Installation service = new Installation("gramme", "", "gramme");
    assertThat(service.start()).isEqualTo("systemctl start gramme");
    assertThat(service.restart()).isEqualTo("systemctl restart gramme");
  }

  @Test
  void reportCannotAddCommand() {
    Map<String, Object> hostile =
        Map.of("program", "rm", "run", "a'; rm b\n", "service", "x; rm c");
    Installation read = Reports.of(Map.of("installation", hostile)).installation();
    assertThat(read.start()).isEqualTo("scripts/gramme start --run 'a'\\''; rm b\\n'");
  }

  @Test
  void reportKeepsAllParts() {
    Installation installation = new Installation("gramme", "/srv/n2", "gramme@n2");
    assertThat(Reports.of(Map.of("installation", installation)).installation())
        .isEqualTo(installation);
  }
}
