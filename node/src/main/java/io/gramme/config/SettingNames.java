package io.gramme.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names of all settings under {@code gramme}.
 *
 * @param known their defaults
 */
record SettingNames(ConfigObject known) {

  private static final String ROOT = "gramme";
  private static final String HTTP_SERVER = "gramme.http.server";

  /** Blocks with names that the operator chooses, or that a library reads without a default. */
  private static final Set<String> FREE =
      Set.of(
          "gramme.dev.http-overrides",
          "gramme.selector-dispatcher",
          "gramme.vnode-dispatcher",
          HTTP_SERVER + ".parsing.header-cache");

  /**
   * Reads the names.
   *
   * @param defaults of this project and of its libraries, some of which {@code gramme.http.server}
   *     lays over
   */
  static SettingNames of(Config defaults) {
    return new SettingNames(
        defaults
            .withFallback(moved(defaults, "pekko.http.server", HTTP_SERVER))
            .withFallback(moved(defaults, "pekko.http.parsing", HTTP_SERVER + ".parsing"))
            .getObject(ROOT));
  }

  private static Config moved(Config settings, String from, String to) {
    return settings.hasPath(from) ? settings.getConfig(from).atPath(to) : ConfigFactory.empty();
  }

  /**
   * Rejects a configuration with an unknown name. Names outside of {@code gramme} belong to
   * libraries and to substitutions, unless they are {@code gramme} with one wrong letter.
   */
  void check(Config config) {
    for (Map.Entry<String, ConfigValue> each : config.root().entrySet()) {
      String name = each.getKey();
      if (name.indexOf(TextFile.REPLACEMENT) >= 0) throw notUtf8(name, each.getValue());
      if (new Spelling(name).isAlmost(ROOT)) throw unknown(name, each.getValue());
    }
    check(ROOT, config.getObject(ROOT), known);
  }

  private void check(String block, ConfigObject given, ConfigObject expected) {
    for (Map.Entry<String, ConfigValue> each : given.entrySet()) {
      String name = joined(block, each.getKey());
      ConfigValue value = each.getValue();
      ConfigValue standard = expected.get(each.getKey());
      if (hasReplacement(name, value)) throw notUtf8(name, value);
      if (standard == null) throw unknown(name, value);
      if (!(standard instanceof ConfigObject inner)) continue;
      if (value.valueType() != ConfigValueType.OBJECT)
        throw new SettingRefusedException(
            new SettingValue(name, Optional.of(value)).stated()
                + " is a block and has no value of its own");
      if (!FREE.contains(name)) check(name, (ConfigObject) value, inner);
    }
  }

  private static boolean hasReplacement(String name, ConfigValue value) {
    String text = value instanceof ConfigObject ? name : name + value.unwrapped();
    return text.indexOf(TextFile.REPLACEMENT) >= 0;
  }

  private static SettingRefusedException notUtf8(String name, ConfigValue value) {
    boolean isInFile = ConfigFile.nameIn(value.origin()).isPresent();
    return new SettingRefusedException(
        new SettingValue(name, Optional.of(value)).stated()
            + " has characters that are not UTF-8; "
            + (isInFile ? "save the file as UTF-8" : "use UTF-8, and a locale that has it"));
  }

  private SettingRefusedException unknown(String name, ConfigValue value) {
    return new SettingValue(name, Optional.of(value)).unknown(names(ROOT, known));
  }

  private static Stream<String> names(String block, ConfigObject settings) {
    return settings.entrySet().stream()
        .flatMap(each -> {
          String name = joined(block, each.getKey());
          return each.getValue() instanceof ConfigObject inner && !FREE.contains(name)
              ? names(name, inner)
              : Stream.of(name);
        });
  }

  private static String joined(String block, String key) {
    return block + "." + ConfigUtil.joinPath(key);
  }
}
