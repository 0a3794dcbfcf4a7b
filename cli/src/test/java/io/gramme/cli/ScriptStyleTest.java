package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks all shell scripts with shellcheck. */
@Tag("cluster")
class ScriptStyleTest {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  @Test
  void scriptsHaveNoKnownMistakes() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("shellcheck", "--external-sources"));
    // Scripts and their libraries share variables, and Debian's functions have optional arguments.
    command.add("--exclude=SC2034,SC2154,SC2119");
    int options = command.size();
    for (String directory : List.of(".ci", "scripts", "bench/lib", "packaging", "examples/operate"))
      try (Stream<Path> files = Files.walk(ROOT.resolve(directory))) {
        files.filter(ScriptStyleTest::isScript).map(Path::toString).sorted().forEach(command::add);
      }
    assertThat(command).hasSizeGreaterThan(options + 10);
    Process check =
        new ProcessBuilder(command).directory(ROOT.toFile()).redirectErrorStream(true).start();
    String mistakes = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(check.waitFor()).as(mistakes).isZero();
  }

  private static boolean isScript(Path file) {
    if (!Files.isRegularFile(file)) return false;
    // Some files beside the scripts are not text.
    try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
      String first = String.valueOf(lines.readLine());
      return first.matches("#!.*\\b(ba)?sh\\b.*|# shellcheck shell=.*");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
