package io.gramme.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that a full disk or a failed template has left empty is no choice of an operator. */
class ConfigFileTest {

  @TempDir private Path folder;

  private List<String> warnings(String text) throws IOException {
    List<String> warnings = new ArrayList<>();
    new ConfigFile(Files.writeString(folder.resolve("node.conf"), text), warnings::add).parse();
    return warnings;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", " \t\r\n\r\n", "\uFEFF"})
  void warnsOfEmptyFile(String text) throws IOException {
    assertThat(warnings(text))
        .containsExactly(folder + "/node.conf is empty, so the defaults apply");
  }

  @Test
  void warnsOfEmptyIncludedFile() throws IOException {
    Files.createFile(folder.resolve("ring.conf"));
    assertThat(warnings("include \"ring.conf\"")).containsExactly(folder + "/ring.conf is empty");
  }

  @Test
  void acceptsFileWithOnlyComments() throws IOException {
    assertThat(warnings("# The defaults suffice.\n")).isEmpty();
  }
}
