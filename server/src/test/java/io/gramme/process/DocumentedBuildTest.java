package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A build of all modules would also download the drivers of other stores for the benchmark. */
class DocumentedBuildTest {

  private static final Pattern BUILD = Pattern.compile("mvn -.*?(package|install)");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/operate/install.md",
        "docs/use/java-client.md",
        "packaging/Containerfile",
        "packaging/build-deb",
        "packaging/compose.yaml",
        "scripts/lib/node.sh"
      })
  void buildsOnlyWhatUsersNeed(String file) throws IOException {
    String text = Files.readString(Path.of("..", file));
    assertThat(BUILD.matcher(text).results().map(MatchResult::group))
        .isNotEmpty()
        .allMatch(command -> command.matches(".* -pl (server|client) -am .*"));
  }
}
