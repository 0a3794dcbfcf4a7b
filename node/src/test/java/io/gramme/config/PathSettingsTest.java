package io.gramme.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The working directory of the tests stands for the installation. */
class PathSettingsTest {

  private static final Path HERE = Path.of("").toAbsolutePath();

  @TempDir private Path outside;

  private static PathSettings with(String name, String value) {
    return PathSettings.of(
        ConfigFactory.parseMap(Map.of(name, value)).withFallback(Configuration.load()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '#',
      value = {
        "'/srv/store' | double quotes",
        "\"/srv/store\" | double quotes",
        "“/srv/store” | double quotes",
        "„/srv/store“ | double quotes",
        "~/store | only a shell replaces ~",
        "~ann/store | only a shell replaces ~",
        "$HOME/store | the variable is not replaced",
        "${STATE}/store | the variable is not replaced",
        "/srv/store-$(hostname) | the variable is not replaced",
        "%APPDATA%/store | the variable is not replaced",
        "{{ folder }} | the variable is not replaced",
        "D:\\store | a path of Windows",
        "s3://store | a URL",
        "\u200B/srv/store | invisible character"
      })
  void refusesNewDirectoryWithMistypedPath(String path, String advice) {
    for (String name : List.of("data-dir", "backup.dir", "tls.dir", "log.dir"))
      assertThatThrownBy(with("gramme." + name, path)::check)
          .isInstanceOf(SettingRefusedException.class)
          .hasMessageContainingAll("gramme." + name, "would be the directory /", advice);
  }

  /** The launcher puts the working directory before the value of {@code --data}. */
  @Test
  void refusesMistypedNameInAbsolutePath() {
    for (Path start : List.of(HERE, outside))
      assertThatThrownBy(with("gramme.data-dir", start + "/~/store")::check)
          .hasMessageContaining("only a shell replaces ~");
  }

  @Test
  void refusesEmptyDataDirectory() {
    assertThatThrownBy(with("gramme.data-dir", "")::check)
        .hasMessageContaining("the installation itself");
  }

  @Test
  void usesMistypedDirectoryOfEarlierStartsAndWarns() throws IOException {
    Path old = Files.createTempDirectory(Path.of("target"), "~");
    try {
      PathSettings settings = with("gramme.data-dir", old.toString());
      settings.check();
      assertThat(settings.warnings())
          .singleElement()
          .asString()
          .contains("is the directory " + HERE.resolve(old), "move the directory");
      assertThatThrownBy(with("gramme.backup.dir", old + "/backups")::check)
          .isInstanceOf(SettingRefusedException.class);
    } finally {
      Files.delete(old);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"data", "/srv/ann's store", "/srv/a~b/100%", "/srv/Köln/12:00/share$"})
  void acceptsIntendedPathInSilence(String path) {
    PathSettings settings = with("gramme.data-dir", path);
    settings.check();
    assertThat(settings.warnings()).isEmpty();
  }

  @Test
  void trustsExistingDirectoryOutsideOfInstallation() throws IOException {
    Path share = Files.createDirectory(outside.resolve("$SHARE"));
    PathSettings settings = with("gramme.data-dir", share + "/store");
    settings.check();
    assertThat(settings.warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"gramme.data-dir", "gramme.backup.dir"})
  void namesNewDirectoryInInstallation(String name) {
    assertThat(with(name, "srv/store").warnings())
        .singleElement()
        .asString()
        .contains(name, "new directory " + HERE.resolve("srv/store"));
  }

  @Test
  void namesDataOfVersionThatIgnoredFileWithCarriageReturns() throws IOException {
    Files.createFile(outside.resolve("identity"));
    assertThat(inFile("# Ann\rgramme.data-dir = /srv/store\r").leftBehind(outside))
        .hasValueSatisfying(it -> assertThat(it).contains(outside + " has the data of a node"));
    assertThat(inFile("# Ann\r\ngramme.data-dir = /srv/store\r\n").leftBehind(outside)).isEmpty();
  }

  private PathSettings inFile(String text) throws IOException {
    return PathSettings.of(
        new ConfigFile(Files.writeString(outside.resolve("a.conf"), text), warning -> {}).parse());
  }

  @Test
  void namesPathOutsideOfBlock() {
    assertThat(with("data-dir", "/srv/store").warnings())
        .containsExactly("data-dir = /srv/store has no effect; the setting is gramme.data-dir");
  }
}
