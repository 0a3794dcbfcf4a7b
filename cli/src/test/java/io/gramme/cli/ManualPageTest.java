package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("cluster")
class ManualPageTest {

  private static final Path LAUNCHER = Path.of("..", "scripts", "gramme");

  @TempDir private Path folder;

  @Test
  void manShowsTheHelpOfEveryCommandWithoutWarning() throws Exception {
    ManualPage page = ManualPage.of(LAUNCHER);
    Path file = folder.resolve("gramme.1");
    ManualPage.main(new String[] {LAUNCHER.toString(), file.toString()});
    Path warnings = folder.resolve("warnings");
    ProcessBuilder man =
        new ProcessBuilder("man", "--warnings", "-l", file.toString())
            .redirectError(warnings.toFile());
    man.environment().put("MANWIDTH", "200");
    man.environment().put("LC_ALL", "C.UTF-8");
    Process process = man.start();
    String shown = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    assertThat(warnings).hasContent("");
    assertThat(page.commands()).containsKeys("get", "commit", "backup", "restore", "completion");
    page.commands().values().forEach(help -> assertShows(shown, help));
    assertShows(shown, page.overview());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "start", "run", "stop", "status", "doctor", "prepare"})
  void launcherPrintsTheHelpOfOneCommandWithinEightyColumns(String command) throws Exception {
    ManualPage page = ManualPage.of(LAUNCHER);
    String help = command.isEmpty() ? page.overview() : page.commands().get(command);
    assertThat(help.lines()).allMatch(line -> line.length() <= 80);
    assertThat(help).containsOnlyOnce("Usage: scripts/gramme " + command);
    for (String line : List.of("help " + command, command + " --help")) {
      Process launcher = new ProcessBuilder("bash", "-c", LAUNCHER + " " + line).start();
      String printed = new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(launcher.waitFor()).isZero();
      // The launcher calls itself "gramme" if the PATH finds it.
      assertThat(printed.replace("scripts/", "").strip())
          .isEqualTo(help.replace("scripts/", "").strip());
    }
  }

  private static void assertShows(String page, String help) {
    for (String line : help.replace("scripts/gramme", "gramme").lines().toList())
      assertThat(page).contains(line.strip());
  }
}
