package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the reference of the settings with their defaults in the jars. */
class DocumentedSettingsTest {
  /** Operators do not set these. */
  private static final Pattern INTERNAL =
      Pattern.compile(
          "run-dir|(launcher|wire|\\w+-dispatcher)\\..*|http\\.server\\.(transparent|verbose|parsing\\.(max-content|modeled|error))-.*");

  @Test
  void referenceHasExactlyTheSettingsAndTheirDefaults() throws IOException {
    StringBuilder listed = new StringBuilder();
    for (String row : Files.readAllLines(Path.of("../docs/reference/settings.md"))) {
      if (!row.startsWith("| `")) continue;
      String[] cells = row.replace("`", "").split("\\|");
      assertThat(cells[1]).as("one setting in each row").doesNotContain(",");
      listed.append(cells[1]).append('=').append(cells[2]).append('\n');
    }

    Config actual =
        Stream.of("node", "http", "pb", "redis")
            .map(name -> ConfigFactory.parseResources("gramme-" + name + ".conf"))
            .reduce(ConfigFactory.empty(), Config::withFallback)
            .resolve(ConfigResolveOptions.noSystem())
            .getConfig("gramme");
    assertThat(linesOf(ConfigFactory.parseString(listed.toString())))
        .containsExactlyInAnyOrderElementsOf(linesOf(actual));
  }

  private static List<String> linesOf(Config config) {
    return config.entrySet().stream()
        .filter(it -> !INTERNAL.matcher(it.getKey()).matches())
        .map(it -> it.getKey() + " = " + it.getValue().unwrapped())
        .toList();
  }
}
