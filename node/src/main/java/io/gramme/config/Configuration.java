package io.gramme.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the whole configuration of a node. */
public final class Configuration {

  /** The defaults of this project on this machine. */
  private static final Config NODE =
      ConfigFactory.parseResources("gramme-node.conf")
          .withFallback(new InboundLanes(Runtime.getRuntime().availableProcessors()).asDefault());

  /** Java's names of exceptions help no operator. */
  private static final String EXCEPTION = "(.*: )?java\\.[A-Za-z.]+: ";

  /** The defaults of this project and of its libraries, without the options of the command line. */
  private static final Config DEFAULTS =
      NODE.withFallback(ConfigFactory.defaultReferenceUnresolved()).resolve();

  private Configuration() {}

  /**
   * The configuration: options of the command line, then the file of {@code config.file}, then the
   * defaults of this project and of its libraries.
   *
   * @throws SettingRefusedException if a file cannot be read; it names the file and the line
   */
  public static Config load() {
    try {
      return ConfigFactory.defaultOverrides()
          .withFallback(application(warning -> {}))
          .withFallback(NODE)
          .withFallback(ConfigFactory.defaultReference())
          .resolve();
    } catch (ConfigException e) {
      throw new SettingRefusedException(
          e.getMessage().replaceAll(EXCEPTION, "").replaceAll("\\s+", " ").trim());
    } catch (IllegalArgumentException e) {
      throw new SettingRefusedException(e.getMessage());
    }
  }

  private static Config application(Consumer<String> warnings) {
    return Optional.ofNullable(System.getProperty("config.file"))
        .map(file -> new ConfigFile(Path.of(file), warnings).parse())
        .orElseGet(ConfigFactory::defaultApplication);
  }

  /**
   * The same, without names that do not exist, and without mistyped paths.
   *
   * @throws SettingRefusedException also for an unknown name; it names the nearest one that exists
   */
  public static Config loadChecked() {
    Config config = load();
    SettingNames.of(DEFAULTS).check(config);
    new PlatformConfig(config, DEFAULTS).check();
    PathSettings.of(config).check();
    return config;
  }

  /** A warning for each path of a valid configuration that is probably a mistake. */
  public static List<String> pathWarnings(Config config) {
    List<String> warnings = new ArrayList<>();
    application(warnings::add);
    warnings.addAll(PathSettings.of(config).warnings());
    return warnings;
  }

  /** The settings of Pekko that the operator has set, with their values and origins. */
  public static List<String> ownPlatformSettings(Config config) {
    return new PlatformConfig(config, DEFAULTS).own().map(SettingValue::stated).toList();
  }
}
