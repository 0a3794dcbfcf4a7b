package io.gramme.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DeprecatedSettingsTest {

  private static final String FILE = "config.file";
  private static final String OLD = "gramme.admission.floor";
  private static final String CURRENT = "gramme.admission.min-slices-per-second";

  @TempDir private Path folder;

  @BeforeEach
  void setTheFile() {
    System.setProperty(FILE, file().toString());
  }

  @AfterEach
  void clearTheOptions() {
    System.clearProperty(FILE);
    System.clearProperty(OLD);
    ConfigFactory.invalidateCaches();
  }

  private Path file() {
    return folder.resolve("application.conf");
  }

  private Config loaded(String text) throws IOException {
    Files.writeString(file(), text);
    ConfigFactory.invalidateCaches();
    return Configuration.loadChecked();
  }

  private static Stream<Map.Entry<String, String>> aliases() {
    return DeprecatedSettings.ALIASES.entrySet().stream();
  }

  @ParameterizedTest
  @MethodSource("aliases")
  void readsTheSameValueUnderBothNames(Map.Entry<String, String> alias) throws IOException {
    Config defaults = loaded("");
    String value = other(defaults.getValue(alias.getValue()).valueType());
    Config old = loaded(alias.getKey() + " = " + value);
    Config current = loaded(alias.getValue() + " = " + value);

    assertThat(old.getValue(alias.getValue()))
        .isEqualTo(current.getValue(alias.getValue()))
        .isNotEqualTo(defaults.getValue(alias.getValue()));
    assertThat(NodeSettings.from(old)).isEqualTo(NodeSettings.from(current));
    assertThat(new DeprecatedSettings(old).warnings())
        .singleElement()
        .asString()
        .startsWith(alias.getKey() + " = ")
        .endsWith("line 1) has a deprecated name; use " + alias.getValue());
    assertThat(new DeprecatedSettings(current).warnings()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("aliases")
  void theManualListsBothNames(Map.Entry<String, String> alias) throws IOException {
    String block = alias.getKey().replaceFirst("\\.[^.]+$", "");
    String names =
        "`%s` → `%s`"
            .formatted(
                alias.getKey().substring(block.length() + 1),
                alias.getValue().substring(block.length() + 1));
    assertThat(Files.readAllLines(Path.of("../docs/operate/upgrade.md")))
        .anyMatch(row -> row.contains("`" + block + "` | ") && row.contains(names));
  }

  /** A value that is no default. */
  private static String other(ConfigValueType type) {
    return switch (type) {
      case NUMBER -> "7";
      case OBJECT -> "{ \"h1:1\" = \"h2:2\" }";
      default -> "77ms";
    };
  }

  @Test
  void prefersTheCurrentNameAndWarns() throws IOException {
    Config config = loaded(CURRENT + " = 8\n" + OLD + " = 7");
    assertThat(NodeSettings.from(config).admission().minSlicesPerSecond()).isEqualTo(8);
    assertThat(new DeprecatedSettings(config).warnings())
        .containsExactly(
            "%s = 7 (%s, line 2) has a deprecated name and no effect: %s = 8 (%s, line 1) applies"
                .formatted(OLD, file(), CURRENT, file()));
  }

  @Test
  void prefersTheCurrentNameOfABlock() throws IOException {
    Config config =
        loaded(
            "gramme.dev { detours { \"h1:1\" = \"h2:2\" }, http-overrides { \"h3:3\" = \"h4:4\" } }");
    assertThat(config.getObject("gramme.dev.http-overrides").unwrapped())
        .isEqualTo(Map.of("h3:3", "h4:4"));
  }

  @Test
  void readsADeprecatedNameFromAnOption() throws IOException {
    System.setProperty(OLD, "7");
    Config config = loaded("");
    assertThat(NodeSettings.from(config).admission().minSlicesPerSecond()).isEqualTo(7);
    assertThat(new DeprecatedSettings(config).warnings())
        .containsExactly(OLD + " = 7 (option -D) has a deprecated name; use " + CURRENT);
  }
}
