package io.gramme.cli.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import io.gramme.cli.terminal.ArgumentText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedInputTest {

  private final CommandRunner runner = new CommandRunner();

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put cities/Z\uFFFDrich lake",
        "put cities/bern B\uFFFDr",
        "get --type st\uFFFDdte cities/bern"
      })
  void sendsNothingWhenJavaHasReplacedBytes(String command) {
    assertThat(runner.run(command.split(" "))).isEqualTo(2);
    assertThat(runner.err()).startsWith("argument ").contains("UTF-8");
    assertThat(runner.nodes.requests()).isEmpty();
  }

  @Test
  void acceptsReplacementCharacterOnlyWhenProcessHasReceivedIt() throws IOException {
    Path file = folder.resolve("cmdline");
    ArgumentText text = new ArgumentText("UTF-8", file);
    Files.writeString(file, "java\0B\uFFFDr\0", UTF_8);
    assertThat(text.objection(List.of("B\uFFFDr"))).isEmpty();
    Files.writeString(file, "java\0Bär\0", ISO_8859_1);
    assertThat(text.objection(List.of("B\uFFFDr"))).get().asString().contains("is not UTF-8");
  }

  @Test
  void namesLocaleWithoutUtf8() {
    assertThat(new ArgumentText("ANSI_X3.4-1968", folder).objection("the secret", "\uFFFD"))
        .get()
        .asString()
        .contains("the secret is not ANSI_X3.4-1968", "LC_ALL");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cert ca --dir=%s/~/certificates",
        "restore --from b --data %s/$HOME/data",
        "restore --from b --into h7:8098 --work %s/'/tmp'"
      })
  void createsNoDirectoryWithMistypedPath(String command) {
    assertThat(runner.run(command.formatted(folder).split(" "))).isEqualTo(2);
    assertThat(runner.err()).contains("would be the directory");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void namesCauseWhenFileIsMissing() {
    assertThat(runner.run("put", "cities/bern", "@~/bear.png")).isEqualTo(2);
    assertThat(runner.err()).contains("no such file or directory; only a shell replaces ~");
  }
}
