package io.gramme.config;

import com.typesafe.config.Config;
import java.io.IOException;

/**
 * The check of all settings that precedes a start. It needs the modules of the ports, which the
 * command line does not depend on, so {@code doctor} finds it with {@link java.util.ServiceLoader}.
 */
public interface SettingsCheck {

  /**
   * Checks the settings, without a change of the node's files.
   *
   * @throws SettingRefusedException if the node would not start with them
   */
  void check(Config config) throws IOException;
}
