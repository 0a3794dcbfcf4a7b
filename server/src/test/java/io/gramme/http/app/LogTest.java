package io.gramme.http.app;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.process.LogSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log file of an installed node. */
class LogTest {

  private static final String FORGED = "b\n2026-01-01 ERROR forged \u001b[31m \u009b";

  @TempDir Path folder;

  /** Logs a warning with the text of a client, and returns the lines of the file. */
  private List<String> lines(String format) throws Exception {
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    context.putProperty("gramme.log.format", format);
    context.putProperty("gramme.log.to", "file");
    context.putProperty("gramme.log.dir", folder.toString());
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(Path.of("../conf/logback.xml").toFile());
    context.putProperty(LogSettings.NODE, "ann");
    Exception cause = new IllegalStateException(FORGED);
    cause.addSuppressed(new IllegalStateException(FORGED));
    context
        .getLogger("test")
        .warn("bucket {}", FORGED, new IllegalArgumentException(FORGED, cause));
    context.stop();
    return Files.readAllLines(folder.resolve("gramme.log"));
  }

  @Test
  void writesEventWithNodeAndStackTraceAsOneJsonObject() throws Exception {
    List<String> lines = lines("json");
    assertThat(lines).hasSize(1).noneMatch(line -> line.contains("\u009b"));
    JsonNode event = new ObjectMapper().readTree(lines.get(0));
    assertThat(event.path("formattedMessage").asText()).isEqualTo("bucket " + FORGED);
    assertThat(event.path("level").asText()).isEqualTo("WARN");
    assertThat(event.path("node").asText()).isEqualTo("ann");
    JsonNode thrown = event.path("throwable");
    assertThat(thrown.path("stepArray").path(0).path("className").asText())
        .isEqualTo(LogTest.class.getName());
    assertThat(thrown.path("cause").path("suppressed").path(0).path("message").asText())
        .isEqualTo(FORGED);
  }

  @Test
  void writesLineBreaksOfClientsAsText() throws Exception {
    List<String> lines = lines("text");
    assertThat(lines.get(0))
        .contains(" WARN  test - bucket b\\n2026")
        .endsWith("\\u001b[31m \\u009b");
    assertThat(lines.get(1)).startsWith("java.lang.IllegalArgumentException: b\\n2026");
    assertThat(lines).filteredOn(line -> line.contains("forged")).hasSize(4);
    assertThat(lines).noneMatch(line -> line.startsWith("2026-01-01 ERROR"));
  }
}
