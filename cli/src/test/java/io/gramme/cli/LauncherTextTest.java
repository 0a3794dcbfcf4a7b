package io.gramme.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher reads files as editors save them, and gives Java a locale with UTF-8. */
class LauncherTextTest {

  @TempDir private Path folder;

  private Path file() {
    return folder.resolve("file");
  }

  private String run(String script, Map<String, String> environment) throws IOException {
    String whole = "set -euo pipefail; . ../scripts/lib/node.sh; " + script;
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", whole, "-", file().toString());
    shell.environment().keySet().retainAll(Set.of("PATH"));
    shell.environment().putAll(environment);
    return new String(shell.start().getInputStream().readAllBytes(), UTF_8).strip();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r", " \t\n\n  "})
  void readsOptionsWithEachLineEnd(String lineEnd) throws IOException {
    Files.writeString(
        file(), String.join(lineEnd, "\uFEFF# Heap", "-Xmx1g  # more", "-Dcity=Zürich #1#"));
    assertThat(run("JVM_FLAGS=(); add_options_file $1; printf '%s|' \"${JVM_FLAGS[@]}\"", Map.of()))
        .isEqualTo("-Xmx1g|-Dcity=Zürich|");
  }

  @Test
  void findsMemoryInConfigurationAsItIsSaved() throws IOException {
    Files.writeString(file(), "# Small\rgramme.memory = 1 GiB\r", UTF_16);
    assertThat(run("plain_memory \"$(memory_settings $1)\"", Map.of())).isEqualTo("1024");
  }

  @ParameterizedTest
  @CsvSource({"LANG, zz_ZZ.UTF-8", "LC_ALL, zz_ZZ.UTF-8", "LC_TIME, zz_ZZ.UTF-8", "LC_ALL, POSIX"})
  void selectsInstalledLocaleWithUtf8(String variable, String locale) throws IOException {
    String script = "export LANG=${LANG:-C.UTF-8}; use_utf8; locale charmap 2>&1";
    assertThat(run(script, Map.of(variable, locale))).isEqualTo("UTF-8");
  }
}
