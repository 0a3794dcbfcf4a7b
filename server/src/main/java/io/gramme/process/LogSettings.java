package io.gramme.process;

import ch.qos.logback.classic.BasicConfigurator;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.status.Status;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.config.ConfigReader;
import io.gramme.config.SettingRefusedException;
import io.gramme.config.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of {@code gramme.log}. {@code logback.xml} reads them as system properties or
 * environment variables, and does so before this process reads its configuration.
 */
public record LogSettings(LoggerContext context, ConfigReader log) {

  /** The property of the logger context that contains the id of the node. */
  public static final String NODE = "gramme.node";

  private static final List<String> NAMES = List.of("level", "to", "dir", "format");
  private static final String FILE = "logback.configurationFile";

  /** The levels of Logback, which treats an unknown level as {@code ALL}. */
  private enum Level {
    ALL,
    TRACE,
    DEBUG,
    INFO,
    WARN,
    ERROR,
    OFF
  }

  /** The formats of a log. {@code logback.xml} names their encoders. */
  private enum Format {
    TEXT,
    JSON
  }

  /**
   * Removes the launcher's defaults from the system properties, where they would override the
   * configuration file. Logback has read them, and so logs why that file is invalid.
   */
  static void withdrawDefaults() {
    launcherDefaults()
        .forEach((path, text) -> System.getProperties().remove("gramme.log." + path, text));
    ConfigFactory.invalidateCaches();
  }

  private static Map<String, String> launcherDefaults() {
    String folder = System.getProperty("gramme.launcher.log-dir", "");
    return folder.isEmpty() ? Map.of() : Map.of("to", "file", "dir", folder);
  }

  /**
   * Applies the settings of the configuration file.
   *
   * @throws SettingRefusedException for an unknown level, or if no log would be written
   */
  static void apply(Config config) {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      new LogSettings(context, new ConfigReader(config, "gramme.log")).apply();
      String deadLetters = config.getString("pekko.log-dead-letters").toLowerCase(Locale.ROOT);
      context.addTurboFilter(new PekkoNotices(List.of("on", "true").contains(deadLetters)));
    }
    name(new ConfigReader(config, "gramme.node").text("id"));
  }

  /** Requires a valid level in a configuration that was read again. */
  static void checkLevel(Config config) {
    ConfigReader log = new ConfigReader(config, "gramme.log");
    if (!log.text("level").isEmpty()) log.choice("level", log.text("level"), Level.class);
  }

  /** Changes the level of the running process. */
  static void applyLevel(Config config) {
    String level = config.getString("gramme.log.level");
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context)
      context
          .getLogger(Logger.ROOT_LOGGER_NAME)
          .setLevel(ch.qos.logback.classic.Level.toLevel(level, ch.qos.logback.classic.Level.INFO));
  }

  /**
   * Adds the id of the node to the lines of a JSON log.
   *
   * @param node empty if it is not known yet
   */
  static void name(String node) {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context)
      context.putProperty(NODE, node);
  }

  private void apply() {
    boolean isNew = false;
    for (String each : NAMES) isNew |= passOn(each);
    for (Map.Entry<String, String> each : launcherDefaults().entrySet())
      isNew |= replacesDefault(each.getKey(), each.getValue());
    if (isNew) restart();
    if (writesNothing()) {
      String reason = reason();
      context.reset();
      BasicConfigurator console = new BasicConfigurator();
      console.setContext(context);
      console.configure(context);
      throw new SettingRefusedException(reason);
    }
    if (!current("level").isEmpty()) log.choice("level", current("level"), Level.class);
    if (!current("format").isEmpty()) applyFormat();
    context.addTurboFilter(new OversizedFilter());
  }

  /** Logback finds the encoder by the exact name of the format. */
  private void applyFormat() {
    String name = log.choice("format", current("format"), Format.class).name();
    String exact = name.toLowerCase(Locale.ROOT);
    if (exact.equals(current("format"))) return;
    System.setProperty(log.full("format"), exact);
    restart();
  }

  /** Passes a setting to Logback. Returns false if Logback had it already. */
  private boolean passOn(String path) {
    String text = log.text(path);
    if (text.isEmpty() || !current(path).isEmpty()) return false;
    System.setProperty(log.full(path), text);
    return true;
  }

  /** The launcher names the default file in its messages, so that file names the setting. */
  private boolean replacesDefault(String path, String text) {
    if (current(path).isEmpty()) System.setProperty(log.full(path), text);
    if (current(path).equals(text)) return false;
    context
        .getLogger(LogSettings.class)
        .info("The log follows {} = {}", log.full(path), current(path));
    return true;
  }

  /** The setting as Logback reads it. */
  private String current(String path) {
    return Optional.ofNullable(System.getProperty(log.full(path)))
        .or(() -> Optional.ofNullable(System.getenv(log.full(path))))
        .or(() -> Optional.ofNullable(System.getenv(variable(path))))
        .orElse("");
  }

  /** The environment variable of a setting, for example {@code GRAMME_LOG_FORMAT}. */
  private String variable(String path) {
    return log.full(path).replace('.', '_').toUpperCase(Locale.ROOT);
  }

  private void restart() {
    context.reset();
    try {
      new ContextInitializer(context).autoConfig();
    } catch (JoranException e) {
      throw new SettingRefusedException(System.getProperty(FILE) + ": " + e.getMessage());
    }
  }

  private boolean writesNothing() {
    return context.getLoggerList().stream().noneMatch(it -> it.iteratorForAppenders().hasNext());
  }

  private String reason() {
    String file = System.getProperty(FILE, "logback.xml");
    if (Files.isReadable(Path.of(file)) && TextFile.read(Path.of(file)).isUtf16())
      return file + " is saved as UTF-16; save it as UTF-8";
    return context.getStatusManager().getCopyOfStatusList().stream()
        .filter(each -> each.getEffectiveLevel() == Status.ERROR)
        .findFirst()
        .map(each -> file + ": " + each.getMessage())
        .orElse("gramme.log.to = " + current("to") + " is not an appender of " + file);
  }
}
