package io.gramme.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationTest {

  private static final String FILE = "config.file";
  private static final String TEXT =
      "# The first node\ngramme {\n\tnode.id = \"ann\"\n\tnode.zone = rack-a\n}\n";

  @TempDir private Path folder;

  @BeforeEach
  void setTheFile() {
    System.setProperty(FILE, file().toString());
  }

  @AfterEach
  void clearTheFile() {
    System.clearProperty(FILE);
  }

  private Path file() {
    return folder.resolve("application.conf");
  }

  private Config loaded(String text, Charset charset) throws IOException {
    Files.write(file(), text.getBytes(charset));
    return Configuration.loadChecked();
  }

  @ParameterizedTest
  @EnumSource
  void readsFileAndItsIncludesAsTheyAreSaved(SavedForm form) throws IOException {
    Files.write(file(), form.bytesOf(TEXT + "include \"parts/ring\""));
    Path parts = Files.createDirectory(folder.resolve("parts"));
    Files.write(
        parts.resolve("ring.conf"),
        form.bytesOf("# Ring\ngramme.ring.replicas = 5\ninclude required(\"city.json\")"));
    Files.write(parts.resolve("city.json"), form.bytesOf("{\"city\": \"Zürich\"}"));
    Config config = Configuration.loadChecked();
    assertThat(NodeSettings.from(config).id()).isEqualTo("ann");
    assertThat(NodeSettings.from(config).member().zone()).isEqualTo("rack-a");
    assertThat(NodeSettings.from(config).ring().replicas()).isEqualTo(5);
    assertThat(config.getString("city")).isEqualTo("Zürich");
  }

  @Test
  void namesLineOfIncludedFileWithCarriageReturns() throws IOException {
    Path ring = Files.writeString(folder.resolve("ring.conf"), "# Ring\r\rgramme.sedes = []\r");
    assertThatThrownBy(() -> loaded("include file(\"" + ring + "\")", UTF_8))
        .hasMessageContaining("gramme.sedes (" + ring + ", line 3)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gramme.requests.patience", "gramme.dev.detours.h1"})
  void rejectsRemovedNameInFileAndInOption(String name) {
    assertThatThrownBy(() -> loaded("\n" + name + " = 7", UTF_8))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageStartingWith(name + " (" + file() + ", line 2) is not a setting");
    System.setProperty(name, "7");
    ConfigFactory.invalidateCaches();
    try {
      assertThatThrownBy(() -> loaded("", UTF_8))
          .isInstanceOf(SettingRefusedException.class)
          .hasMessageStartingWith(name + " (option -D) is not a setting");
    } finally {
      System.clearProperty(name);
      ConfigFactory.invalidateCaches();
    }
  }

  @Test
  void skipsOnlyIncludesThatAreMissingAndNotRequired() throws IOException {
    assertThat(Configuration.pathWarnings(loaded(TEXT + "include \"none.conf\"", UTF_8)))
        .containsExactly(file() + " includes " + folder + "/none.conf, which does not exist");
    for (String name : List.of("\"none.conf\"", "file(\"none.conf\")"))
      assertThatThrownBy(() -> loaded("include required(" + name + ")", UTF_8))
          .hasMessageContaining("none.conf");
    Path unreadable = Files.createDirectory(folder.resolve("ring.conf"));
    assertThatThrownBy(() -> loaded("include \"ring.conf\"", UTF_8))
        .hasMessageStartingWith(unreadable + " cannot be read");
    assertThatThrownBy(() -> loaded("include \"application.conf\"", UTF_8))
        .hasMessage(file() + " includes itself");
  }

  @Test
  void namesFileThatIsNoText() {
    assertThatThrownBy(() -> loaded("\uFEFF" + TEXT, Charset.forName("UTF-32LE")))
        .hasMessage(file() + " is not a text in UTF-8; save it as UTF-8");
  }

  @Test
  void namesLineOfPathInSingleQuotes() {
    assertThatThrownBy(() -> loaded(TEXT + "gramme.data-dir = '/srv/store'", UTF_8))
        .hasMessageContainingAll(file() + ", line 6", "double quotes");
  }

  @Test
  void namesIndentationOfAnotherEncoding() {
    assertThatThrownBy(() -> loaded("\u00A0\u00A0gramme.data-dir = /srv/store", ISO_8859_1))
        .hasMessageEndingWith("save the file as UTF-8");
  }

  @Test
  void showsValidExampleOfMemory() throws IOException {
    Config lots = loaded("gramme.memory = plenty", UTF_8);
    String example =
        catchThrowable(() -> MemoryBudget.from(lots)).getMessage().split("such as ", 2)[1];
    assertThat(MemoryBudget.from(loaded("gramme.memory = " + example, UTF_8)).statedBytes())
        .isPresent();
  }

  @Test
  void namesASettingWithCharactersOfAnotherEncoding() {
    assertThatThrownBy(() -> loaded("\ngramme.data-dir = /données", ISO_8859_1))
        .hasMessageContaining("gramme.data-dir = ")
        .hasMessageContaining(file() + ", line 2")
        .hasMessageEndingWith("save the file as UTF-8");
  }

  @Test
  void derivesLanesFromCoresUnlessOperatorSetsThem() throws IOException {
    Config standard = loaded(TEXT, UTF_8);
    assertThat(standard.getInt(InboundLanes.SETTING))
        .isEqualTo(new InboundLanes(Runtime.getRuntime().availableProcessors()).count());
    assertThat(Configuration.ownPlatformSettings(standard)).noneMatch(it -> it.contains("lanes"));
    Config own = loaded(InboundLanes.SETTING + " = 11", UTF_8);
    assertThat(own.getInt(InboundLanes.SETTING)).isEqualTo(11);
    assertThat(Configuration.ownPlatformSettings(own)).anyMatch(it -> it.contains("lanes = 11"));
  }

  @Test
  void acceptsAnotherEncodingInAComment() throws IOException {
    assertThat(loaded("# Zénobe\n" + TEXT, ISO_8859_1).getString("gramme.node.id"))
        .isEqualTo("ann");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gramme {\n  node.id = ann\n  node { zone = \"a\n}",
        "gramme.node.id = ann\n\n= b",
        "gramme.node.zone = a\n\ngramme.node.id = ${NO_SUCH_NAME_ANYWHERE}"
      })
  void namesTheLineOfAMistake(String text) {
    assertThatThrownBy(() -> loaded(text, UTF_8))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining(file() + ": 3: ")
        .hasMessageNotContainingAny("\n", "Exception");
  }

  @Test
  void namesAFileThatCannotBeRead() {
    assertThatThrownBy(Configuration::load)
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining(file().toString())
        .hasMessageNotContainingAny("\n", "Exception");
  }
}
