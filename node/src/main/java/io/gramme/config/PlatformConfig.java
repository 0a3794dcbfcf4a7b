package io.gramme.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of Pekko.
 *
 * @param config the whole configuration
 * @param defaults the defaults of this project and of its libraries, without options
 */
record PlatformConfig(Config config, Config defaults) {

  private static final String ROOT = "pekko";

  /** A join compares no settings, so nothing else keeps a node with one out of the cluster. */
  private static final String DOWNING_PROVIDER = "pekko.cluster.downing-provider-class";

  /** The blocks of settings that Pekko reads. */
  static final List<String> BLOCKS =
      List.of(ROOT, "gramme.vnode-dispatcher", "gramme.selector-dispatcher");

  /** The settings that the node replaces, and those that determine them. */
  private static final Map<String, String> REPLACED =
      Map.of(
          "pekko.cluster.roles", "gramme.node.id",
          "pekko.persistence.journal.leveldb.dir", "gramme.data-dir",
          "pekko.persistence.journal.leveldb.native", "gramme.storage.engine",
          "pekko.persistence.snapshot-store.local.dir", "gramme.data-dir",
          "pekko.remote.artery.advanced.test-mode", "gramme.dev.faults",
          "pekko.remote.artery.canonical.hostname", "gramme.artery.host",
          "pekko.remote.artery.canonical.port", "gramme.artery.base-port");

  /**
   * The settings that differ from their defaults. Some defaults refer to others, so that an option
   * can change several; the shortest name is that of the option.
   */
  Stream<SettingValue> own() {
    return BLOCKS.stream()
        .flatMap(block ->
            config.getConfig(block).entrySet().stream()
                .map(each ->
                    new SettingValue(block + "." + each.getKey(), Optional.of(each.getValue()))))
        .filter(each -> !each.value().equals(standard(each.name())))
        .sorted(
            Comparator.comparingInt((SettingValue each) -> each.name().length())
                .thenComparing(SettingValue::name));
  }

  private Optional<ConfigValue> standard(String name) {
    return SettingValue.of(defaults, name).value();
  }

  /**
   * Rejects unknown names and values without effect.
   *
   * @throws SettingRefusedException for the first one; it names the setting
   */
  void check() {
    PlatformNames names = PlatformNames.of(config, defaults);
    config.root().forEach((name, value) -> requireSpelling(name, value, names));
    own().forEach(each -> check(each, names));
  }

  private static void requireSpelling(String name, ConfigValue value, PlatformNames names) {
    if (new Spelling(name).isAlmost(ROOT))
      throw new SettingValue(name, Optional.of(value)).unknown(names.candidates(name));
  }

  private void check(SettingValue setting, PlatformNames names) {
    if (!names.contains(setting.name())) throw setting.unknown(names.candidates(setting.name()));
    String other = REPLACED.get(setting.name());
    if (other != null)
      throw new SettingRefusedException(setting.stated() + " has no effect; set " + other);
    if (setting.name().equals(DOWNING_PROVIDER))
      throw new SettingRefusedException(
          setting.stated() + " would stop nodes during a network partition; remove it");
    // The value can also be the name of a dispatcher that replaces this one.
    if (!names.references().contains(setting.name()))
      new PlatformValue(setting, standard(setting.name())).check();
  }
}
