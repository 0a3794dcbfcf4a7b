package io.gramme.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.gramme.core.model.Excerpt;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A setting as an error text shows it.
 *
 * @param name the whole name
 * @param value empty if the setting has none
 */
record SettingValue(String name, Optional<ConfigValue> value) {

  /** Needs no quotes. */
  private static final String PLAIN = "[^\\s\"]+";

  static SettingValue of(Config config, String name) {
    try {
      return new SettingValue(name, Optional.of(config.getValue(name)));
    } catch (ConfigException e) {
      return new SettingValue(name, Optional.empty());
    }
  }

  /**
   * Whether the operator has set it. Defaults come from resources, and some texts from several
   * ones.
   */
  boolean isOwn() {
    return value
        .map(ConfigValue::origin)
        .filter(it -> it.resource() == null && !it.description().startsWith("merge of"))
        .isPresent();
  }

  /** The name, the value and the origin. */
  String stated() {
    return name + value.map(it -> " = " + new Excerpt(text(it))).orElse("") + origin();
  }

  /**
   * The exception for a name that does not exist. For a block, it names the first setting in it.
   *
   * @param names the names that exist
   */
  SettingRefusedException unknown(Stream<String> names) {
    if (value.orElse(null) instanceof ConfigObject block && !block.isEmpty()) {
      String key = new TreeSet<>(block.keySet()).first();
      return new SettingValue(name + "." + ConfigUtil.joinPath(key), Optional.of(block.get(key)))
          .unknown(names);
    }
    // The nearest spelling of a renamed setting can have another meaning.
    String renamed =
        name.startsWith("gramme.") ? ". If it was renamed, CHANGELOG.md has its new name" : "";
    return new SettingRefusedException(
        name
            + origin()
            + " is not a setting; the nearest is "
            + new Spelling(name).nearest(names)
            + renamed);
  }

  private static String text(ConfigValue value) {
    if (value.valueType() != ConfigValueType.STRING)
      return value.render(ConfigRenderOptions.concise());
    String text = value.unwrapped().toString();
    return text.matches(PLAIN) ? text : ConfigUtil.quoteString(text);
  }

  /** The file and line, or the kind of option, in brackets; empty for a default. */
  String origin() {
    return value.map(it -> origin(it.origin())).orElse("");
  }

  private static String origin(ConfigOrigin origin) {
    Optional<String> file = ConfigFile.nameIn(origin);
    if (file.isPresent())
      return " ("
          + file.get()
          + (origin.lineNumber() > 0 ? ", line " + origin.lineNumber() : "")
          + ")";
    if (origin.description().startsWith("system properties")) return " (option -D)";
    if (origin.description().startsWith("env var")) return " (environment)";
    return "";
  }
}
