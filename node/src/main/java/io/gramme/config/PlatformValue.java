package io.gramme.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A value that the operator gives a setting of Pekko. Pekko ignores some impossible values, and
 * reads others long after the start.
 *
 * @param standard the default; empty if the setting has none
 */
record PlatformValue(SettingValue setting, Optional<ConfigValue> standard) {

  private static final List<String> LEVELS = List.of("off", "error", "warning", "info", "debug");

  /** The words of settings that Pekko checks late or never. */
  private static final Map<String, List<String>> CHOICES =
      Map.of(
          "pekko.loglevel",
          LEVELS,
          "pekko.stdout-loglevel",
          LEVELS,
          "pekko.persistence.snapshot-store.auto-migrate-manifest",
          List.of("pekko", "akka", "no-migration"));

  /** The forms of switches, durations, sizes and numbers. */
  private static final List<BiFunction<Config, String, Object>> QUANTITIES =
      List.of(Config::getBoolean, Config::getDuration, Config::getMemorySize, Config::getDouble);

  /** Words that some of these settings also accept. */
  private static final Set<String> WORDS =
      Set.of(
          "auto",
          "default",
          "forever",
          "gzip",
          "infinite",
          "lz4",
          "never",
          "undefined",
          "unlimited");

  /**
   * Requires a possible value.
   *
   * @throws SettingRefusedException if the value is none; it names the setting
   */
  void check() {
    ConfigValue value = setting.value().orElseThrow();
    List<String> choices = CHOICES.get(setting.name());
    if (choices != null && !choices.contains(text(value)))
      throw refused("is not one of " + String.join(", ", choices));
    standard.ifPresent(it -> requireFormOf(it, value));
  }

  private void requireFormOf(ConfigValue standard, ConfigValue value) {
    switch (standard.valueType()) {
      case OBJECT -> throw refused("is a block and has no value of its own");
      case LIST -> {
        if (value.valueType() != ConfigValueType.LIST) throw refused("is not a list");
      }
      default -> {
        if (isQuantity(standard) && !isQuantity(value) && !WORDS.contains(text(value)))
          throw refused(
              "is not possible; the default is "
                  + standard.render(ConfigRenderOptions.concise()).replace("\"", ""));
      }
    }
  }

  private static boolean isQuantity(ConfigValue value) {
    Config config = ConfigFactory.empty().withValue("it", value);
    return QUANTITIES.stream().anyMatch(form -> isReadable(config, form));
  }

  @SuppressWarnings("ReturnValueIgnored") // Only the exception matters.
  private static boolean isReadable(Config config, BiFunction<Config, String, Object> form) {
    try {
      form.apply(config, "it");
      return true;
    } catch (ConfigException e) {
      return false;
    }
  }

  private static String text(ConfigValue value) {
    return value.unwrapped().toString().toLowerCase(Locale.ROOT);
  }

  private SettingRefusedException refused(String reason) {
    return new SettingRefusedException(setting.stated() + " " + reason);
  }
}
